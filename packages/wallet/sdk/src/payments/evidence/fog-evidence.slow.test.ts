import { AccountKey, CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { txOutEquals } from "@mobilecoin-ts/transaction";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { INTERNALS } from "../../internals-key.ts";
import { memoryStore } from "../../store/memory-store.ts";
import { legacyKey, outputTo, squatter, transactionOf } from "../../testing/forgery.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { MOB, QUICKLY, walletOf } from "../../testing/people.ts";
import { openWallet } from "../../wallet/open-wallet.ts";
import { createIdempotencyKey } from "../model/random-key.ts";
import { KeyEvidence } from "./key-evidence.ts";
import { LedgerReader } from "./ledger-reader.ts";

const invoice = { to: AccountKey.random().defaultSubaddress, amount: MOB };
const key = { idempotencyKey: "order-1", ...QUICKLY };

let network: MemoryFogNetwork;
let shop: AccountKey;

beforeEach(async () => {
  network = await MemoryFogNetwork.create();
  network.fund(invoice.to, Array<bigint>(200).fill(1n));
  shop = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
  network.fund(shop.defaultSubaddress, [5n * MOB, 5n * MOB]);
});

const openOverFog = () => openWallet({ account: shop, network: network.fog });

test("an ordinary payment looks up no output key", async () => {
  const lookup = vi.spyOn(network.ledgerService.client, "findTxOuts");
  await using wallet = await openOverFog();
  await wallet.pay(invoice, key);
  await wallet.sync();
  expect((await wallet.payment("order-1"))?.status.state).toBe("paid");
  expect(lookup).not.toHaveBeenCalled();
});

test.each(["Fog", "a ledger"])(
  "a state that was synced from %s decides named keys without a lookup",
  async (source) => {
    network.fund(shop.defaultSubaddress, [MOB], 1n);
    await using payer = await openOverFog();
    await (await payer.pay(invoice, key)).confirmed(QUICKLY);
    await payer[INTERNALS].cancelKey("order-2", { ...QUICKLY, tokenId: 1n });
    const unsent = await payer.prepare(invoice, { idempotencyKey: "order-3" });
    // A copy of a lock has no spend in its block.
    network.append([...(await transactionOf(payer, unsent.id)).outputs("lock")]);
    const options = {
      account: shop,
      network: source === "Fog" ? network.fog : network,
      store: memoryStore(),
    };
    {
      await using restored = await openWallet(options);
      await restored.sync();
    }

    await using wallet = await openWallet(options);
    const lookup = vi.spyOn(network.ledgerService.client, "findTxOuts");
    const download = vi.spyOn(LedgerReader.prototype, "contentsOf");
    onTestFinished(() => download.mockRestore());
    const states = await Promise.all(
      [1, 2, 3, 4].map((order) => wallet[INTERNALS].readSyncedKey(`order-${order}`)),
    );
    expect(states).toEqual(["paid", "cancelled", "contested", "open"]);
    expect([lookup.mock.calls, download.mock.calls]).toEqual([[], []]);
  },
);

test("an output that took the lock becomes a ring member, so that consensus verifies it", async () => {
  await using observed = await openOverFog();
  const [lock] = (await transactionOf(observed, (await observed.prepare(invoice, key)).id)).outputs("lock");
  const junk = squatter(lock!);
  network.append([junk]);
  await using wallet = await openOverFog();
  await wallet.pay(invoice, key);
  const members = network.proposed.at(-1)!.prefix.inputs.flatMap(({ ring }) => ring);
  expect(members.some((member) => txOutEquals(member, junk))).toBe(true);
});

test("a key that a wallet without Fog paid is not paid again", async () => {
  await using desktop = await walletOf(new AccountKey(shop), network);
  await desktop.pay(invoice, key);
  await using phone = await openOverFog();
  expect((await phone.pay(invoice, key)).status).toEqual({ state: "paid", blockIndex: 2n });
});

test.each([
  ["an explicit", "order-1"],
  ["a random", createIdempotencyKey()],
])("a lost payment is paid if a wallet without Fog pays %s key from its input", async (_, idempotencyKey) => {
  const options = { account: shop, network: network.fog, store: memoryStore() };
  network.fate = "forgotten";
  {
    await using lost = await openWallet(options);
    await lost.pay(invoice, { idempotencyKey });
  }
  network.fate = "appended";
  await using desktop = await walletOf(new AccountKey(shop), network);
  await desktop.pay(invoice, { idempotencyKey });
  const lookup = vi.spyOn(network.ledgerService.client, "findTxOuts");
  await using phone = await openWallet(options);
  await phone.sync();
  expect((await phone.payment(idempotencyKey))?.status).toEqual({ state: "paid", blockIndex: 2n });
  expect(lookup).not.toHaveBeenCalled();
});

test("reconcile finds a lock without a Fog hint in the block that made a stored payment void", async () => {
  await using phone = await openOverFog();
  await phone.prepare(invoice, key);
  await using desktop = await walletOf(new AccountKey(shop), network);
  await desktop.pay(invoice, key);
  // Earlier releases stored this payment as void, because they did not search the block.
  vi.spyOn(KeyEvidence.prototype, "verdict").mockResolvedValueOnce({});
  await phone.sync();
  expect((await phone.payment("order-1"))?.status).toEqual({ state: "void", reason: "inputSpent" });
  const lookup = vi.spyOn(network.ledgerService.client, "findTxOuts");
  expect((await phone.reconcile("order-1")).status).toEqual({ state: "paid", blockIndex: 2n });
  expect(lookup).not.toHaveBeenCalled();
});

test("a forged lock blocks a key only until a recovery scan shows that the account spent nothing in its block", async () => {
  const hint = network.hintFor(shop.defaultSubaddress);
  network.append([
    outputTo(shop.subaddress(CHANGE_SUBADDRESS), 1n, legacyKey(shop, "order-1", "change"), hint),
  ]);
  await using wallet = await openOverFog();
  await expect(wallet.pay(invoice, key)).rejects.toMatchObject({ code: "IdempotencyKeyContested" });
  await wallet.recover();
  await wallet.pay(invoice, key);
  await wallet.sync();
  expect((await wallet.payment("order-1"))?.status).toEqual({ state: "paid", blockIndex: 3n });
});

test.each([
  ["its MAC", 7n],
  ["a subaddress index", 50_000n],
])("a key is not paid again if Fog shows only its lock, which is change with %s", async (_, changeTo) => {
  const options = { ...QUICKLY, idempotencyKey: createIdempotencyKey(), changeTo };
  await using first = await openOverFog();
  network.append((await transactionOf(first, (await first.prepare(invoice, options)).id)).outputs("change"));
  await using wallet = await openOverFog();
  await expect(wallet.pay(invoice, options)).rejects.toMatchObject({ code: "IdempotencyKeyContested" });
});

test("a replica that is behind does not make a claim void after its tombstone block", async () => {
  await using giver = await openOverFog();
  const { code } = await giver.gifts.create(MOB, QUICKLY);
  const account = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
  const { client } = network.ledgerService;
  await using taker = await openWallet({ account, network: network.fog });
  network.isHeldBack = true;
  const { id, keyImages } = await taker.gifts.claim(code);
  const stale = await client.checkKeyImages(keyImages);
  for (let block = 0; block < 60; block++) network.append([]);
  network.feed("view");
  network.feed("ledger");
  const current = client.checkKeyImages.bind(client);
  const isGiftQuery = (requested: readonly Uint8Array[]) => String(requested) === String(keyImages);
  const replica = vi
    .spyOn(client, "checkKeyImages")
    .mockImplementation(async (requested) => (isGiftQuery(requested) ? stale : current(requested)));
  await expect(taker.sync()).rejects.toMatchObject({ code: "FogUnavailable", retryable: true });
  replica.mockRestore();
  await taker.sync();
  expect((await taker.payment(id))?.status.state).toBe("paid");
});

test("submitting an undecided payment again takes a recovery scan into account", async () => {
  await using wallet = await openOverFog();
  await wallet.prepare(invoice, key);
  const hint = network.hintFor(shop.defaultSubaddress);
  network.append([
    outputTo(shop.subaddress(CHANGE_SUBADDRESS), 1n, legacyKey(shop, "order-1", "change"), hint),
  ]);
  await wallet.sync();
  await expect(wallet.submit("order-1")).rejects.toMatchObject({ code: "IdempotencyKeyContested" });
  await wallet.recover();
  await expect(wallet.submit("order-1")).rejects.toMatchObject({ code: "Rejected", retryable: true });
  expect((await wallet.payment("order-1"))?.status).toEqual({ state: "void", reason: "outputTaken" });
});

test("a restored wallet reads paid and cancelled keys without a lookup", async () => {
  const paid = createIdempotencyKey();
  const cancelled = createIdempotencyKey();
  await using lost = await openOverFog();
  await lost.pay(invoice, { ...key, idempotencyKey: paid });
  await lost[INTERNALS].cancelKey(cancelled, QUICKLY);
  await using restored = await openOverFog();
  await restored.sync();
  const lookups = [
    vi.spyOn(network.ledgerService.client, "findTxOuts"),
    vi.spyOn(LedgerReader.prototype, "contentsOf"),
  ];
  const states = await Promise.all(
    [paid, cancelled, "unused"].map((id) => restored[INTERNALS].readSyncedKey(id)),
  );
  expect(states).toEqual(["paid", "cancelled", "open"]);
  for (const lookup of lookups) expect(lookup).not.toHaveBeenCalled();
});

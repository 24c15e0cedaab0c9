import { AccountKey, CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { StrictPhone } from "@mobilecoin-ts/fog/testing";
import { sciKeyImage, signedContingentInputCodec } from "@mobilecoin-ts/transaction";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { openOutput } from "../payments/model/outputs.ts";
import { createIdempotencyKey } from "../payments/model/random-key.ts";
import { requiredOutputsOf } from "../payments/plan/inputs.ts";
import { memoryStore } from "../store/memory-store.ts";
import type { Store } from "../store/store.ts";
import { OfferLog } from "../swaps/offer-log.ts";
import type { SwapOffer } from "../swaps/swaps.ts";
import { readCheckedHistory, toMob } from "../testing/history.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { FEE, MOB, walletOf } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";

const bob = AccountKey.random();
const give = toMob(3n * MOB);
const want = { value: 9_000_000n, tokenId: 1n };

let network: MemoryFogNetwork;
let alice: AccountKey;
let store: Store;

beforeEach(async () => {
  network = await MemoryFogNetwork.create();
  alice = AccountKey.fromRootEntropy(
    new Uint8Array(32).fill(3),
    network.reports.fogAt("insecure-fog://localhost"),
  );
  network.fund(AccountKey.random().defaultSubaddress, Array<bigint>(25).fill(1n));
  network.fund(alice.defaultSubaddress, [5n * MOB]);
  store = memoryStore();
});

const openMaker = ({ rescan = false } = {}) =>
  openWallet({ account: alice, network: network.fog, store, rescan });

/** Accepts an offer, and returns the taker's history. */
async function take(offer: SwapOffer, options: { readonly fill?: bigint } = {}) {
  network.fund(bob.defaultSubaddress, [20_000_000n], 1n);
  await using taker = await walletOf(bob, network);
  await taker.swaps.accept(offer, options);
  return await readCheckedHistory(taker);
}

/** Appends the outputs that a taker would create for the maker, in the given tokens. */
function spendOffered({ bytes }: SwapOffer, tokenIds: readonly bigint[]) {
  const offer = signedContingentInputCodec.decode(bytes);
  const outputs = requiredOutputsOf(offer).filter((txOut) =>
    tokenIds.includes(openOutput(txOut, alice.viewPrivateKey)!.amount.tokenId),
  );
  network.append(outputs, [sciKeyImage(offer)]);
}

test("a swap is one entry for each party, and the maker requests no block from Fog", async () => {
  await using maker = await openMaker();
  expect(await take(await maker.swaps.offer(give, want))).toMatchObject([
    { kind: "swap", origin: "thisStore", amount: want, proceeds: toMob(give.value - FEE), fee: toMob(FEE) },
    { kind: "received" },
  ]);
  expect(await maker.swaps.list()).toEqual([]);
  await using reopened = await openMaker();
  const requests = vi.spyOn(network.ledgerService.client, "blocks");
  expect(await readCheckedHistory(reopened)).toMatchObject([
    {
      kind: "swap",
      origin: "thisStore",
      amount: give,
      proceeds: want,
      balanceChanges: [toMob(-give.value), want],
    },
    { kind: "received" },
  ]);
  expect(requests).not.toHaveBeenCalled();
});

test.for([
  ["an untracked subaddress", () => alice.subaddress(7n), want.value, false],
  ["a subaddress beyond the gap limit", () => alice.subaddress(500n), 0n, false],
  ["the change subaddress", () => alice.subaddress(CHANGE_SUBADDRESS), want.value, true],
  ["the address without Fog", () => alice.viewAccountKey().subaddress(0n), want.value, true],
] as const)("Fog delivers proceeds that go to %s", async ([, payTo, balance, isOnPhone]) => {
  await using maker = await openMaker();
  spendOffered(await maker.swaps.offer(give, want, { payTo: payTo() }), [0n, 1n]);
  const requests = vi.spyOn(network.ledgerService.client, "blocks");
  expect((await readCheckedHistory(maker))[0]).toMatchObject({ kind: "swap", proceeds: want });
  expect(maker.snapshot.balance(1n).total).toBe(balance);
  expect(requests).not.toHaveBeenCalled();
  const phone = new StrictPhone(alice);
  await phone.syncView(network.view.query);
  expect(phone.received.includes(want.value)).toBe(isOnPhone);
});

test("an offer without Fog hints or tracked outputs is a swap over a ledger and over Fog", async () => {
  await using maker = await walletOf(AccountKey.fromRootEntropy(new Uint8Array(32).fill(3)), network);
  const payTo = alice.viewAccountKey().subaddress(500n);
  const offer = await maker.swaps.offer(toMob(5n * MOB), want, { payTo });
  spendOffered(offer, [1n]);
  await using restored = await openMaker();
  await restored.swaps.reserve(offer);
  for (const wallet of [maker, restored]) expect((await readCheckedHistory(wallet))[0]?.kind).toBe("swap");
});

test("a partial fill that pays another account is verified from its block, once", async () => {
  await using maker = await openMaker();
  const payTo = AccountKey.random().defaultSubaddress;
  await take(await maker.swaps.offer(give, want, { payTo, partial: { minFill: 1n } }), { fill: MOB });
  const requests = vi.spyOn(network.ledgerService.client, "blocks");
  const entries = await readCheckedHistory(maker);
  expect(entries[0]).toMatchObject({
    kind: "swap",
    amount: toMob(MOB),
    proceeds: { value: 3_000_000n, tokenId: 1n },
    balanceChanges: [toMob(-MOB)],
  });
  await using reopened = await openMaker();
  expect(await readCheckedHistory(reopened)).toEqual(entries);
  expect(requests).toHaveBeenCalledOnce();
});

test("a spend that returns an offer's change without its price is another device's payment", async () => {
  await using maker = await openMaker();
  spendOffered(await maker.swaps.offer(give, want), [0n]);
  const requests = vi.spyOn(network.ledgerService.client, "blocks");
  expect((await readCheckedHistory(maker))[0]).toMatchObject({
    kind: "sent",
    origin: "otherDevice",
    amount: give,
  });
  // The wallet sees the same if Fog withholds the record of the price.
  expect(requests).not.toHaveBeenCalled();
});

test("a spend at the price of an expired offer is another device's payment", async () => {
  await using maker = await openMaker();
  const offer = await maker.swaps.offer(give, want, { tombstoneDistance: 1n });
  network.fund(bob.defaultSubaddress, [1n]);
  spendOffered(offer, [0n, 1n]);
  expect((await readCheckedHistory(maker)).map(({ origin }) => origin)).toContain("otherDevice");
});

test("a maker without its store restores the swap from the offer", async () => {
  await using maker = await openMaker();
  const offer = await maker.swaps.offer(give, want);
  spendOffered(offer, [0n, 1n]);
  await using restored = await openWallet({ account: alice, network: network.fog, history: "paged" });
  expect(await readCheckedHistory(restored)).toHaveLength(3);
  await restored.swaps.reserve(offer);
  expect(await readCheckedHistory(restored)).toEqual(await readCheckedHistory(maker));
});

test.for([undefined, MOB])(
  "taking an own offer costs only the fee on every device (fill: %s)",
  async (fill) => {
    network.fund(alice.defaultSubaddress, [20_000_000n], 1n);
    await using maker = await openMaker();
    await using taker = await walletOf(alice, network);
    const offer = await maker.swaps.offer(give, want, fill ? { partial: { minFill: 1n } } : {});
    await taker.swaps.accept(offer, fill ? { fill } : {});
    await using restored = await openWallet({ account: alice, network: network.fog });
    for (const wallet of [taker, maker, restored]) {
      expect(await readCheckedHistory(wallet)).toMatchObject([
        {
          kind: "selfTransfer",
          origin: wallet === taker ? "thisStore" : "otherDevice",
          amount: toMob(5n * MOB - FEE),
          fee: toMob(FEE),
          balanceChanges: [toMob(-FEE)],
          payeeCount: 0,
        },
        { kind: "received" },
        { kind: "received" },
      ]);
    }
  },
);

test("a cancelled offer costs only the fee", async () => {
  await using maker = await openMaker();
  await maker.swaps.cancel(await maker.swaps.offer(give, want));
  expect((await readCheckedHistory(maker))[0]).toMatchObject({
    kind: "swapCancelled",
    balanceChanges: [toMob(-FEE)],
  });
});

test("an offer that an earlier release listed without logging it is a swap, also after it is closed", async () => {
  await using maker = await openMaker();
  const logging = vi.spyOn(OfferLog.prototype, "add").mockResolvedValueOnce();
  onTestFinished(() => logging.mockRestore());
  spendOffered(await maker.swaps.offer(give, want), [0n, 1n]);
  const entries = await readCheckedHistory(maker);
  expect(entries[0]?.kind).toBe("swap");
  expect(await maker.swaps.list()).toEqual([]);
  expect(await readCheckedHistory(maker)).toEqual(entries);
});

test.for([false, true])(
  "only a spend that may be a deleted offer has an unknown origin (rescan: %s)",
  async (rescan) => {
    const starting = vi.spyOn(OfferLog.prototype, "start").mockResolvedValueOnce();
    onTestFinished(() => starting.mockRestore());
    const earlier = await openMaker();
    await using other = await walletOf(alice, network);
    const toBob = { to: bob.defaultSubaddress, amount: 1n };
    await take(await other.swaps.offer(give, want));
    await other.pay(toBob);
    await earlier.sync();
    await earlier.close();
    await other.pay(toBob, { memos: "none", idempotencyKey: createIdempotencyKey() });
    for (let opened = 0; opened < 2; opened++) {
      await using maker = await openMaker({ rescan });
      const spends = (await readCheckedHistory(maker)).filter(({ kind }) => kind === "sent");
      expect(spends.map(({ origin }) => origin)).toEqual(["otherDevice", "otherDevice", "unknown"]);
    }
  },
);

import { AccountKey } from "@mobilecoin-ts/account";
import { sciKeyImage, signedContingentInputCodec } from "@mobilecoin-ts/transaction";
import { beforeEach, expect, test, vi } from "vitest";
import { SdkError } from "../error.ts";
import { requiredOutputsOf } from "../payments/plan/inputs.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { FEE, ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../testing/people.ts";

const maker = AccountKey.random();
const price = { value: 5000n, tokenId: 1n };

let ledger: MemoryLedger;

beforeEach(() => {
  ledger = ledgerOfStrangers();
  ledger.fund(maker.defaultSubaddress, [5n * MOB]);
});

test.each([
  ["cancelled", 0],
  ["expired", 50],
])(
  "an offer is %s, not taken, if an ordinary payment spends its output %i blocks later",
  async (state, blocks) => {
    await using wallet = await walletOf(maker, ledger);
    const { bytes } = await wallet.swaps.offer(MOB, price);
    for (let block = 0; block < blocks; block++) ledger.append([]);
    await using device = await walletOf(maker, ledger);
    await (await device.pay({ to: device.address, amount: MOB })).confirmed(QUICKLY);
    await using stranger = await walletOf(AccountKey.random(), ledger);
    expect([await wallet.swaps.inspect(bytes), await stranger.swaps.inspect(bytes)]).toMatchObject([
      { state },
      { state },
    ]);
  },
);

test.each([
  { blocks: 2, cost: FEE, result: { purpose: "cancelSwap" } },
  {
    blocks: 3,
    cost: 0n,
    result: { code: "OfferUnavailable", data: { state: "expired", outcome: "unpaid" } },
  },
])("cancelling an offer of 3 blocks costs $cost after $blocks blocks", async ({ blocks, cost, result }) => {
  await using wallet = await walletOf(maker, ledger);
  const offer = await wallet.swaps.offer(MOB, price, { tombstoneDistance: 3n });
  for (let block = 0; block < blocks; block++) ledger.append([]);
  expect(await wallet.swaps.cancel(offer).catch((error: unknown) => error)).toMatchObject(result);
  expect((await wallet.sync()).balance().spendable).toBe(5n * MOB - cost);
});

test("a node's claim that an offer has expired does not prevent its cancellation", async () => {
  await using wallet = await walletOf(maker, ledger);
  const offer = await wallet.swaps.offer(MOB, price, { tombstoneDistance: 3n });
  const state = await ledger.networkState();
  vi.spyOn(ledger, "networkState").mockResolvedValue({ ...state, blockCount: state.blockCount + 5n });
  Object.assign(ledger, { heights: async () => state });
  await wallet.quote({ to: wallet.address, amount: 1n }).catch(() => {});
  expect(await wallet.swaps.cancel(offer)).toMatchObject({ purpose: "cancelSwap" });
});

test.each(["appended", "forgotten"] as const)(
  "repeating a cancellation after the expiry returns it, if the node has %s it",
  async (fate) => {
    await using wallet = await walletOf(maker, ledger);
    const offer = await wallet.swaps.offer(MOB, price, { tombstoneDistance: 3n });
    ledger.fate = fate;
    const { id } = await wallet.swaps.cancel(offer);
    for (let block = 0; block < 3; block++) ledger.append([]);
    const outcome = fate === "appended" ? "paid" : "unknown";
    expect(await wallet.swaps.cancel(offer)).toMatchObject({ id, outcome });
  },
);

test("a rejected cancellation is not sent again after the expiry", async () => {
  await using wallet = await walletOf(maker, ledger);
  const offer = await wallet.swaps.offer(MOB, price, { tombstoneDistance: 1n });
  ledger.fate = "rejected";
  await expect(wallet.swaps.cancel(offer)).rejects.toMatchObject({ code: "Rejected" });
  ledger.fate = "appended";
  ledger.append([]);
  await expect(wallet.swaps.cancel(offer)).rejects.toMatchObject({ code: "OfferUnavailable" });
  expect((await wallet.sync()).balance().total).toBe(5n * MOB);
});

test("an expired offer does not report the pending cancellation of a newer one as its own", async () => {
  await using wallet = await walletOf(maker, ledger);
  const old = await wallet.swaps.offer(MOB, price, { tombstoneDistance: 1n });
  ledger.append([]);
  ledger.fate = "forgotten";
  await wallet.swaps.cancel(await wallet.swaps.offer(MOB, price));
  await expect(wallet.swaps.cancel(old)).rejects.toMatchObject({ data: { state: "expired" } });
});

test("cancelling an expired offer leaves a newer offer of the same output open", async () => {
  await using wallet = await walletOf(maker, ledger);
  const old = await wallet.swaps.offer(MOB, price, { tombstoneDistance: 1n });
  ledger.append([]);
  const { bytes } = await wallet.swaps.offer(MOB, price);
  await expect(wallet.swaps.cancel(old)).rejects.toMatchObject({
    code: "OfferUnavailable",
    data: { state: "expired" },
  });
  expect(await wallet.swaps.inspect(bytes)).toMatchObject({ state: "open" });
});

test.each([{}, { partial: { minFill: 1n } }])(
  "an offer with the options %o is not taken if the block has its outputs with other amounts",
  async (options) => {
    await using wallet = await walletOf(maker, ledger);
    // Offering the whole output leaves no fixed change output to check.
    const { bytes } = await wallet.swaps.offer(5n * MOB, price, options);
    const offer = signedContingentInputCodec.decode(bytes);
    const { maskedAmount } = ledger.newest;
    ledger.append(
      requiredOutputsOf(offer).map((txOut) => ({ ...txOut, maskedAmount })),
      [sciKeyImage(offer)],
    );
    await using stranger = await walletOf(AccountKey.random(), ledger);
    expect(await stranger.swaps.inspect(bytes)).toMatchObject({ state: "cancelled" });
  },
);

test("an offer is not expired before the wallet has synced all blocks that could take it", async () => {
  await using wallet = await walletOf(maker, ledger);
  const { bytes } = await wallet.swaps.offer(MOB, price);
  const state = await ledger.networkState();
  Object.assign(ledger, { heights: async () => state });
  vi.spyOn(ledger, "networkState").mockResolvedValue({ ...state, blockCount: 100n });
  expect(await wallet.swaps.inspect(bytes)).toMatchObject({ state: "open" });
});

test("accepting an offer does not submit the stored acceptance of another offer of the same output", async () => {
  const [taker, payee] = [AccountKey.random(), AccountKey.random()];
  await using device = await walletOf(maker, ledger);
  await using otherDevice = await walletOf(maker, ledger);
  const first = await device.swaps.offer(MOB, price);
  const second = await otherDevice.swaps.offer(MOB, price, { payTo: payee.defaultSubaddress });
  ledger.fund(taker.defaultSubaddress, [price.value], 1n);
  await using wallet = await walletOf(taker, ledger);
  vi.spyOn(ledger, "propose").mockRejectedValueOnce(
    new SdkError("NodeUnavailable", "down", { data: { taken: "no" } }),
  );
  await expect(wallet.swaps.accept(first)).rejects.toMatchObject({ code: "NodeUnavailable" });
  await (await wallet.swaps.accept(second)).confirmed(QUICKLY);
  expect(await wallet.swaps.inspect(second.bytes)).toMatchObject({ state: "taken" });
});

test("a changed block version does not make an offer invalid while the wallet is behind", async () => {
  await using wallet = await walletOf(maker, ledger);
  const { bytes } = await wallet.swaps.offer(MOB, price);
  const state = await ledger.networkState();
  Object.assign(ledger, { heights: async () => state });
  vi.spyOn(ledger, "networkState").mockResolvedValue({ ...state, blockCount: 9n, blockVersion: 3 });
  await expect(wallet.swaps.accept(bytes)).rejects.toMatchObject({ retryable: true });
});

import { AccountKey } from "@mobilecoin-ts/account";
import { sciKeyImage, signedContingentInputCodec } from "@mobilecoin-ts/transaction";
import { beforeEach, expect, test, vi } from "vitest";
import { SdkError } from "../error.ts";
import { requiredOutputsOf } from "../payments/plan/inputs.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../testing/people.ts";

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

import { AccountKey } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import {
  impliedMerkleRoot,
  isMembershipProofValid,
  sciKeyImage,
  signedContingentInputCodec,
  type TxOutMembershipProof,
  withMembershipProofs,
} from "@mobilecoin-ts/transaction";
import { beforeEach, expect, test, vi } from "vitest";
import { Planner } from "../payments/plan/planner.ts";
import { sampleRings } from "../payments/plan/ring-sampler.ts";
import { memoryStore } from "../store/memory-store.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { FEE, ledgerOfStrangers, MOB, OTHER_FEE, QUICKLY, walletOf } from "../testing/people.ts";

const alice = AccountKey.random();
const bob = AccountKey.random();
const give = { value: 3n * MOB, tokenId: 0n };
const want = { value: 9_000_000n, tokenId: 1n };

let ledger: MemoryLedger;

beforeEach(() => {
  ledger = ledgerOfStrangers();
  ledger.fund(alice.defaultSubaddress, [8n * MOB, 5n * MOB]);
});

const fundBob = () => ledger.fund(bob.defaultSubaddress, [20_000_000n], 1n);

type ProofChange = (proofs: readonly TxOutMembershipProof[]) => readonly TxOutMembershipProof[];

function changeProofs(bytes: Uint8Array, change: ProofChange): Uint8Array {
  const offer = signedContingentInputCodec.decode(bytes);
  return signedContingentInputCodec.encode(withMembershipProofs(offer, change(offer.txIn.proofs)));
}

test.each([{}, { partial: { minFill: MOB } }])(
  "an offer proves each ring member in ring order (%#)",
  async (options) => {
    const store = memoryStore();
    await using maker = await walletOf(alice, ledger, store);
    const offer = await maker.swaps.offer(give, want, options);
    const { txIn, txOutGlobalIndices } = signedContingentInputCodec.decode(offer.bytes);
    const root = impliedMerkleRoot((await ledger.provenTxOuts([0n]))[0]!.proof).hash;
    expect(txIn.proofs.map(({ index }) => index)).toEqual(txOutGlobalIndices);
    expect(txIn.ring.filter((txOut, i) => isMembershipProofValid(txOut, txIn.proofs[i]!, root))).toHaveLength(
      11,
    );
    await using reopened = await walletOf(alice, ledger, store);
    expect(await reopened.swaps.list()).toEqual([offer]);
  },
);

test.each<[string, ProofChange]>([
  ["no proofs", () => []],
  ["stale proofs in the wrong order", (proofs) => proofs.toReversed()],
])("a copy of an offer with %s is the same offer, and can be taken", async (_, change) => {
  ledger.validates = true;
  await using maker = await walletOf(alice, ledger);
  const { bytes } = await maker.swaps.offer(give, want);
  const other = await maker.swaps.offer(give, want);
  const copy = changeProofs(bytes, change);
  fundBob();
  await using restored = await walletOf(alice, ledger);
  for (const offer of [copy, bytes, other]) await restored.swaps.reserve(offer);
  expect((await restored.swaps.list()).map((offer) => offer.bytes)).toEqual([copy, other.bytes]);
  expect(await maker.swaps.paymentId(copy, "cancelSwap")).toBe(
    await maker.swaps.paymentId(bytes, "cancelSwap"),
  );

  await using taker = await walletOf(bob, ledger);
  const payment = await taker.swaps.accept(copy);
  await payment.confirmed(QUICKLY);
  expect(await taker.swaps.accept(bytes)).toMatchObject({ id: payment.id, status: { state: "paid" } });
  expect(ledger.proposed).toHaveLength(1);
});

test("an offer reports its terms, and can be taken once", async () => {
  ledger.validates = true;
  await using maker = await walletOf(alice, ledger);
  await using taker = await walletOf(bob, ledger);
  const { bytes, terms } = await maker.swaps.offer(give, want);
  fundBob();
  expect(terms).toEqual({ gives: give, wants: want, tombstoneBlock: 52n, partial: undefined });
  expect(await taker.swaps.inspect(bytes)).toEqual({ state: "open", terms });
  const payment = await taker.swaps.accept(bytes);
  expect(payment).toMatchObject({ purpose: "swap", amount: want.value, tokenId: 1n, fee: FEE });
  expect(await payment.confirmed(QUICKLY)).toBe(3n);
  const [made, taken] = [await maker.sync(), await taker.sync()];
  expect([made.balance().total, made.balance(1n).total]).toEqual([10n * MOB, want.value]);
  expect([taken.balance().total, taken.balance(1n).total]).toEqual([3n * MOB - FEE, 11_000_000n]);
  expect((await taker.swaps.accept(bytes)).status.state).toBe("paid");
  for (const wallet of [maker, taker])
    expect(await wallet.swaps.inspect(bytes)).toEqual({ state: "taken", terms });
  const gone = { code: "OfferUnavailable", data: { state: "taken" } };
  await expect(maker.swaps.cancel(bytes)).rejects.toMatchObject(gone);
  await using late = await walletOf(AccountKey.random(), ledger);
  await expect(late.swaps.accept(bytes)).rejects.toMatchObject(gone);
  expect(ledger.proposed).toHaveLength(1);
});

test("reserves the funds of an offer that the account made with another store", async () => {
  await using maker = await walletOf(alice, ledger);
  const offer = await maker.swaps.offer(give, want);
  await using restored = await walletOf(alice, ledger);
  for (const copy of [offer, offer.bytes, changeProofs(offer.bytes, () => [])])
    await restored.swaps.reserve(copy);
  expect(await restored.swaps.list()).toEqual([offer]);
  expect((await restored.sync()).balance()).toEqual((await maker.sync()).balance());
  await using other = await walletOf(bob, ledger);
  await expect(other.swaps.reserve(offer)).rejects.toMatchObject({ code: "InvalidOffer" });
});

/** Returns an offer whose ring has the output at this index, but not first. About one in six accounts derives one. */
async function offerHidingAmong(index: bigint): Promise<Uint8Array> {
  for (;;) {
    const { txOutCount: globalIndex } = await ledger.networkState();
    const account = AccountKey.random();
    const input = { globalIndex, secret: account.viewPrivateKey.toBytes() };
    const [ring] = sampleRings([input], globalIndex + 1n);
    if (!ring!.includes(index)) continue;
    ledger.fund(account.defaultSubaddress, [5n * MOB]);
    await using maker = await walletOf(account, ledger);
    const { bytes } = await maker.swaps.offer(give, want);
    if (signedContingentInputCodec.decode(bytes).txOutGlobalIndices[0] !== index) return bytes;
  }
}

test("a taker spends an output that is a mixin in the offer's ring", async () => {
  ledger.validates = true;
  fundBob();
  const bytes = await offerHidingAmong((await ledger.networkState()).txOutCount - 1n);
  await using poor = await walletOf(AccountKey.random(), ledger);
  await expect(poor.swaps.accept(bytes)).rejects.toMatchObject({ code: "InsufficientFunds" });
  await using taker = await walletOf(bob, ledger);
  await (await taker.swaps.accept(bytes)).confirmed(QUICKLY);
  expect(await taker.swaps.inspect(bytes)).toMatchObject({ state: "taken" });
  expect(ledger.proposed).toHaveLength(1);
});

test("an account that takes its own offer spends the offered output once", async () => {
  ledger.validates = true;
  await using maker = await walletOf(alice, ledger);
  const { bytes } = await maker.swaps.offer(give, want);
  ledger.fund(alice.defaultSubaddress, [20_000_000n], 1n);
  await (await maker.swaps.accept(bytes)).confirmed(QUICKLY);
  expect((await maker.sync()).balance().total).toBe(13n * MOB - FEE);
});

test("a rebuilt acceptance does not add the offered output to its inputs", async () => {
  await using maker = await walletOf(alice, ledger);
  const offer = signedContingentInputCodec.decode((await maker.swaps.offer(give, want)).bytes);
  ledger.fund(alice.defaultSubaddress, [20_000_000n], 1n);
  const plan = vi.spyOn(Planner.prototype, "plan");
  await using restored = await walletOf(alice, ledger);
  const { outputs } = await restored.sync();
  ledger.fates.push("forgotten");
  await restored.swaps.accept(signedContingentInputCodec.encode(offer));
  const [intent] = plan.mock.calls[0]!;
  const planner = plan.mock.contexts.find((context) => context instanceof Planner)!;
  plan.mockRestore();

  // A rebuild that cannot repeat the lock passes all outputs whose key images the earlier transaction has.
  const others = outputs.filter(({ keyImage }) => !equalBytes(keyImage, sciKeyImage(offer)));
  expect([outputs.length, others.length]).toEqual([3, 2]);
  expect((await planner.plan(intent, { fixed: outputs })).inputs).toEqual(others);
  expect((await planner.plan({ ...intent, taken: undefined }, { fixed: outputs })).inputs).toEqual(outputs);
});

test("a partial fill pays a proportional price", async () => {
  ledger.validates = true;
  await using maker = await walletOf(alice, ledger);
  await using taker = await walletOf(bob, ledger);
  const offer = await maker.swaps.offer(give, want, { partial: { minFill: MOB } });
  fundBob();
  expect(offer.terms.partial).toEqual({ minFill: MOB, maxFill: 3n * MOB });
  await expect(taker.swaps.accept(offer, { fill: 1n })).rejects.toMatchObject({ code: "InvalidOffer" });
  expect(await taker.swaps.inspect(offer.bytes, { fill: 2n * MOB })).toMatchObject({
    state: "open",
    terms: { gives: { value: 2n * MOB } },
  });
  const id = await taker.swaps.paymentId(offer, "swap", { fill: 2n * MOB });
  await (await taker.swaps.accept(offer, { fill: 2n * MOB })).confirmed(QUICKLY);
  expect(await taker.payment(id)).toMatchObject({ purpose: "swap" });
  const [made, taken] = [await maker.sync(), await taker.sync()];
  expect([made.balance().total, made.balance(1n).total]).toEqual([11n * MOB, 6_000_000n]);
  expect([taken.balance().total, taken.balance(1n).total]).toEqual([2n * MOB - FEE, 14_000_000n]);
});

test("an offer is taken once by two devices of an account, even if responses are lost", async () => {
  await using maker = await walletOf(alice, ledger);
  const { bytes } = await maker.swaps.offer(give, want);
  fundBob();
  ledger.fates.push("forgotten", "answerLost");
  const devices = [await walletOf(bob, ledger), await walletOf(bob, ledger)];
  for (const device of devices) await device.swaps.accept(bytes, QUICKLY);
  for (const device of devices) {
    expect(await (await device.swaps.accept(bytes, QUICKLY)).confirmed(QUICKLY)).toBe(3n);
    expect((await device.sync()).balance(1n).total).toBe(11_000_000n);
    await device.close();
  }
});

test("offered funds stay reserved across restarts until the offer is cancelled or expires", async () => {
  const store = memoryStore();
  const before = await walletOf(alice, ledger, store);
  const offer = await before.swaps.offer(give, want);
  await before.swaps.offer(give, want, { tombstoneDistance: 3n });
  await before.close();
  await using wallet = await walletOf(alice, ledger, store);
  expect((await wallet.sync()).balance()).toEqual({ total: 13n * MOB, spendable: 0n, unverified: 0n });
  expect(await wallet.swaps.list()).toHaveLength(2);
  const id = await wallet.swaps.paymentId(offer, "cancelSwap");
  await (await wallet.swaps.cancel(offer)).confirmed(QUICKLY);
  expect(await wallet.payment(id)).toMatchObject({ purpose: "cancelSwap" });
  expect(await wallet.swaps.inspect(offer.bytes)).toMatchObject({ state: "cancelled" });
  expect((await wallet.sync()).balance().spendable).toBe(5n * MOB - FEE);
  expect((await wallet.history()).entries[0]).toMatchObject({
    kind: "swapCancelled",
    fee: { value: FEE },
    balanceChanges: [{ value: -FEE }],
  });
  ledger.append([]);
  ledger.append([]);
  expect((await wallet.sync()).balance().spendable).toBe(13n * MOB - FEE);
  expect(await wallet.swaps.list()).toEqual([]);
});

test("an offer needs a single sufficient output, which merging creates", async () => {
  await using maker = await walletOf(alice, ledger);
  const all = { value: 12n * MOB, tokenId: 0n };
  await expect(maker.swaps.offer(all, want)).rejects.toMatchObject({
    code: "WouldNeedDefragmentation",
    data: { merges: 1, mergeFee: FEE },
  });
  for await (const step of maker.merge({ amount: all.value, outputs: 1 }, QUICKLY)) await step.approve();
  expect((await maker.swaps.offer(all, want)).terms.gives).toEqual(all);
});

test("an offer can pay a third party, and its fee comes out of the offered token", async () => {
  fundBob();
  await using maker = await walletOf(bob, ledger);
  await using taker = await walletOf(AccountKey.random(), ledger);
  const carol = AccountKey.random();
  const offer = await maker.swaps.offer(want, give, { payTo: carol.defaultSubaddress });
  // In a ledger this small, an older input could tie with the offer's ring and have no lower mixin.
  ledger.fund(taker.address, [give.value]);
  const payment = await taker.swaps.accept(offer);
  expect(payment.fee).toBe(OTHER_FEE);
  await payment.confirmed(QUICKLY);
  await using payee = await walletOf(carol, ledger);
  expect((await payee.sync()).balance().total).toBe(give.value);
});

test("reports malformed or altered offers as invalid", async () => {
  await using maker = await walletOf(alice, ledger);
  const { bytes } = await maker.swaps.offer(give, want);
  const offer = signedContingentInputCodec.decode(bytes);
  const [amount] = offer.requiredOutputAmounts;
  const altered = [
    new Uint8Array(0),
    bytes.slice(0, 500),
    new Uint8Array(200_000),
    signedContingentInputCodec.encode({ ...offer, requiredOutputAmounts: [{ ...amount!, value: 1n }] }),
    signedContingentInputCodec.encode({
      ...offer,
      txOutGlobalIndices: offer.txOutGlobalIndices.toReversed(),
    }),
    signedContingentInputCodec.encode({ ...offer, txOutGlobalIndices: Array<bigint>(11).fill(2n ** 60n) }),
    await maker.proveReserve(maker.snapshot.outputs[0]!.txOut.publicKey),
  ];
  for (const one of altered) expect(await maker.swaps.inspect(one)).toMatchObject({ state: "invalid" });
});

test("paying a prepared payment does not spend an output that was offered in the meantime", async () => {
  await using maker = await walletOf(alice, ledger);
  const payee = { to: bob.defaultSubaddress, amount: MOB };
  await maker.prepare(payee, { idempotencyKey: "rent" });
  const { bytes } = await maker.swaps.offer({ value: 7n * MOB, tokenId: 0n }, want);
  await (await maker.pay(payee, { idempotencyKey: "rent" })).confirmed(QUICKLY);
  expect(await maker.swaps.inspect(bytes)).toMatchObject({ state: "open" });
});

test("sync applies the offers and discards of another wallet on the same store", async () => {
  const store = memoryStore();
  await using first = await walletOf(alice, ledger, store);
  const unsigned = await first.prepareUnsigned({ to: bob.defaultSubaddress, amount: 7n * MOB });
  await using second = await walletOf(alice, ledger, store);
  expect((await second.sync()).balance().spendable).toBe(5n * MOB);
  await first.discard(unsigned);
  expect((await second.sync()).balance().spendable).toBe(13n * MOB);
  await first.swaps.offer({ value: 4n * MOB, tokenId: 0n }, want);
  const { spendable } = (await first.sync()).balance();
  expect(spendable).toBeLessThan(13n * MOB);
  expect((await second.sync()).balance().spendable).toBe(spendable);
});

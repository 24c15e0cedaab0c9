/** The conclusions of docs/internals/adr/0009 about the output that has a lock's public key. */
import { formatMemo, giftCodeShortHash, type TxOut } from "@mobilecoin-ts/transaction";
import { deriveGiftTargetKey } from "@mobilecoin-ts/transaction/internal";
import { expect, test, vi } from "vitest";
import { WalletState } from "../../account/state/wallet-state.ts";
import { viewKeyOf } from "../../signing/account-keys.ts";
import { LedgerSource } from "../../sync/ledger/ledger-source.ts";
import {
  changeAddress,
  createDestinationMemo,
  createOutput,
  FEE,
  openLedger,
  payee,
  payer,
  payTerms,
  unrelated,
} from "../../testing/evidence.ts";
import { PaymentKeys } from "../model/lock.ts";
import { legsOf, type NamedTerms, type PaymentTerms } from "../model/terms.ts";
import { KeyEvidence, type KeyQuery } from "./key-evidence.ts";
import { LedgerReader } from "./ledger-reader.ts";
import { readSyncedKey } from "./synced-key.ts";

const VARIANT = new Uint8Array(8).fill(1);
const GIFT_KEY_IMAGE = new Uint8Array(32).fill(2);
const withTerms = (changes: Partial<PaymentTerms>): NamedTerms => ({
  id: "key",
  terms: { ...payTerms, ...changes },
});
const order = withTerms({});
const other = withTerms({ amount: 11n });
const batch = withTerms({ recipients: [payee, payee], detail: "4 6" });
const reversed = withTerms({ recipients: [payee, payee], detail: "6 4" });
const twins = withTerms({ recipients: [payee, payee], detail: "5 5" });
const changeTo = withTerms({ changeSubaddress: 5n });
const gift = withTerms({ purpose: "fundGift", recipients: [] });
const claim = { ...withTerms({ purpose: "claimGift", recipients: [] }), keyImage: GIFT_KEY_IMAGE };
const keys = new PaymentKeys(payer, order);
const createFundingMemo = ([txOut]: readonly TxOut[]) =>
  formatMemo({
    kind: "giftCodeFunding",
    giftCodeHash: giftCodeShortHash(txOut!.publicKey),
    fee: FEE,
    note: "",
  });
const giftMemo = createFundingMemo([unrelated]);
const burnMemo = formatMemo({ kind: "burnRedemption", data: new Uint8Array(64) });

const change = (memo?: Uint8Array, value = 1n, address = changeAddress) =>
  createOutput(address, value, { key: keys.lockKey(0), memo });
const legacyLock = () => change(undefined, 1n, payer.subaddress(5n));
const lock = (payment = order, generation = 0) =>
  createOutput(changeAddress, 0n, {
    key: keys.lockKey(generation),
    memo: new PaymentKeys(payer, payment).lockMemo(VARIANT, FEE),
  });
const lockWithoutMac = (payment = order) =>
  change(new PaymentKeys(viewKeyOf(payer), payment).lockMemo(VARIANT, FEE), 0n);
const unopenable = (generation = 0) => ({ ...unrelated, publicKey: keys.lockPublicKey(generation) });
const unopenableLegacyLock = () => ({ ...unrelated, publicKey: legacyLock().publicKey });
const hashKey = (txOut: TxOut) => ({ ...txOut, targetKey: deriveGiftTargetKey(payer, txOut.publicKey) });

function legs(payment = order, { shortfall = 0n, tokenId = 0n } = {}): TxOut[] {
  const required = legsOf(payer, payment.terms, FEE);
  const legKeys = new PaymentKeys(payer, payment).legKeys(required, VARIANT);
  return required.map(({ recipient, amount }, i) =>
    createOutput(recipient, amount.value - shortfall, { key: legKeys[i], tokenId }),
  );
}

function legacyLegs({ terms } = order): TxOut[] {
  return legsOf(payer, terms, FEE).map((leg, i) =>
    createOutput(leg.recipient, leg.amount.value, { key: keys.legacyLegKey(leg, i) }),
  );
}

interface Scenario extends Partial<KeyQuery> {
  readonly payment?: NamedTerms;
  /** The output that the block spends. */
  readonly spends?: "own" | "gift";
  readonly isRemote?: boolean;
  readonly firstBlock?: bigint;
}

const QUERY = { generation: 0, probes: false, isThorough: false };
const claimed = { payment: claim, spends: "gift" } as const;

// biome-ignore format: one row per line
test.each<[string, () => TxOut[], Scenario, string]>([
  ["no lock", legs, { probes: true }, "generation 0"],
  ["unopenable lock, without a probe", () => [unopenable()], {}, "generation 0"],
  ["unopenable lock, with a probe", () => [unopenable()], { probes: true, spends: "own" }, "generation 1"],
  ["unopenable lock that is known", () => [unopenable(), unopenable(1)], { generation: 1 }, "generation 1"],
  ["payment after two unopenable locks", () => [unopenable(), unopenable(1), lock(order, 2), ...legs()], {}, "payee 10"],
  ["lock and leg", () => [lock(), ...legs()], {}, "payee 10"],
  ["view-only lock and leg", () => [lockWithoutMac(), ...legs()], {}, "payee 10"],
  ["change as the lock", () => [change(keys.stamp(createDestinationMemo(10n), VARIANT)), ...legs()], {}, "payee 10"],
  ["batch in another order", () => [lock(batch), ...legs(batch)], { payment: reversed }, "payee 6, payee 4"],
  ["batch with a missing leg", () => [lock(batch), ...legs(batch).slice(1)], { payment: batch }, "generation 1"],
  ["leg with another value", () => [lock(), ...legs(order, { shortfall: 1n })], {}, "generation 1"],
  ["leg with another token", () => [lock(), ...legs(order, { tokenId: 1n })], {}, "generation 1"],
  ["leg with another target key", () => [lock(), { ...legs()[0]!, targetKey: unrelated.targetKey }], {}, "generation 1"],
  ["leg with an unreadable amount", () => [lock(), { ...legs()[0]!, maskedAmount: unrelated.maskedAmount }], {}, "generation 1"],
  ["memo that no lock has", () => [change(burnMemo)], { spends: "own" }, "generation 1"],
  ["unknown memo", () => [change(new Uint8Array(66).fill(255))], { spends: "own" }, "generation 1"],
  ["same terms, with a spend", () => [lockWithoutMac()], { spends: "own" }, "contested, generation 0"],
  ["same terms and a MAC, over Fog", () => [lock()], { isRemote: true }, "contested, generation 0"],
  ["same terms and no MAC, over Fog", () => [lockWithoutMac()], { isRemote: true }, "generation 1"],
  ["other terms and a MAC", () => [lock(other), ...legs()], {}, "reused, generation 0"],
  ["other terms, with a spend", () => [lockWithoutMac(other)], { spends: "own" }, "reused, generation 0"],
  ["other terms, after unscanned blocks", () => [lockWithoutMac(other)], { firstBlock: 1n }, "contested, generation 0"],
  ["other terms, without a MAC or a spend", () => [lockWithoutMac(other)], {}, "generation 1"],
  ["copy after a genuine lock", () => [lock(other), lock(order, 1)], {}, "reused, generation 0"],
  ["payment after a contested lock", () => [lockWithoutMac(other), lock(order, 1), ...legs()], { firstBlock: 1n }, "payee 10"],

  ["gift whose change is the lock", () => [change(createFundingMemo(legacyLegs(gift)), 88n), ...legacyLegs(gift)], { payment: gift, spends: "own" }, "gift 10"],
  ["unhashed gift that the spend does not explain", () => [change(createFundingMemo(legacyLegs(gift)), 89n), ...legacyLegs(gift)], { payment: gift, spends: "own" }, "contested, generation 0"],
  ["unhashed gift without a funding memo", () => [change(createDestinationMemo(0n), 88n), ...legacyLegs(gift)], { payment: gift, spends: "own" }, "contested, generation 0"],
  ["hashed gift with a destination memo", () => [change(createDestinationMemo(0n)), ...legacyLegs(gift).map(hashKey)], { payment: gift }, "gift 10"],
  ["gift with a hashed key", () => [change(giftMemo), ...legacyLegs(gift).map(hashKey)], { payment: gift }, "gift 10"],
  ["gift with another target key", () => [change(giftMemo), { ...legacyLegs(gift)[0]!, targetKey: unrelated.targetKey }], { payment: gift }, "generation 1"],
  ["payee with a hashed key", () => [lock(), ...legs().map(hashKey)], {}, "generation 1"],
  ["unhashed gift without a spend", () => [change(giftMemo), ...legacyLegs(gift)], { payment: gift }, "generation 1"],
  ["unhashed gift with a MAC, without a spend", () => [lock(gift), ...legs(gift)], { payment: gift }, "generation 1"],
  ["unhashed gift with a MAC, after unscanned blocks", () => [lock(gift), ...legs(gift)], { payment: gift, firstBlock: 1n }, "contested, generation 0"],
  ["unhashed gift without a MAC, after unscanned blocks", () => [lockWithoutMac(gift), ...legs(gift)], { payment: gift, firstBlock: 1n }, "contested, generation 0"],
  ["unhashed gift without a stamp, after unscanned blocks", () => [change(giftMemo), ...legacyLegs(gift)], { payment: gift, firstBlock: 1n }, "contested, generation 0"],
  ["unhashed gift in an unscanned block", () => [lock(gift), ...legs(gift)], { payment: gift, firstBlock: 3n, probes: true }, "contested, generation 0"],
  ["key that funded a gift", () => [change(giftMemo)], { spends: "own" }, "reused, generation 0"],
  ["claim", () => [lock(claim), ...legs(claim)], claimed, "proceeds 8"],
  ["claim of an unspent gift", () => [lock(claim), ...legs(claim)], { payment: claim, spends: "own" }, "generation 1"],
  ["claim without a MAC", () => [lockWithoutMac(claim), ...legs(claim)], claimed, "generation 1"],

  ["0.2 claim", () => [change(undefined, 8n)], claimed, "proceeds 8"],
  ["0.2 claim of too little", () => [change(undefined, 7n)], claimed, "generation 1"],
  ["0.2 claim less another token's fee", () => [createOutput(changeAddress, 8n, { key: keys.lockKey(0), tokenId: 1n })], { ...claimed, payment: { ...claim, terms: { ...claim.terms, tokenId: 1n } } }, "generation 1"],
  ["0.2 payment", () => [change(createDestinationMemo(10n)), ...legacyLegs()], {}, "payee 10"],
  ["0.2 payment with more payees", () => [change(createDestinationMemo(11n)), ...legacyLegs()], { spends: "own" }, "reused, generation 0"],
  ["0.2 batch in another order", () => [change(), ...legacyLegs(batch)], { payment: reversed }, "payee 6, payee 4"],
  ["0.2 batch with one of two equal legs", () => [change(), ...legacyLegs(twins).slice(1)], { payment: twins }, "generation 1"],
  ["0.2 lock on the requested subaddress", () => [legacyLock(), ...legacyLegs()], { payment: changeTo }, "payee 10"],
  ["0.2 lock on another subaddress", () => [legacyLock(), ...legacyLegs()], { isThorough: true }, "payee 10"],
  ["0.2 lock on another subaddress, in a quick check", () => [legacyLock(), ...legacyLegs()], {}, "generation 0"],
  ["0.2 lock on another subaddress, for a claim", () => [change(undefined, 8n, payer.subaddress(5n))], { ...claimed, isThorough: true }, "generation 0"],
  ["0.2 change of another key", () => [createOutput(payer.subaddress(5n), 1n)], { isThorough: true }, "generation 0"],
  ["0.2 lock for other terms", () => [legacyLock()], { payment: changeTo, spends: "own" }, "reused, generation 0"],
  ["unopenable 0.2 lock, without a probe", () => [unopenableLegacyLock()], { payment: changeTo }, "generation 0, second lock"],
  ["unopenable 0.2 lock, with a probe", () => [unopenableLegacyLock()], { payment: changeTo, probes: true }, "generation 0"],
  ["unopenable 0.2 lock, with its own probe", () => [unopenableLegacyLock()], { payment: changeTo, probesLegacyLock: true }, "generation 0"],
])("%s", async (_, createOutputs, { payment = order, spends, isRemote, firstBlock, ...query }, expected) => {
  const { ledger, remote, source, input, appendAndSync } = await openLedger(firstBlock);
  await appendAndSync(createOutputs(), spends && [spends === "own" ? input.keyImage : GIFT_KEY_IMAGE]);
  const evidence = new KeyEvidence(payer, new LedgerReader(source, isRemote ? remote : ledger), payment);
  const { paid, key, skipped, isLegacyLockFree } = await evidence.verdict({ ...QUERY, ...query });
  const findings = paid?.outputs.map(({ role, amount }) => `${role} ${amount?.value}`) ?? [key, `generation ${skipped?.length}`, isLegacyLockFree && "second lock"];
  expect(findings.filter(Boolean).join(", ")).toBe(expected);
  expect(skipped ?? []).not.toContain(undefined);
});

test.each<[string, () => TxOut[]]>([
  ["omits", () => []],
  ["alters", () => [unopenable()]],
])("a block that %s a synced lock causes an error, and is read again", async (_, createOutputs) => {
  const { ledger, source, appendAndSync } = await openLedger();
  await appendAndSync([lock(), ...legs()]);
  const altered = { ...(await source.readBlock(2n)), outputs: createOutputs() };
  vi.spyOn(source, "readBlock").mockResolvedValueOnce(altered);
  const evidence = new KeyEvidence(payer, new LedgerReader(source, ledger), order);
  await expect(evidence.verdict(QUERY)).rejects.toMatchObject({ code: "NodeUnavailable", retryable: true });
  expect((await evidence.verdict(QUERY)).paid).toMatchObject({ blockIndex: 2n, lock: keys.lockPublicKey(0) });
});

test("a lock is not skipped if the server's block contradicts the probe or the scan", async () => {
  const { remote, source, appendAndSync } = await openLedger();
  await appendAndSync([unopenable()]);
  const block = await source.readBlock(2n);
  const examine = (txOut: TxOut) => {
    vi.spyOn(source, "readBlock").mockResolvedValueOnce({ ...block, outputs: [txOut] });
    return new KeyEvidence(payer, new LedgerReader(source, remote), order).verdict({
      ...QUERY,
      probes: true,
    });
  };
  await expect(examine(unrelated)).rejects.toMatchObject({ code: "FogUnavailable" });
  expect(await examine(lockWithoutMac(other))).toMatchObject({ key: "contested", skipped: [] });
});

test("a probe does not reveal the 0.2 locks of other subaddresses", async () => {
  const { remote, source, appendAndSync } = await openLedger();
  await appendAndSync([createOutput(payer.subaddress(5n), 1n)]);
  const query = vi.spyOn(remote, "txOutIndex");
  const evidence = new KeyEvidence(payer, new LedgerReader(source, remote), order);
  await evidence.verdict({ ...QUERY, probes: true, isThorough: true });
  expect(query.mock.calls).toEqual([[keys.lockPublicKey(0), 3n]]);
});

test("a verdict that depends on a spend waits for the check of an old output", async () => {
  const { ledger, source, appendAndSync } = await openLedger();
  await appendAndSync([createOutput(payer.subaddress(5000n), 1n)]);
  await appendAndSync([lockWithoutMac(other)]);
  const state = new WalletState(payer, [], 0n, undefined, undefined, undefined, { scansInBackground: true });
  for await (const block of ledger.blocks(0n, source.outputs.blockCount)) state.apply(block);
  state.dropKeyImageLog();
  const checking = new LedgerSource(ledger, state, payer.viewPrivateKey);
  checking.lookAt(5000n);
  const reader = new LedgerReader(checking, ledger);
  const readVerdicts = async () => [
    (await new KeyEvidence(payer, reader, order).verdict(QUERY)).key,
    await KeyEvidence.readState(payer, reader, "key"),
  ];
  expect(await readVerdicts()).toEqual(["contested", "contested"]);
  expect(await readSyncedKey(payer, reader, "key")).toBe("contested");

  state.spendChecks.startPass(3n);
  for await (const block of ledger.blocks(3n, 4n)) state.searchBlock(block);
  expect(await readVerdicts()).toEqual([undefined, "open"]);
});

test("an unhashed gift is contested if an untracked subaddress may have funded it", async () => {
  const { ledger, source, appendAndSync } = await openLedger();
  await appendAndSync([createOutput(payer.subaddress(5000n), 20n)]);
  await appendAndSync([lock(gift), ...legs(gift)]);
  const verdict = await new KeyEvidence(payer, new LedgerReader(source, ledger), gift).verdict(QUERY);
  expect([verdict.paid, verdict.key]).toEqual([undefined, "contested"]);
});

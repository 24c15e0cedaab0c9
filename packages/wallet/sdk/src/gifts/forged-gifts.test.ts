import { AccountKey, CHANGE_SUBADDRESS, GIFT_CODE_SUBADDRESS } from "@mobilecoin-ts/account";
import { formatMemo, giftCodeShortHash, type Memo, type TxOut, txHash } from "@mobilecoin-ts/transaction";
import { describe, expect, test } from "vitest";
import { WalletState } from "../account/state/wallet-state.ts";
import { INTERNALS } from "../internals-key.ts";
import { isOwnGift } from "../payments/evidence/gift-evidence.ts";
import { newAttempt } from "../payments/journal/attempt.ts";
import { newRecord, transition } from "../payments/journal/state.ts";
import { PaymentKeys } from "../payments/model/lock.ts";
import { legsOf } from "../payments/model/terms.ts";
import { createOutput, payTerms } from "../testing/evidence.ts";
import { transactionOf } from "../testing/forgery.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { FEE, ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../testing/people.ts";

const alice = AccountKey.random();
const bob = AccountKey.random();
const giftAddress = alice.subaddress(GIFT_CODE_SUBADDRESS);
const changeAddress = alice.subaddress(CHANGE_SUBADDRESS);
const recipientHash = new Uint8Array(16);

function createChange(value: bigint, memo: Memo, tokenId = 0n, address = changeAddress): TxOut {
  return createOutput(address, value, { memo: formatMemo(memo), tokenId });
}

function createFundingMemo({ publicKey }: TxOut, fee: bigint): Memo {
  return { kind: "giftCodeFunding", giftCodeHash: giftCodeShortHash(publicKey), fee, note: "" };
}

function createDestinationMemo(totalOutlay: bigint): Memo {
  return { kind: "destination", recipientHash, recipientCount: 1, fee: 1n, totalOutlay };
}

describe("a gift without a hashed key", () => {
  const gift = createOutput(giftAddress, 30n);
  const empty = createOutput(giftAddress, 0n);
  const funding = [gift, createChange(69n, createFundingMemo(gift, 1n))];
  const payment = createChange(150n, createDestinationMemo(50n));
  const untracked = alice.subaddress(5000n);
  const cancellation = createChange(99n, { kind: "giftCodeCancellation", globalIndex: 1n, fee: 1n });
  const merge = [
    createChange(199n, { kind: "defragmentation", fee: 1n, totalOutlay: 200n, defragId: 0n }),
    createChange(0n, { kind: "defragmentation", fee: 0n, totalOutlay: 0n, defragId: 0n }),
  ];
  // A sender memo, whose MAC does not matter here.
  const income = createOutput(alice.defaultSubaddress, 7n, { memo: new Uint8Array(66).fill(1, 0, 1) });
  const inputs = {
    100: createOutput(alice.defaultSubaddress, 100n),
    200: createOutput(alice.defaultSubaddress, 200n),
    token: createOutput(alice.defaultSubaddress, 200n, { tokenId: 1n }),
    gift: createOutput(giftAddress, 100n),
  };
  type Case = [name: string, spent: (keyof typeof inputs)[], outputs: TxOut[]];

  /** Returns the values of the account's own gifts in a block that spends these inputs. */
  async function listOwnGifts(spent: Case[1], outputs: TxOut[]): Promise<bigint[]> {
    const ledger = ledgerOfStrangers();
    const state = new WalletState(alice);
    const scan = async () => {
      for await (const block of ledger.blocks(state.blockCount, 10n)) state.apply(block);
    };
    ledger.append([...Object.values(inputs), createOutput(untracked, 1n)]);
    await scan();
    const keyImages = spent.map((name) => state.findByPublicKey(inputs[name].publicKey)!.keyImage);
    ledger.append(outputs, keyImages);
    await scan();
    const values: bigint[] = [];
    for (const output of state.outputs) if (await isOwnGift(state, output)) values.push(output.amount.value);
    return values;
  }

  test.each<Case>([
    ["nothing else", [100], funding],
    ["a payment", [100, 200], [...funding, payment]],
    [
      "a payment in another token",
      [100, "token"],
      [...funding, createChange(150n, createDestinationMemo(50n), 1n)],
    ],
    [
      "change on an untracked subaddress",
      [100, 200],
      [...funding, createChange(150n, createDestinationMemo(50n), 0n, untracked)],
    ],
    ["a merge", [100, 200], [...funding, ...merge]],
    ["income", [100], [...funding, income, createChange(7n, { kind: "giftCodeSender", fee: 1n, note: "" })]],
    ["another gift's claim", [100, "gift"], funding],
    ["another gift's cancellation", [100, "gift"], [...funding, cancellation]],
    ["a planted output", [100], [...funding, createOutput(giftAddress, 5n)]],
  ])("is the account's own in a block with %s", async (_, spent, outputs) => {
    expect(await listOwnGifts(spent, outputs)).toEqual([30n]);
  });

  test.each<Case>([
    ["has no funding memo", [200], [gift, payment]],
    ["has no spend", [], funding],
    ["is added to a payment", [200], [...funding, payment]],
    ["explains only part of the spend", [200], funding],
    ["has no value", [100], [empty, createChange(99n, createFundingMemo(empty, 1n))]],
    ["has a memo without a fee", [200], [gift, createChange(0n, createFundingMemo(gift, 0n)), payment]],
    ["replaces a payment without memos", [100], [...funding, createOutput(changeAddress, 50n)]],
    ["replaces one with redirected change", [100], [...funding, createOutput(alice.defaultSubaddress, 50n)]],
    ["replaces one with untracked change", [100], [...funding, createOutput(untracked, 0n)]],
    ["replaces one with a malformed memo", [100], [...funding, createChange(50n, createDestinationMemo(0n))]],
    [
      "replaces one with an unknown memo",
      [100],
      [...funding, createOutput(changeAddress, 50n, { memo: new Uint8Array(66).fill(255) })],
    ],
    ["has a memo that refers to income", [100], [income, createChange(92n, createFundingMemo(income, 1n))]],
    ["replaces a swap", [100], [...funding, createOutput(changeAddress, 50n, { tokenId: 1n })]],
    ["replaces a swap with memos", [100], [...funding, createChange(50n, createDestinationMemo(1n), 1n)]],
    ["replaces another gift's claim", ["gift"], funding],
  ])("is unproven if it %s", async (_, spent, outputs) => {
    expect(await listOwnGifts(spent, outputs)).toEqual([]);
  });
});

function createLedger(): MemoryLedger {
  const ledger = ledgerOfStrangers();
  ledger.fund(alice.defaultSubaddress, [5n * MOB]);
  return ledger;
}

test("a planted output has no code", async () => {
  const ledger = createLedger();
  ledger.fund(giftAddress, [MOB]);
  await using wallet = await walletOf(alice, ledger);
  expect(await wallet.gifts.list()).toEqual([]);
  expect(wallet.snapshot.unspent).toHaveLength(2);
  for (const { txOut } of wallet.snapshot.unspent)
    expect(await wallet[INTERNALS].findSyncedGift(txOut.publicKey)).toBeUndefined();
});

test("a hashed gift needs no evidence, and its change has no code", async () => {
  const ledger = createLedger();
  const append = ledger.append.bind(ledger);
  ledger.append = (outputs, keyImages) => append([...outputs, createOutput(changeAddress, 5n)], keyImages);
  await using wallet = await walletOf(alice, ledger);
  const { code } = await wallet.gifts.create(MOB);
  const change = wallet.snapshot.unspent.find(({ memo }) => memo?.kind === "giftCodeFunding")!;
  expect(await wallet[INTERNALS].findSyncedGift(change.txOut.publicKey)).toBeUndefined();
  await using restored = await walletOf(alice, ledger);
  expect((await restored.gifts.list()).map((gift) => gift.code)).toEqual([code]);
});

test.each(["history", "none"] as const)(
  "a gift that is forged next to a payment with the memos %s is contested",
  async (memos) => {
    const terms = { purpose: "fundGift", tokenId: 0n, amount: MOB, recipients: [], detail: "" } as const;
    const keys = new PaymentKeys(alice, { id: "gift-7", terms });
    const gift = createOutput(giftAddress, MOB, { key: keys.legacyLegKey(legsOf(alice, terms, 0n)[0]!, 0) });
    const memo = formatMemo(createFundingMemo(gift, FEE));
    const lock = createOutput(changeAddress, 4n * MOB - FEE, { key: keys.lockKey(0), memo });
    const ledger = createLedger();
    const append = ledger.append.bind(ledger);
    ledger.append = (outputs, keyImages) => append([...outputs, gift, lock], keyImages);
    await using wallet = await walletOf(alice, ledger);
    await (await wallet.pay({ to: bob.defaultSubaddress, amount: MOB }, { memos })).confirmed(QUICKLY);

    await expect(wallet.gifts.create(MOB, { idempotencyKey: "gift-7" })).rejects.toMatchObject({
      code: "IdempotencyKeyContested",
    });
    expect(await wallet.gifts.list()).toEqual([]);
    expect(ledger.proposed).toHaveLength(1);
  },
);

test.each([
  ["its own transaction", { attemptId: "landed" }, "fundGift", true],
  ["a transaction that another one replaced", { attemptId: "other" }, "fundGift", false],
  ["only a lock", { attemptId: undefined }, "fundGift", false],
  ["a transaction that has not landed", undefined, "fundGift", false],
  ["an ordinary payment", { attemptId: "landed" }, "pay", false],
] as const)("the journal's evidence for a gift is %s", async (_, paid, purpose, isProof) => {
  const ledger = createLedger();
  await using wallet = await walletOf(alice, ledger);
  const { id } = await wallet.prepare({ to: bob.defaultSubaddress, amount: MOB });
  const { tx } = await transactionOf(wallet, id);
  const built = {
    tx,
    txHash: txHash(tx),
    fee: FEE,
    tombstoneBlock: 9n,
    outputPublicKey: recipientHash,
    confirmationNumber: recipientHash,
  };
  const attempt = { ...newAttempt(built, [], false), id: "landed" };
  const terms = { ...payTerms, purpose };
  const stored = newRecord({ id, terms }, 0n);
  const verdict = { failures: new Map(), ...(paid && { paid: { ...paid, blockIndex: 2n, outputs: [] } }) };
  const record = transition(
    { ...stored, terms, attempts: [attempt, { ...attempt, id: "other" }] },
    { type: "observed", terms, verdict, canRebuild: false },
  );
  ledger.fund(giftAddress, [MOB]);
  const state = new WalletState(alice);
  for await (const block of ledger.blocks(0n, 10n)) state.apply(block);
  const findByKey = async () => ({ record, attempt });
  expect(await isOwnGift(state, state.outputs.at(-1)!, { findByKey })).toBe(isProof);
});

test("the account cannot send funds to its gift code subaddress", async () => {
  const ledger = createLedger();
  ledger.fund(bob.defaultSubaddress, [5n * MOB]);
  await using giver = await walletOf(bob, ledger);
  await using wallet = await walletOf(alice, ledger);
  const { code } = await giver.gifts.create(MOB);
  const payee = { to: bob.defaultSubaddress, amount: MOB };
  for (const call of [
    () => wallet.gifts.claim(code, { subaddress: GIFT_CODE_SUBADDRESS }),
    () => wallet.pay([payee, { to: giftAddress, amount: MOB }]),
    () => wallet.pay(payee, { changeTo: GIFT_CODE_SUBADDRESS }),
  ]) {
    await expect(call()).rejects.toMatchObject({
      code: "InvalidPayment",
      message: expect.stringContaining("reserved for gifts"),
    });
  }
  expect(ledger.proposed).toHaveLength(1);
  await (await wallet.gifts.claim(code)).confirmed(QUICKLY);
});

/** Builds transactions that have real outputs, keys and memos, but no rings or proofs. */
import { CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { Scalar } from "@mobilecoin-ts/curve";
import {
  type Amount,
  blockVersion,
  createTxOut,
  ENCRYPTED_FOG_HINT_LENGTH,
  reservedSubaddresses,
  type Tx,
  type TxOut,
} from "@mobilecoin-ts/transaction";
import type { Attempt } from "../../../packages/wallet/sdk/src/payments/journal/attempt.ts";
import { legsOf } from "../../../packages/wallet/sdk/src/payments/model/terms.ts";
import { lockLayoutOf } from "../../../packages/wallet/sdk/src/payments/plan/lock-layout.ts";
import { createAttempt, createTx } from "../../../packages/wallet/sdk/src/testing/attempts.ts";
import { ACCOUNT, REQUESTS, type Request, STRANGER } from "./requests.ts";
import type { Build, Transaction } from "./world.ts";

const FEE = 1n;
const BLOCK_VERSION = blockVersion(4);

export const NETWORK = {
  blockVersion: BLOCK_VERSION,
  minimumFees: new Map([[0n, FEE]]),
  blockCount: 0n,
  txOutCount: 0n,
};

/** Each transaction expires this many blocks after the one that was built before it. */
const TOMBSTONE_SPACING = 100n;

export interface TransactionSpec extends Pick<Build, "choice" | "input"> {
  readonly request: Request;
  readonly number: number;
}

export interface BuiltTransaction extends Pick<Transaction, "targets"> {
  readonly attempt: Attempt;
  readonly tx: Tx;
}

/** Returns the key image of one of the account's coins. The account has as many coins as it needs. */
export function createKeyImage(input: number): Uint8Array {
  return new Uint8Array(32).fill(input);
}

/** Builds a transaction with the locks, keys and memos that `lockLayoutOf` selects. */
export function buildTransaction({ request, number, choice, input }: TransactionSpec): BuiltTransaction {
  const intent = REQUESTS[request];
  const random = (length: number) => new Uint8Array(length).fill(number + 1);
  const tombstoneBlock = BigInt(number + 1) * TOMBSTONE_SPACING;
  const change = { value: 1000n, tokenId: 0n };
  const legs = legsOf(ACCOUNT, intent.terms, FEE);
  const plan = { intent, fee: FEE, inputs: [], change: change.value, network: NETWORK, tombstoneBlock };
  const layout = lockLayoutOf({ account: ACCOUNT, signer: undefined, random }, plan, legs, choice, 14);
  const { memoBuilder } = layout;
  memoBuilder.setFee({ value: FEE, tokenId: 0n });

  const common = { blockVersion: BLOCK_VERSION, eFogHint: random(ENCRYPTED_FOG_HINT_LENGTH), random };
  const { amount, recipient } = legs[0]!;
  const payee = createTxOut({
    ...common,
    amount,
    recipient,
    txPrivateKey: layout.legKeys[0]!,
    memo: (context) => memoBuilder.memoForOutput(amount, recipient, context),
  }).txOut;
  const createOwn = (amount: Amount, txPrivateKey: Scalar) =>
    createTxOut({
      ...common,
      amount,
      recipient: ACCOUNT.subaddress(CHANGE_SUBADDRESS),
      txPrivateKey,
      memo: (context) => memoBuilder.memoForChange(amount, reservedSubaddresses(ACCOUNT), context),
    }).txOut;
  const zero = { value: 0n, tokenId: 0n };
  const outputs = [payee, createOwn(change, layout.isChange ? layout.privateKey : Scalar.random(random))];
  if (!layout.isChange) outputs.push(createOwn(zero, layout.privateKey));
  if (choice.series !== undefined) outputs.push(createOwn(zero, choice.series.privateKey));

  const tx = createTx(outputs, [createKeyImage(input)], tombstoneBlock);
  const targets = {
    lock: layout.publicKey,
    "payee's output": payee.publicKey,
    ...(choice.series && { "series lock": choice.series.publicKey }),
  };
  return { tx, targets, attempt: createAttempt(String(number), tx) };
}

const FOREIGN_OUTPUT = createTxOut({
  blockVersion: BLOCK_VERSION,
  amount: { value: 0n, tokenId: 0n },
  recipient: STRANGER,
  eFogHint: new Uint8Array(ENCRYPTED_FOG_HINT_LENGTH),
  random: (length) => new Uint8Array(length).fill(255),
}).txOut;

/** Returns an output that has this public key, and that the account's view key does not open. */
export function createSquatter(publicKey: Uint8Array): TxOut {
  return { ...FOREIGN_OUTPUT, publicKey };
}

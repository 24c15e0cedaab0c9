/**
 * Resolves the transactions and receipts that clients supply to the payments in the wallets' journals. The table of logs
 * only narrows the search to an account, and the journal decides whether a payment matches.
 */
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import type { FoundPayment, OpenWallet, Payment } from "@mobilecoin-ts/sdk";
import { type Tx, txHash, txOutHash } from "@mobilecoin-ts/transaction";
import type { SentOutputs, TransactionLog } from "../../model/engine.ts";
import { type LogRecord, paysSame } from "../../model/records/log-record.ts";
import type { Read } from "../../storage/database/program.ts";
import { txOutsOf } from "../indexing/payment-view.ts";
import type { AccountWallet } from "../wallet/account-wallet.ts";
import type { Queries } from "./queries.ts";

/** Returns the payment and attempt that a transaction belongs to, or undefined if the journal does not have it. */
export async function findAttempt(wallet: OpenWallet, tx: Tx): Promise<FoundPayment | undefined> {
  const found = await wallet.findPayment({ tx });
  if (found !== undefined || tx.feeMapDigest.length > 0) return found;
  // The proposals of v1 and of the JSON gateway have no field for the fee map digest, which the hash covers.
  const hash = txHash(tx);
  for (const { publicKey } of tx.prefix.outputs) {
    const { payment } = (await wallet.findPayment({ outputPublicKey: publicKey })) ?? {};
    if (payment === undefined) continue;
    for (const attempt of payment.attempts.filter(({ fee }) => fee.value === tx.prefix.fee)) {
      const built = await wallet.transaction(payment.id, { attempt: attempt.id, isPrivate: true });
      if (built && "tx" in built && equalBytes(txHash({ ...built.tx, feeMapDigest: tx.feeMapDigest }), hash))
        return { payment, attempt };
    }
  }
  return undefined;
}

/** Implements the methods of `WalletReads` that consult the journals. */
export class PaymentFinder {
  readonly #queries: Queries;
  readonly #read: <T>(start: () => Read<T>) => Promise<T>;

  constructor(queries: Queries, read: <T>(start: () => Read<T>) => Promise<T>) {
    this.#queries = queries;
    this.#read = read;
  }

  async findLogOfTransaction(tx: Tx): Promise<TransactionLog | undefined> {
    const publicKeys = tx.prefix.outputs.map(({ publicKey }) => publicKey);
    for (const { log, opened, payment } of await this.#listCandidates(publicKeys, txHash(tx))) {
      // A migrated log that was already final has no payment. Any other log without one was never adopted.
      const isMigrated = payment === undefined && log.status !== "signed";
      const isMatch = isMigrated
        ? log.outputs.every(({ txOut }) => tx.prefix.outputs.some((other) => paysSame(txOut, other)))
        : (await findAttempt(opened.wallet, tx))?.payment.id === log.idempotencyKey;
      if (isMatch) return this.#queries.describeLog(log);
    }
    return undefined;
  }

  async findLogOfReceipt(receipt: SentOutputs): Promise<TransactionLog | undefined> {
    let failed: TransactionLog | undefined;
    for (const { log, opened, payment } of await this.#listCandidates(receipt.publicKeys)) {
      const { wallet } = opened;
      if (payment === undefined || !(await hasReceipt(wallet, payment, receipt))) continue;
      const own = this.#queries.describeLog(log);
      if (await isPaid(opened, payment)) return { ...own, status: "succeeded" };
      if (own.status !== "failed") return own;
      // Another payment may create the same outputs, but only the wallet can verify that they have the same amounts.
      const shown = await this.#read(() => this.#queries.transactionLog(log.id));
      if (shown.status === "failed") failed = own;
      else if (shown.status !== "succeeded") return shown;
      else if ((await wallet.reconcile(payment.id)).status.state === "paid") return shown;
      else failed = own;
    }
    return failed;
  }

  /** Lists the payments that have or had one of these outputs, the one that has progressed furthest first. */
  async #listCandidates(publicKeys: readonly Uint8Array[], ...otherNames: readonly Uint8Array[]) {
    const names = [...publicKeys, ...otherNames].map((name) => bytesToHex(name));
    const candidates: { log: LogRecord; opened: AccountWallet; payment: Payment | undefined }[] = [];
    for (const log of await this.#read(() => this.#queries.logs.findAll(names))) {
      const { opened } = this.#queries.account(log.accountId);
      candidates.push({ log, opened, payment: await opened.wallet.payment(log.idempotencyKey) });
    }
    return candidates;
  }
}

/** Returns whether a payment is paid, which clients expect as soon as the account has scanned its block. */
async function isPaid({ wallet, txos }: AccountWallet, { id, status, keyImages }: Payment): Promise<boolean> {
  if (status.state === "paid") return true;
  const hasSpentInput = keyImages.some((keyImage) => txos.find(keyImage) === undefined);
  if (status.state === "void" || !hasSpentInput) return false;
  // After a failure, the payment stays open, so its status is still correct.
  await wallet.catchUp({ acceptsLag: true }).catch(() => {});
  return (await wallet.payment(id))?.status.state === "paid";
}

/** Returns whether one of a payment's attempts has everything that a receipt names. */
async function hasReceipt(
  wallet: OpenWallet,
  { id, attempts }: Payment,
  { publicKeys, keyImages = [], txOutHash: hash }: SentOutputs,
): Promise<boolean> {
  for (const attempt of attempts) {
    const created = attempt.outputs.map(({ publicKey }) => publicKey);
    if (!publicKeys.every((key) => includes(created, key))) continue;
    if (!keyImages.every((key) => includes(attempt.keyImages, key))) continue;
    if (hash === undefined) return true;
    const built = await wallet.transaction(id, { attempt: attempt.id, isPrivate: true });
    const named = built && txOutsOf(built).filter(({ publicKey }) => includes(publicKeys, publicKey));
    if (named?.some((txOut) => equalBytes(txOutHash(txOut), hash))) return true;
  }
  return false;
}

function includes(keys: readonly Uint8Array[], key: Uint8Array): boolean {
  return keys.some((other) => equalBytes(other, key));
}

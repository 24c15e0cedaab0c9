import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { retry } from "@mobilecoin-ts/runtime";
import { SdkError } from "@mobilecoin-ts/sdk";
import { keyImagesOf, type Tx, txHash } from "@mobilecoin-ts/transaction";
import type { FinishedTransaction, TransactionLog, WalletEngine } from "../engine.ts";
import { WalletServiceError } from "../error.ts";
import { isKeyOfTransaction, keyOfTransaction } from "./payment-ids.ts";

export interface Submission extends Pick<FinishedTransaction, "tx" | "payees"> {
  /**
   * The id of the paying account. Defaults to the account that built the transaction or owns the transaction's inputs.
   */
  readonly accountId?: string | undefined;
  /** The expected idempotency key. If set, the transaction must have been built with this key. */
  readonly idempotencyKey?: string | undefined;
  readonly comment?: string | undefined;
}

/** The delays before a relayed transaction is proposed again, in milliseconds (docs/protocol, 03 section 2.16.8). */
const RELAY_DELAYS_MS = [50, 500, 500, 750, 1000];

/** The rejection codes for a transaction that is already in the ledger. */
const ALREADY_LANDED: ReadonlySet<string> = new Set([
  "ContainsSpentKeyImage",
  "ContainsExistingOutputPublicKey",
]);

/**
 * Submits a caller-supplied signed transaction, regardless of where it was built, and returns its log. If the
 * transaction does not belong to any of the accounts, it is relayed to a node without being tracked, and the result is
 * undefined.
 *
 * @throws WalletServiceError `InvalidArgument`, and any error from `ServiceAccount.submit`.
 */
export async function submitTransaction(
  engine: WalletEngine,
  submission: Submission,
): Promise<TransactionLog | undefined> {
  const { tx, payees, idempotencyKey, comment } = submission;
  const known = await findLog(engine, tx);
  if (idempotencyKey !== undefined && idempotencyKey !== known?.idempotencyKey) {
    throw new WalletServiceError(
      "InvalidArgument",
      "the transaction was not built with this idempotency_key",
    );
  }
  const payer = known?.accountId ?? (await ownerOfInputs(engine, tx));
  const accountId = submission.accountId ?? payer;
  if (accountId === undefined) return relay(engine, tx);
  const account = engine.account(accountId);
  // A view-only account cannot recognize its own inputs until their key images have been imported.
  if (payer === undefined ? account.kind === "full" && !isBehind(engine, accountId) : payer !== accountId) {
    throw new WalletServiceError("InvalidArgument", "the transaction does not spend funds of account_id");
  }
  const log = known ?? (await account.register({ tx, payees, origin: "caller" }));
  if (log.status === "built") await account.acceptSigned(log.id, tx);
  return account.submit(log.id, comment === undefined ? { tx } : { tx, comment });
}

/**
 * Finds a transaction's log using only the transaction's contents, because the details that a caller supplies cannot be
 * trusted.
 */
async function findLog({ reads }: WalletEngine, tx: Tx): Promise<TransactionLog | undefined> {
  const twin = await reads.findTransactionLog(bytesToHex(txHash(tx)));
  if (twin !== undefined) return reads.findPaymentLog(twin.accountId, keyOfTransaction(tx));
  // If the transaction was not registered, its log id is the public key of one of its outputs.
  for (const { publicKey } of tx.prefix.outputs) {
    const log = await reads.findTransactionLog(bytesToHex(publicKey));
    if (log === undefined) continue;
    if (!isKeyOfTransaction(log.idempotencyKey) || log.idempotencyKey === keyOfTransaction(tx)) return log;
  }
  return undefined;
}

async function ownerOfInputs(engine: WalletEngine, { prefix, signature }: Tx): Promise<string | undefined> {
  const keyImages = keyImagesOf(signature);
  for (const { publicKey } of prefix.inputs.flatMap(({ ring }) => ring)) {
    const { keyImage, accountId } = (await engine.reads.findTxo({ publicKey })) ?? {};
    if (keyImage !== undefined && keyImages.some((spent) => equalBytes(spent, keyImage))) return accountId;
  }
  return undefined;
}

function isBehind(engine: WalletEngine, accountId: string): boolean {
  return engine.account(accountId).nextBlockIndex < engine.heights.network;
}

async function relay({ network }: WalletEngine, tx: Tx): Promise<undefined> {
  let mayHaveLanded = false;
  const outcome = await retry(
    (attempt) =>
      network.propose(tx, { attempt: attempt - 1 }).catch((error: unknown) => {
        mayHaveLanded ||= !(error instanceof SdkError && error.data.taken === "no");
        throw error;
      }),
    { delays: () => RELAY_DELAYS_MS, maxAttempts: RELAY_DELAYS_MS.length + 1 },
    { isRetryable: (error) => !(error instanceof WalletServiceError) },
  );
  if (outcome.accepted || (mayHaveLanded && ALREADY_LANDED.has(outcome.result))) return undefined;
  throw new SdkError("Rejected", `the node rejected the transaction: ${outcome.message}`, {
    data: { result: outcome.result },
  });
}

import { equalBytes } from "@mobilecoin-ts/crypto";
import { retry } from "@mobilecoin-ts/runtime";
import { SdkError } from "@mobilecoin-ts/sdk";
import { keyImagesOf, type Tx } from "@mobilecoin-ts/transaction";
import type { FinishedTransaction, TransactionLog, WalletEngine } from "../../model/engine.ts";
import { WalletServiceError } from "../../model/error.ts";
import { toUnknownOutcome } from "./error-outcome.ts";
import { requireNotFailedInBackup } from "./failed-in-backup.ts";

export interface Submission extends Pick<FinishedTransaction, "tx" | "payees"> {
  /**
   * The id of the paying account. Defaults to the account that built the transaction or owns the transaction's inputs.
   */
  readonly accountId?: string | undefined;
  /** The expected idempotency key. If set, the transaction must have been built with this key. */
  readonly idempotencyKey?: string | undefined;
  readonly comment?: string | undefined;
  /** Whether the client receives the log. If it does not, a payment that had failed in a restored backup is an error. */
  readonly isLogShown?: boolean;
  readonly signal?: AbortSignal | undefined;
}

/** The delays before a relayed transaction is proposed again, in milliseconds (docs/protocol, 03 section 2.16.8). */
const RELAY_DELAYS_MS = [50, 500, 500, 750, 1000];

/** The rejection codes for a transaction that is already in the ledger. */
const ALREADY_LANDED: ReadonlySet<string> = new Set([
  "ContainsSpentKeyImage",
  "ContainsExistingOutputPublicKey",
]);

/**
 * Submits a caller-supplied signed transaction, regardless of where it was built, and returns its log. It never sends
 * another transaction instead. If the transaction does not belong to any of the accounts, it is relayed to a node without
 * being tracked, and the result is undefined.
 *
 * @throws WalletServiceError `InvalidArgument`, SdkError `OutcomeUnknown`, and any error from `ServiceAccount.submit`.
 */
export async function submitTransaction(
  engine: WalletEngine,
  submission: Submission,
): Promise<TransactionLog | undefined> {
  const { tx, payees, idempotencyKey, comment, signal } = submission;
  using hold = engine.holdPayment({ publicKeys: tx.prefix.outputs.map(({ publicKey }) => publicKey) });
  const known = await engine.reads.findLogOfTransaction(tx);
  const payer = known?.accountId ?? (await ownerOfInputs(engine, tx));
  const accountId = submission.accountId ?? payer;
  if (idempotencyKey !== undefined && idempotencyKey !== known?.idempotencyKey) {
    // After a restore, the journal may lack the key's payment, or this build of it.
    const keyed =
      accountId === undefined ? undefined : await engine.reads.findPaymentLog(accountId, idempotencyKey);
    const hasKey = keyed
      ? createsOutputs(tx, keyed)
      : accountId !== undefined && engine.hasIdempotencyKey(tx, accountId, idempotencyKey);
    if (!hasKey)
      throw new WalletServiceError(
        "InvalidArgument",
        "the transaction was not built with this idempotency_key",
      );
  }
  if (accountId === undefined) return relay(engine, tx, signal);
  const account = engine.account(accountId);
  // A view-only account cannot recognize its own inputs until their key images have been imported.
  if (payer === undefined ? account.kind === "full" && !isBehind(engine, accountId) : payer !== accountId) {
    throw new WalletServiceError("InvalidArgument", "the transaction does not spend funds of account_id");
  }
  const log = known ?? (await account.register({ tx, payees, origin: "caller" }));
  // The transaction has a log now, and `submit` must see whether that log has failed.
  hold[Symbol.dispose]();
  const options = { ...(comment !== undefined && { comment }), ...(signal && { signal }) };
  const submitted = await account.submit(log.id, { tx, ...options });
  if (!submission.isLogShown) requireNotFailedInBackup(submitted);
  return submitted;
}

function createsOutputs({ prefix }: Tx, { outputs }: TransactionLog): boolean {
  return outputs.every(({ publicKey }) =>
    prefix.outputs.some((txOut) => equalBytes(txOut.publicKey, publicKey)),
  );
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

/** Proposes a transaction without tracking it. @throws SdkError `OutcomeUnknown` if a node may have received it. */
export async function relay(
  { network }: WalletEngine,
  tx: Tx,
  signal: AbortSignal | undefined,
): Promise<undefined> {
  let mayHaveLanded = false;
  const outcome = await retry(
    (attempt) =>
      network.propose(tx, { attempt: attempt - 1, signal }).catch((error: unknown) => {
        const isUnsent =
          error instanceof SdkError
            ? error.data.taken === "no"
            : error instanceof WalletServiceError && error !== signal?.reason;
        mayHaveLanded ||= !isUnsent;
        throw error;
      }),
    { delays: () => RELAY_DELAYS_MS, maxAttempts: RELAY_DELAYS_MS.length + 1 },
    { isRetryable: (error) => !(error instanceof WalletServiceError), ...(signal && { signal }) },
  ).catch((error: unknown) => {
    throw mayHaveLanded ? toUnknownOutcome(error) : error;
  });
  if (outcome.accepted || (mayHaveLanded && ALREADY_LANDED.has(outcome.result))) return undefined;
  const { result, message } = outcome;
  // A node that reports a rejection may still have forwarded the transaction.
  throw toUnknownOutcome(
    new SdkError("Rejected", `the node rejected the transaction: ${message}`, { data: { result } }),
  );
}

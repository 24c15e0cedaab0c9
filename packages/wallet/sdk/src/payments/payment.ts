import { copyWithToString } from "@mobilecoin-ts/account/internal/address-text";
import type { Amount, BlockIndex } from "@mobilecoin-ts/transaction";
import { checkOptions } from "../check-options.ts";
import { SdkError } from "../error.ts";
import { preventProxy } from "../prevent-proxy.ts";
import type { AccountKeys } from "../signing/account-keys.ts";
import { toJson } from "../to-json.ts";
import { runSpendingCall } from "./calls/spending-call.ts";
import type { AttemptSummary } from "./journal/attempt.ts";
import { findAttemptState } from "./journal/payment-keys-index.ts";
import { outputsOf, type PaymentSummary, requireSameTerms } from "./journal/state.ts";
import type { PaymentOutcome } from "./model/outcome.ts";
import type { PaymentOutput } from "./model/outputs.ts";
import type { WaitOptions } from "./model/prepared-payment.ts";
import type { PaymentTerms, RepeatOptions } from "./model/terms.ts";
import type { Pipeline } from "./pipeline.ts";
import { type PaidOutput, type PaymentReceipt, paidOutputsOf, receiptsOf } from "./receipts.ts";
import { signingRequestOf } from "./signer-files.ts";
import { describeProgress, type PaymentStatus } from "./status.ts";
import { blockIndexOf } from "./submit/result.ts";

/** One of the transactions that were built for a payment. The ledger accepts at most one of them. */
export interface PaymentAttempt {
  /** The transaction hash in hex, or the hash of the transaction's prefix while it is unsigned. */
  readonly id: string;
  /**
   * The state of this transaction. Use `Payment.outcome`, and never this field, to decide whether to pay again.
   *
   * - `open`: it may still be included in a block.
   * - `paid`: it is the transaction that made the payment.
   * - `superseded`: another transaction made the payment.
   * - `failed`: it can never be included in a block, for the reason in `failure`. Another attempt may still succeed.
   * - `discarded`: it was deleted before it left the wallet.
   */
  readonly state: "open" | "paid" | "superseded" | "failed" | "discarded";
  /** The reason for the state `failed`, if it is known. */
  readonly failure: "expired" | "inputSpent" | "outputTaken" | undefined;
  /** The transaction hash in hex, or undefined if the transaction is unsigned. */
  readonly txHash: string | undefined;
  /** This transaction's fee, which is paid only if it is included in a block. */
  readonly fee: Amount;
  /** The index of the block at which the transaction expires. Only earlier blocks can contain it. */
  readonly tombstoneBlock: BlockIndex;
  /** The key images that the transaction spends, 32 bytes each. Empty if it is unsigned. */
  readonly keyImages: readonly Uint8Array[];
  /** The outputs that the transaction creates, with their roles. */
  readonly outputs: readonly PaymentOutput[];
}

/** The wallet internals that `Payment` methods need. */
export interface PaymentOwner {
  readonly account: AccountKeys;
  readonly pipeline: Pipeline;
}

/**
 * A payment in the wallet's journal. Its fields are a snapshot of the payment's state, and `confirmed` updates them.
 */
export class Payment implements PaymentTerms {
  /** The idempotency key, which `wallet.payment` accepts. It is generated if the call specified none. */
  readonly id: string;
  /** The kind of call that created the payment, such as `pay`, `merge` or `fundGift`. */
  readonly purpose: PaymentTerms["purpose"];
  /** The token of `amount`. MOB is 0, and eUSD is 1. */
  readonly tokenId: bigint;
  /**
   * The amount paid in smallest units, excluding the fee. If `purpose` is `merge`, `claimGift`, `cancelGift` or
   * `cancelSwap`, it is the value of the spent outputs, including the fee. It is 0 for an adopted transaction.
   */
  readonly amount: bigint;
  /** The payees' addresses, which can include the account's own. The list is empty unless `purpose` is `pay`. */
  readonly recipients: PaymentTerms["recipients"];
  /**
   * Additional terms that depend on the purpose: a batch's space-separated amounts, a gift's note, or the value and
   * token that a swap receives.
   */
  readonly detail: string;
  /** The subaddress that receives the change or a claimed gift, or undefined for the account's change subaddress. */
  readonly changeSubaddress: bigint | undefined;
  /** The time at which this store first recorded the payment, by the device's clock. */
  readonly createdAt: Date;
  /** The id of the payment that this one cancels, if `OpenWallet.cancel` created it. Its amount is then 0. */
  readonly cancels: string | undefined;
  /** Whether the payment was made, may still be made, or is safe to give up. */
  declare readonly outcome: PaymentOutcome;
  /** The payment's progress, for display. Use `outcome` to decide whether to pay again. */
  declare readonly status: PaymentStatus;
  /** Whether the ledger contains a cancellation of this payment. If so, it is `void`, and its key can never pay. */
  declare readonly isCancelled: boolean;
  /**
   * Whether `cancel` has stopped this payment, so that the wallet no longer sends it. It can still land while its outcome
   * is `unknown`. The field is false again once the payment is paid, or a new request has reopened it.
   */
  declare readonly isCancelRequested: boolean;
  /**
   * The fee in smallest units, or undefined if another device built the transaction. It is in the token of `amount`, except
   * that an accepted swap pays it in the token that it receives.
   */
  declare readonly fee: bigint | undefined;
  /** The fee that another device's transaction paid, in smallest units, if its memo records it. */
  declare readonly externalFee: bigint | undefined;
  /**
   * The confirmed transaction's hash in hex. If no transaction has been confirmed, this is the newest transaction's
   * hash.
   */
  declare readonly txHash: string | undefined;
  /** The index of the block at which the transaction expires. Only earlier blocks can contain it. */
  declare readonly tombstoneBlock: BlockIndex | undefined;
  /** The key images that the transaction spends, 32 bytes each. Empty if it is unsigned or another device built it. */
  declare readonly keyImages: readonly Uint8Array[];
  /**
   * The transaction's outputs and their roles. If another device built the transaction, the change and lock outputs are
   * omitted.
   */
  declare readonly transactionOutputs: readonly PaymentOutput[];
  /** The transactions that this store built or adopted for the payment, oldest first, with up to 64 replaced ones. */
  declare readonly attempts: readonly PaymentAttempt[];
  readonly #owner: PaymentOwner;

  constructor(record: PaymentSummary, owner: PaymentOwner) {
    preventProxy(this, "Payment");
    const { id, terms, createdAt } = record;
    this.id = id;
    this.purpose = terms.purpose;
    this.tokenId = terms.tokenId;
    this.amount = terms.amount;
    this.recipients = terms.recipients.map(copyWithToString);
    this.detail = terms.detail;
    this.changeSubaddress = terms.changeSubaddress;
    this.createdAt = new Date(Number(createdAt));
    this.cancels = record.cancels;
    this.#owner = owner;
    Object.assign(this, progressOf(record));
  }

  /**
   * Returns a receipt for each recipient, in the order of `recipients`.
   *
   * A recipient can use the receipt to identify the payment. Its `text` is its `bytes` in base64, for use in messages.
   *
   * @returns The receipts. A receipt does not show that the payment is in the ledger until the recipient has verified
   * it.
   * @throws Any error from the store.
   * @example
   * ```ts
   * import type { Payment } from "@mobilecoin-ts/client";
   *
   * declare const payment: Payment;
   *
   * // The recipient checks this text with `wallet.verifyReceipt`.
   * const [receipt] = await payment.receipts();
   * console.log(receipt?.text);
   * ```
   */
  async receipts(): Promise<
    readonly (PaymentReceipt & {
      /** The receipt's `bytes` in base64, for use in messages. */
      readonly text: string;
    })[]
  > {
    return receiptsOf(await this.#owner.pipeline.journal.read(this.id), this);
  }

  /**
   * Returns the output of each recipient, in the order of `recipients`.
   *
   * @returns Each output's amount, public key, confirmation number and shared secret.
   * @throws Any error from the store.
   * @example
   * ```ts
   * import { formatAmount, type Payment } from "@mobilecoin-ts/client";
   *
   * declare const payment: Payment;
   *
   * for (const output of await payment.outputs()) console.log(formatAmount(output), output.publicKey);
   * ```
   */
  async outputs(): Promise<readonly PaidOutput[]> {
    return paidOutputsOf(await this.#owner.pipeline.journal.read(this.id), this);
  }

  /**
   * Returns the JSON file that `mobilecoin signer sign-tx` or full-service's signer needs to sign an unsigned payment.
   *
   * Pass the signer's response to `OpenWallet.acceptSigned`.
   *
   * @returns The contents of the file.
   * @throws `InvalidPayment` if the payment does not need a signature.
   * @example
   * ```ts
   * import type { Payment } from "@mobilecoin-ts/client";
   *
   * declare const payment: Payment;
   *
   * if (payment.status.state === "unsigned") console.log(await payment.signingRequest());
   * ```
   */
  async signingRequest(): Promise<string> {
    const { account, pipeline } = this.#owner;
    const { state, attempts } = await pipeline.journal.apply(this.id, { type: "exported" });
    const built = attempts.at(-1)?.built;
    if (state.kind === "unsigned" && built !== undefined && "unsigned" in built)
      return signingRequestOf(account, built);
    throw new SdkError("InvalidPayment", "this payment does not need a signature; check its status", {
      data: { reason: "wrongState" },
    });
  }

  /**
   * Waits until the payment is in the ledger, and updates this object.
   *
   * @param options A signal that stops the wait, and the polling settings.
   * @returns The index of the block that contains the payment.
   * @throws `TombstonePassed` if the payment expired. It can be retried.
   * @throws `SpentByAnotherPayment` if another payment spent its inputs. It can be retried.
   * @throws `Rejected` if a node rejected the payment. Retry only with the same idempotency key.
   * @throws `UnknownPayment` if the payment was discarded or interrupted. It is not retryable if the payment was
   * discarded while it was waiting for change.
   * @throws `IdempotencyKeyReused` if the payment was cancelled, or its key has paid other payees or amounts.
   * @throws `IdempotencyKeyContested` if the ledger does not show what the key has paid.
   * @throws `StoredState` if a devnet is reverted.
   * @throws `OutcomeUnknown` if the wallet is closed first, or, with the cause `AttestationRefused`, if no consensus node
   * or no server of a Fog service runs a trusted enclave. The payment can still land. After `AttestationRefused`, follow
   * that error's remedy, reopen the wallet and wait again.
   * @throws The signal's reason if `signal` aborts. The payment can still land.
   * @example
   * ```ts
   * import type { Payment } from "@mobilecoin-ts/client";
   *
   * declare const payment: Payment;
   *
   * // A timeout stops the wait, but not the payment.
   * const blockIndex = await payment.confirmed({ signal: AbortSignal.timeout(60_000) });
   * console.log(`Confirmed in block ${blockIndex}`);
   * ```
   */
  async confirmed(options: WaitOptions = {}): Promise<BlockIndex> {
    const { pipeline } = this.#owner;
    const wait = async () => {
      const waiting = checkOptions<WaitOptions & RepeatOptions>("confirmed", options, {
        signal: "signal",
        pollInterval: "number",
        resubmitInterval: "number",
        onRetry: "function",
        discardsAtStart: "internal",
      });
      return confirmPayment(pipeline, this, waiting);
    };
    return runSpendingCall(pipeline, { id: this.id, signal: options?.signal }, () =>
      pipeline.repeats.run(this.id, {}, wait),
    );
  }

  /**
   * Returns the fields in the format of `toJson`: integers as decimal strings, bytes as hex, and addresses as printable codes.
   *
   * @returns The object that `JSON.stringify` serializes.
   * @example
   * ```ts
   * import type { Payment } from "@mobilecoin-ts/client";
   *
   * declare const payment: Payment;
   *
   * console.log(JSON.stringify(payment, null, 2));
   * ```
   */
  toJSON(): unknown {
    return toJson({ ...this });
  }
}

/** Works like `Payment.confirmed`, as a step of a longer call, whose caller does not have the payment yet. */
export async function confirmPayment(
  pipeline: Pipeline,
  payment: Payment,
  options: WaitOptions,
): Promise<BlockIndex> {
  const record = await pipeline.waitForEnd(payment.id, options);
  requireSameTerms(record, payment);
  Object.assign(payment, progressOf(record));
  return blockIndexOf(record);
}

function progressOf(record: PaymentSummary) {
  const newest = record.attempts.at(-1);
  return {
    ...describeProgress(record),
    isCancelRequested: record.cancelRequest !== undefined,
    fee: newest?.fee,
    externalFee: record.state.kind === "paid" ? record.state.fee : undefined,
    txHash: newest?.isSigned ? newest.id : undefined,
    tombstoneBlock: newest?.tombstoneBlock,
    keyImages: [...(newest?.keyImages ?? [])],
    transactionOutputs: outputsOf(record).map(omitSecret),
    attempts: record.allAttempts.map((attempt) => describeAttempt(record, attempt)),
  };
}

function describeAttempt(record: PaymentSummary, attempt: AttemptSummary): PaymentAttempt {
  const { id, failure, tombstoneBlock } = attempt;
  return {
    id,
    state: findAttemptState(record, attempt),
    failure,
    txHash: attempt.isSigned ? id : undefined,
    fee: { value: attempt.fee, tokenId: attempt.feeTokenId },
    tombstoneBlock,
    keyImages: [...attempt.keyImages],
    outputs: attempt.outputs.map(omitSecret),
  };
}

function omitSecret({ role, publicKey, amount, recipient }: PaymentOutput): PaymentOutput {
  return { role, publicKey, amount, recipient: recipient && copyWithToString(recipient) };
}

export interface PaymentPageOptions {
  /** The `cursor` of the previous page. Defaults to the start of the journal. */
  readonly after?: number;
  /** The maximum number of payments to return. Defaults to 100. */
  readonly limit?: number;
}

export interface PaymentPage {
  /** The payments on this page. The list is empty at the end of the journal. */
  readonly payments: readonly Payment[];
  /** The position after this page. Pass it as `after` to read the next page. */
  readonly cursor: number;
}

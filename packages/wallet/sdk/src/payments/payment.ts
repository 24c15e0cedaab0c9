import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import type { Outbox } from "./outbox.ts";
import type { PaymentRecord, PaymentTerms, VoidReason } from "./payment-record.ts";
import type { WaitOptions } from "./prepared-payment.ts";
import type { PaidOutput, PaymentReceipt } from "./receipts.ts";

/** What became of a payment. `paid` and `void` are final. */
export type PaymentStatus =
  /** Stored; nothing of it has left. */
  | { readonly state: "prepared" }
  /** Stored, and its signature is awaited: see `signingRequest`. */
  | { readonly state: "unsigned" }
  /** It may be in the ledger soon, or is there and the wallet has yet to see it. */
  | { readonly state: "underWay" }
  /** A node would not take it. It can be paid again under the same idempotency key at once. */
  | { readonly state: "refused"; readonly result: string }
  | { readonly state: "paid"; readonly blockIndex: BlockIndex }
  /** It never can be made, and may be paid again. */
  | { readonly state: "void"; readonly reason: VoidReason };

/** A payment that the wallet keeps until it has ended. */
export class Payment implements PaymentTerms {
  /** The idempotency key. */
  readonly id: string;
  readonly purpose: PaymentTerms["purpose"];
  readonly tokenId: bigint;
  readonly amount: bigint;
  readonly recipients: PaymentTerms["recipients"];
  readonly detail: string;
  readonly changeSubaddress: bigint | undefined;
  /** As of the moment in which this was given. */
  readonly status: PaymentStatus;
  /** Undefined where another device built the transaction. */
  readonly fee: bigint | undefined;
  /** Of the transaction built last, in hex. */
  readonly txHash: string | undefined;
  /** From this block on a transaction that is not in the ledger can never get there. */
  readonly tombstoneBlock: BlockIndex | undefined;
  readonly createdAt: Date;
  readonly #outbox: Outbox;

  constructor(record: PaymentRecord, outbox: Outbox) {
    const { id, terms, createdAt } = record;
    const signed = record.attempts.at(-1);
    const attempt = record.unsigned ?? signed;
    this.id = id;
    this.purpose = terms.purpose;
    this.tokenId = terms.tokenId;
    this.amount = terms.amount;
    this.recipients = terms.recipients;
    this.detail = terms.detail;
    this.changeSubaddress = terms.changeSubaddress;
    this.status = statusOf(record);
    this.fee = attempt?.fee;
    this.txHash = signed && bytesToHex(signed.txHash);
    this.tombstoneBlock = attempt?.tombstoneBlock;
    this.createdAt = new Date(Number(createdAt));
    this.#outbox = outbox;
  }

  /** What to hand each recipient, in their order, so that they know the payment when it comes. Nothing where nobody else is paid. */
  receipts(): Promise<readonly PaymentReceipt[]> {
    return this.#outbox.receipts(this.id);
  }

  /** What it makes for its recipients, in their order. Nothing where nobody else is paid. */
  outputs(): Promise<readonly PaidOutput[]> {
    return this.#outbox.paidOutputs(this.id);
  }

  /**
   * The file that an offline signer takes to sign the payment, as JSON, for as long as it is unsigned: `mobilecoin signer sign-tx` and
   * full-service's signer read it. Its answer is for `OpenWallet.acceptSigned`.
   *
   * @throws SdkError `InvalidPayment` where there is nothing to be signed
   */
  signingRequest(): Promise<string> {
    return this.#outbox.signingRequest(this.id);
  }

  /**
   * Waits until the ledger holds the payment; gives the index of its block.
   *
   * @throws SdkError `TombstonePassed`, `SpentByAnotherPayment`: it can never be made, and may be paid again. `OutcomeUnknown` when
   * the wallet is closed before. The signal's reason when that is aborted.
   */
  confirmed(options: WaitOptions = {}): Promise<BlockIndex> {
    return this.#outbox.ended(this.id, options);
  }
}

function statusOf({ end, isSent, refusal, unsigned }: PaymentRecord): PaymentStatus {
  if (end?.kind === "paid") return { state: "paid", blockIndex: end.blockIndex };
  if (end?.kind === "void") return { state: "void", reason: end.reason };
  if (refusal !== undefined) return { state: "refused", result: refusal };
  if (unsigned !== undefined && !isSent) return { state: "unsigned" };
  return { state: isSent ? "underWay" : "prepared" };
}

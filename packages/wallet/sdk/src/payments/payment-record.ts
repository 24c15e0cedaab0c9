import { type PublicAddress, publicAddressCodec } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { type BlockIndex, TransactionError, type Tx, txCodec } from "@mobilecoin-ts/transaction";
import { decodeUnsignedTx, encodeUnsignedTx } from "@mobilecoin-ts/transaction/offline";
import { type Codec, f, message, WireError } from "@mobilecoin-ts/wire";
import { SdkError } from "../error.ts";
import type { PreparedPayment } from "./prepared-payment.ts";
import { inputsOf, type UnsignedPayment } from "./unsigned-payment.ts";

/** What a payment is for: `pay`, or what the account does with its own money. */
export type PaymentPurpose =
  | "pay"
  | "merge"
  | "fundGift"
  | "claimGift"
  | "cancelGift"
  | "swap"
  | "cancelSwap"
  /** Whatever another program built it for: see `OpenWallet.adopt`. */
  | "adopted";

/** What was agreed to, whichever transaction does it. */
export interface PaymentTerms {
  readonly purpose: PaymentPurpose;
  readonly tokenId: bigint;
  /** What is paid beside the fee, in smallest units; what is spent or taken, fee included, where the account pays itself. */
  readonly amount: bigint;
  /** Nobody where the account pays itself. */
  readonly recipients: readonly PublicAddress[];
  /** What else tells it from other payments, such as the single amounts of several recipients. */
  readonly detail: string;
  /** Where change goes; undefined for the change subaddress. */
  readonly changeSubaddress?: bigint | undefined;
}

/** How a payment ended. `void` means that it never can be made, and may be paid again. */
export type PaymentEnd =
  | { readonly kind: "paid"; readonly blockIndex: BlockIndex }
  | { readonly kind: "void"; readonly reason: VoidReason };

/** `discarded`: the account gave up a payment of which nothing had left. */
export type VoidReason = "expired" | "inputSpent" | "discarded";

/** What is stored of a payment before anything of it leaves. */
export interface PaymentRecord {
  /** The idempotency key. */
  readonly id: string;
  readonly terms: PaymentTerms;
  /** Its transactions, of which the ledger takes one at most; the last is the one to propose. */
  readonly attempts: readonly PreparedPayment[];
  /** The transaction whose signature is awaited. */
  readonly unsigned: UnsignedPayment | undefined;
  /** Whether any of them may have reached a node. */
  readonly isSent: boolean;
  /** Name of the `ProposeTxResult` with which a node refused the last attempt. */
  readonly refusal: string | undefined;
  readonly end: PaymentEnd | undefined;
  /** Milliseconds since the Unix epoch. */
  readonly createdAt: bigint;
}

interface StoredTerms extends Omit<PaymentTerms, "purpose"> {
  readonly purpose: string;
}

interface StoredUnsigned extends Omit<UnsignedPayment, "unsigned" | "inputs"> {
  /** As `encodeUnsignedTx` writes it. */
  readonly unsigned: Uint8Array;
}

interface StoredRecord extends Omit<PaymentRecord, "terms" | "end" | "unsigned"> {
  readonly version: number;
  readonly terms: StoredTerms;
  readonly paidIn: bigint | undefined;
  readonly voidReason: string;
  readonly unsigned: StoredUnsigned | undefined;
}

/** A later version that older programs cannot read has another number. */
const VERSION = 1;

const termsCodec: Codec<StoredTerms> = message("PaymentTerms", {
  purpose: f.string(1),
  tokenId: f.uint64(2),
  amount: f.uint64(3),
  recipients: f.repeated(4, publicAddressCodec),
  detail: f.string(5),
  changeSubaddress: f.uint64(6, { optional: true }),
});

const attemptCodec: Codec<PreparedPayment> = message("PaymentAttempt", {
  tx: f.message<Tx>(1, txCodec),
  txHash: f.bytes(2),
  fee: f.uint64(3),
  tombstoneBlock: f.uint64(4),
  outputPublicKey: f.bytes(5),
  confirmationNumber: f.bytes(6),
});

const unsignedCodec: Codec<StoredUnsigned> = message("UnsignedPayment", {
  unsigned: f.bytes(1),
  fee: f.uint64(2),
  tombstoneBlock: f.uint64(3),
  outputPublicKey: f.bytes(4),
  confirmationNumber: f.bytes(5),
});

const recordCodec: Codec<StoredRecord> = message("PaymentRecord", {
  version: f.uint32(1),
  id: f.string(2),
  terms: f.message(3, termsCodec),
  attempts: f.repeated(4, attemptCodec),
  isSent: f.bool(5),
  refusal: f.string(6, { optional: true }),
  paidIn: f.uint64(7, { optional: true }),
  voidReason: f.string(8),
  createdAt: f.uint64(9),
  unsigned: f.message(10, unsignedCodec, { optional: true }),
});

/** Whether both say the same of who is paid what. */
export function termsEqual(a: PaymentTerms, b: PaymentTerms): boolean {
  return equalBytes(termsCodec.encode(a), termsCodec.encode(b));
}

export function encodePaymentRecord({ end, unsigned, ...record }: PaymentRecord): Uint8Array {
  return recordCodec.encode({
    ...record,
    unsigned: unsigned && { ...unsigned, unsigned: encodeUnsignedTx(unsigned.unsigned) },
    version: VERSION,
    paidIn: end?.kind === "paid" ? end.blockIndex : undefined,
    voidReason: end?.kind === "void" ? end.reason : "",
  });
}

/** @throws SdkError `StoreTooNew` for a record of a later program; `StoreDamaged` */
export function decodePaymentRecord(bytes: Uint8Array): PaymentRecord {
  try {
    const { version, paidIn, voidReason, terms, unsigned, ...record } = recordCodec.decode(bytes);
    if (version !== VERSION) {
      throw new SdkError(
        "StoreTooNew",
        `a payment was stored by a later version of this program (format ${version}, this one knows ${VERSION}); update the program`,
      );
    }
    return {
      ...record,
      terms: { ...terms, purpose: terms.purpose as PaymentPurpose },
      unsigned: unsigned && unsignedOf(unsigned),
      end: endOf(paidIn, voidReason),
    };
  } catch (cause) {
    if (!(cause instanceof WireError || cause instanceof TransactionError)) throw cause;
    throw new SdkError("StoreDamaged", "what is stored of a payment cannot be read", { cause });
  }
}

function unsignedOf(stored: StoredUnsigned): UnsignedPayment {
  const unsigned = decodeUnsignedTx(stored.unsigned);
  return { ...stored, unsigned, inputs: inputsOf(unsigned) };
}

function endOf(paidIn: bigint | undefined, voidReason: string): PaymentEnd | undefined {
  if (paidIn !== undefined) return { kind: "paid", blockIndex: paidIn };
  if (voidReason === "") return undefined;
  const isKnown = voidReason === "inputSpent" || voidReason === "discarded";
  return { kind: "void", reason: isKnown ? voidReason : "expired" };
}

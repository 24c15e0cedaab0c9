import { GIFT_CODE_SUBADDRESS, type PublicAddress } from "@mobilecoin-ts/account";
import {
  type Amount,
  type BlockIndex,
  checkReceipt,
  confirmationNumber,
  MAX_TOMBSTONE_BLOCKS,
  maskAmount,
  type Receipt,
  receiptCodec,
  TransactionError,
} from "@mobilecoin-ts/transaction";
import { WireError } from "@mobilecoin-ts/wire";
import { base64 } from "@scure/base";
import type { AccountSource } from "../account/account-source.ts";
import { paymentRequestIdOf } from "../account/memo-reader.ts";
import type { UnverifiedTxOut } from "../account/outputs/wallet-tx-out.ts";
import { SdkError } from "../error.ts";
import { findFieldProblem } from "../known-fields.ts";
import type { PaymentAccess } from "../network/ledger-access.ts";
import type { AccountKeys } from "../signing/account-keys.ts";
import { readContact } from "./contacts.ts";
import { prefixOf } from "./journal/attempt.ts";
import { outputsOf, type PaymentRecord } from "./journal/state.ts";
import { canonicalLeg, type PaymentTerms, payeesOf } from "./model/terms.ts";
import { isPaidBy } from "./sender.ts";

/** The wallet internals needed to verify a receipt. */
interface Recipient {
  readonly account: AccountKeys;
  readonly network: PaymentAccess;
  readonly source: AccountSource;
  readonly sync: () => Promise<void>;
}

/** The maximum size of a receipt in bytes. A typical receipt is about 150 bytes. */
const MAX_RECEIPT_LENGTH = 1024;

/** A receipt that the payer gives to a recipient, so that the recipient can identify the payment. */
export interface PaymentReceipt extends Amount {
  /** The address of the payee to whom this receipt should be sent. */
  readonly recipient: PublicAddress;
  /** The serialized receipt, which the mobile SDKs can also read. Only the recipient can decrypt its amount. */
  readonly bytes: Uint8Array;
}

/** The payer's view of an output that pays a recipient. */
export interface PaidOutput extends Amount {
  /** The address of the payee who owns this output. */
  readonly recipient: PublicAddress;
  /** The output's public key, 32 bytes. */
  readonly publicKey: Uint8Array;
  /**
   * The 32-byte confirmation number, which only the payer and the recipient can compute. Anyone can forward it.
   */
  readonly confirmationNumber: Uint8Array;
  /** The 32-byte shared secret, which decrypts the amount and the memo. Protect it like the recipient's view key. */
  readonly sharedSecret: Uint8Array;
}

/** The options of `verifyReceipt`. */
export interface ReceiptOptions {
  /**
   * The address that the output's memo must authenticate as its sender. Use the address that you have stored for the
   * receipt's author, and never one that arrives with the receipt.
   *
   * The user's own transfers and change never match, and neither does a payment without a sender memo. Their funds
   * still count toward the balance.
   */
  readonly from: PublicAddress | string;
}

/** The result of verifying a receipt. */
export type ReceiptStatus =
  | ({
      readonly state: "received";
      /** The index of the block that contains the payment. */
      readonly blockIndex: BlockIndex;
      /**
       * The output's public key, 32 bytes. A receipt can be replayed, even with different bytes, so credit each output
       * only once.
       */
      readonly publicKey: Uint8Array;
      /** The payment request id in the memo, if any. `paidRequests` lists such a payment too, so credit it in only one way. */
      readonly paymentRequestId?: bigint;
    } & Amount)
  /** The wallet has not found the output yet, and there is no guarantee that it ever will. */
  | { readonly state: "pending" }
  /**
   * The receipt's transaction has expired. If the payer retries with the same idempotency key, the status can still
   * change to `received`.
   */
  | { readonly state: "expired" }
  | {
      readonly state: "invalid";
      /**
       * The reason why the receipt is invalid.
       *
       * - `encoding`: the bytes are not a receipt.
       * - `confirmation`: the receipt is forged, or is not for a payment to this account.
       * - `amount`: the amount cannot be decrypted, or differs from the output's amount.
       * - `tombstone`: the tombstone block is further in the future than the network allows.
       * - `sender`: the options have `from`, and the output is not a payment from that address to this account.
       */
      readonly why: "encoding" | "confirmation" | "amount" | "tombstone" | "sender";
    };

/** Returns the outputs that a payment creates for its recipients, in the order of `terms`. */
export function paidOutputsOf(record: PaymentRecord, terms: PaymentTerms): readonly PaidOutput[] {
  const remaining = new Set(outputsOf(record));
  return payeesOf(terms).flatMap((payee) => {
    for (const output of remaining) {
      const { publicKey, sharedSecret, amount, recipient } = output;
      if (sharedSecret === undefined || amount === undefined || recipient === undefined) continue;
      if (canonicalLeg({ amount, recipient }) !== canonicalLeg(payee)) continue;
      remaining.delete(output);
      return {
        ...amount,
        recipient: payee.recipient,
        publicKey,
        sharedSecret,
        confirmationNumber: confirmationNumber(sharedSecret),
      };
    }
    return [];
  });
}

/** Returns a receipt for each output returned by `paidOutputsOf`. */
export function receiptsOf(
  record: PaymentRecord,
  terms: PaymentTerms,
): readonly (PaymentReceipt & { readonly text: string })[] {
  const { attempts, state } = record;
  const built = attempts.at(-1)?.built;
  const version = (built && prefixOf(built).outputs[0]?.maskedAmount?.version) ?? 2;
  const tombstoneBlock = built?.tombstoneBlock ?? (state.kind === "paid" ? state.blockIndex + 1n : 0n);
  return paidOutputsOf(record, terms).map((output) => {
    const { recipient, publicKey, sharedSecret, confirmationNumber: confirmation, value, tokenId } = output;
    const { maskedAmount } = maskAmount(version, output, sharedSecret);
    const bytes = receiptCodec.encode({ publicKey, confirmation, tombstoneBlock, maskedAmount }, "wire");
    return { recipient, value, tokenId, bytes, text: base64.encode(bytes) };
  });
}

/** Implements `OpenWallet.verifyReceipt`. */
export async function verifyReceipt(
  core: Recipient,
  encoded: Uint8Array | string,
  options: ReceiptOptions | undefined,
): Promise<ReceiptStatus> {
  const sender = options === undefined ? undefined : readSender(options);
  const claim = readReceipt(core.account, encoded);
  if ("why" in claim) return { state: "invalid", why: claim.why };
  await core.sync();
  const { heights } = core.source;
  const minBlockCount = claim.receipt.tombstoneBlock - MAX_TOMBSTONE_BLOCKS;
  // The synced services may be behind, so check the node's block count before rejecting the receipt. This comes
  // first so that the request does not reveal whether the payment has arrived.
  const isPossible =
    minBlockCount <= heights.known || minBlockCount <= (await core.network.networkState()).blockCount;
  const found = await findReceiptOutput(core.source, claim);
  if (found.state === "pending" && !isPossible) return { state: "invalid", why: "tombstone" };
  if (found.state !== "received") return found;
  if (sender !== undefined && !isPaidBy(core.account, found.output, sender))
    return { state: "invalid", why: "sender" };
  const { amount, blockIndex, txOut, memo } = found.output;
  return {
    state: "received",
    value: amount.value,
    tokenId: amount.tokenId,
    blockIndex,
    publicKey: txOut.publicKey,
    ...paymentRequestIdOf(memo),
  };
}

/**
 * Returns the sender that the options require. They must have one, so that a misspelled option or a customer without a
 * stored address cannot turn the check off.
 */
function readSender(options: ReceiptOptions): PublicAddress {
  const problem = findFieldProblem(options, "the options", ["from"] satisfies (keyof ReceiptOptions)[]);
  if (problem !== undefined)
    throw new SdkError("InvalidPayment", `verifyReceipt(receipt, options): ${problem}`);
  return readContact(options.from, "`from`");
}

/** A receipt for this account, and the amount that it states. Anyone who knows the address can create one. */
interface ReceiptClaim {
  readonly receipt: Receipt;
  readonly amount: Amount;
}

/** Looks up a receipt's output in the synced state. */
async function findReceiptOutput(
  { outputs }: AccountSource,
  { receipt, amount }: ReceiptClaim,
): Promise<
  | { readonly state: "received"; readonly output: UnverifiedTxOut }
  | { readonly state: "pending" | "expired" }
  | { readonly state: "invalid"; readonly why: "confirmation" | "amount" }
> {
  const output = (await outputs.load([receipt.publicKey])).received(receipt.publicKey);
  if (output !== undefined) {
    // A gift code reveals the spend key of the gift subaddress, so anyone who holds a code can take back an output sent
    // to that subaddress.
    if (output.subaddressIndex === GIFT_CODE_SUBADDRESS) return { state: "invalid", why: "confirmation" };
    const { value, tokenId } = output.amount;
    if (value !== amount.value || tokenId !== amount.tokenId) return { state: "invalid", why: "amount" };
    return { state: "received", output };
  }
  // A missing Fog record could be this payment.
  if (receipt.tombstoneBlock <= outputs.blockCount)
    return { state: outputs.coverage.hasMissingRecords ? "pending" : "expired" };
  return { state: "pending" };
}

/** Decodes a receipt's bytes or text. Returns undefined if the input is not a receipt. */
export function decodeReceipt(encoded: Uint8Array | string): Receipt | undefined {
  const bytes = typeof encoded === "string" ? decodeText(encoded) : encoded;
  if (!ArrayBuffer.isView(bytes)) return undefined;
  try {
    return receiptCodec.decode(bytes, { form: "wire", maxBytes: MAX_RECEIPT_LENGTH });
  } catch (error) {
    if (error instanceof WireError || error instanceof TransactionError) return undefined;
    throw error;
  }
}

function decodeText(text: string): Uint8Array | undefined {
  if (text.length > 2 * MAX_RECEIPT_LENGTH) return undefined;
  try {
    return base64.decode(text.trim());
  } catch {
    // The decoder throws only if the text is not base64.
    return undefined;
  }
}

/** Decodes a receipt and decrypts its amount, or returns the reason why it is invalid. */
export function readReceipt(
  account: AccountKeys,
  encoded: Uint8Array | string,
): ReceiptClaim | { readonly why: "encoding" | "confirmation" | "amount" } {
  const receipt = decodeReceipt(encoded);
  if (receipt === undefined) return { why: "encoding" };
  try {
    const check = checkReceipt(receipt, account.viewPrivateKey);
    return check.valid ? { receipt, amount: check.amount } : { why: check.reason };
  } catch (error) {
    if (error instanceof WireError || error instanceof TransactionError) return { why: "encoding" };
    throw error;
  }
}

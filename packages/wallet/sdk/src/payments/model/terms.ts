import {
  burnAddress,
  CHANGE_SUBADDRESS,
  GIFT_CODE_SUBADDRESS,
  type PublicAddress,
} from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { Amount } from "@mobilecoin-ts/transaction";
import type { AccountKeys } from "../../signing/account-keys.ts";
import { decodeDetail } from "./detail.ts";

export const PURPOSES = [
  "pay",
  "merge",
  "fundGift",
  "claimGift",
  "cancelGift",
  "swap",
  "cancelSwap",
  "adopted",
] as const satisfies readonly PaymentPurpose[];

/**
 * The kind of a payment. `pay` includes burns and batches. `adopted` refers to a transaction passed to
 * `OpenWallet.adopt`.
 */
export type PaymentPurpose =
  "pay" | "merge" | "fundGift" | "claimGift" | "cancelGift" | "swap" | "cancelSwap" | "adopted";

/** The terms of a payment, which stay the same if its transaction is rebuilt. */
export interface PaymentTerms {
  readonly purpose: PaymentPurpose;
  readonly tokenId: bigint;
  /**
   * The amount paid in smallest units, excluding the fee. If `purpose` is `merge`, `claimGift`, `cancelGift` or
   * `cancelSwap`, it is the value of the spent outputs, including the fee. It is 0 for an adopted transaction.
   */
  readonly amount: bigint;
  /** The payees' addresses, which can include the account's own. The list is empty unless `purpose` is `pay`. */
  readonly recipients: readonly PublicAddress[];
  /**
   * Additional terms that depend on the kind of payment. For a batch, these are the space-separated amounts. For a
   * gift, this is the note. For a swap, these are the value and token received.
   */
  readonly detail: string;
  /**
   * The subaddress that receives the change or a claimed gift. If it is undefined, the account's change subaddress is
   * used. A retry may specify a different subaddress.
   */
  readonly changeSubaddress?: bigint | undefined;
}

/** The placeholder terms of a key that is stopped before the store has its payment. */
export const UNKNOWN_TERMS: PaymentTerms = {
  purpose: "pay",
  tokenId: 0n,
  amount: 0n,
  recipients: [],
  detail: "",
};

/** The internal option that marks a call as an automatic repeat of an interrupted call. */
export interface RepeatOptions {
  /** The payment's `discards` when the original call started. The repeat never undoes a later discard or stop. */
  readonly discardsAtStart?: number | undefined;
}

/** A payment's terms together with its id, which is the idempotency key. */
export interface NamedTerms {
  readonly id: string;
  readonly terms: PaymentTerms;
  /** The key image of the one output that the payment exists to spend: a gift, or the input of an offer. */
  readonly keyImage?: Uint8Array | undefined;
  /** Whether the SDK generated the id. If so, a retry by the caller would be a new payment. */
  readonly hasGeneratedId?: boolean | undefined;
  /** The idempotency key of the payment that this one cancels, by taking its lock. See cancel.ts. */
  readonly cancels?: string | undefined;
}

/** An output that a payment's terms require, such as the output for a payee. The change output is not a leg. */
export interface Leg {
  readonly role: "payee" | "burn" | "gift" | "merged" | "proceeds" | "swapLeg";
  readonly recipient: PublicAddress;
  readonly amount: Amount;
}

/** Returns the outputs that a payment must create, given its fee. Payees are in the order of `terms.recipients`. */
export function legsOf(account: AccountKeys, terms: PaymentTerms, fee: bigint): readonly Leg[] {
  const { tokenId, amount: value } = terms;
  const own = (role: Leg["role"], amount: Amount, index = CHANGE_SUBADDRESS) => [
    { role, amount, recipient: account.subaddress(index) },
  ];
  const { received } = decodeDetail(terms);
  if (received !== undefined)
    return own("swapLeg", { value: received.value - fee, tokenId: received.tokenId });
  switch (terms.purpose) {
    case "pay":
      return payeesOf(terms);
    case "fundGift":
      return own("gift", { value, tokenId }, GIFT_CODE_SUBADDRESS);
    case "adopted":
      return [];
    case "claimGift":
      return own("proceeds", { value: value - fee, tokenId }, terms.changeSubaddress);
    default:
      return own(terms.purpose === "merge" ? "merged" : "proceeds", { value: value - fee, tokenId });
  }
}

let burnKeys: string | undefined;

/** Returns one leg for each recipient in `terms`, in the same order. */
export function payeesOf(terms: PaymentTerms): readonly Leg[] {
  const { recipients, tokenId } = terms;
  const { amounts } = decodeDetail(terms);
  burnKeys ??= keysOf(burnAddress());
  return recipients.map((recipient, i) => ({
    role: keysOf(recipient) === burnKeys ? "burn" : "payee",
    recipient,
    amount: { value: amounts[i]!, tokenId },
  }));
}

/**
 * Returns a canonical string for comparing required outputs (legs). Two legs have the same string if they pay the same
 * amount to the same keys.
 */
export function canonicalLeg({ recipient, amount }: Omit<Leg, "role">): string {
  return `${keysOf(recipient)} ${amount.value} ${amount.tokenId}`;
}

/**
 * Returns a canonical string for a payment's terms. Two payments have the same string if they have the same kind,
 * payees, amounts and tokens, in any order. Fees, memos, inputs and the change subaddress do not affect the string.
 */
export function canonicalTerms(terms: PaymentTerms): string {
  const { purpose, tokenId, amount, detail } = terms;
  const details =
    purpose === "pay" ? payeesOf(terms).map(canonicalLeg).sort() : purpose === "swap" ? [detail] : [];
  // For a gift claim, the receiving subaddress counts as the payee.
  const payee =
    purpose === "claimGift" && terms.changeSubaddress !== undefined ? [terms.changeSubaddress] : [];
  return [purpose, tokenId, amount, ...details, ...payee].join(",");
}

function keysOf({ viewPublicKey, spendPublicKey }: PublicAddress): string {
  return bytesToHex(viewPublicKey) + bytesToHex(spendPublicKey);
}

/**
 * Returns whether this kind of payment relies only on its idempotency key to avoid paying twice. The other kinds spend
 * one specific output, and the ledger allows an output to be spent only once.
 */
export function dependsOnKey({ purpose }: PaymentTerms): boolean {
  return purpose === "pay" || purpose === "fundGift";
}

/** Returns the idempotency key from which a payment's lock is derived. */
export function lockNameOf({ id, cancels }: Pick<NamedTerms, "id" | "cancels">): string {
  return cancels ?? id;
}

/** Returns the terms of a cancellation. A caller's payment never has them, because its amount cannot be 0. */
export function cancellationTermsOf(account: AccountKeys, tokenId: bigint): PaymentTerms {
  return {
    purpose: "pay",
    tokenId,
    amount: 0n,
    recipients: [account.subaddress(CHANGE_SUBADDRESS)],
    detail: "",
  };
}

/** Returns the terms of the payment that funds a gift. */
export function createGiftTerms({ value, tokenId }: Amount, note: string): PaymentTerms {
  return { purpose: "fundGift", tokenId, amount: value, recipients: [], detail: note };
}

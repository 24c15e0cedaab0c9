import {
  burnAddress,
  CHANGE_SUBADDRESS,
  GIFT_CODE_SUBADDRESS,
  type PublicAddress,
} from "@mobilecoin-ts/account";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import type { Amount } from "@mobilecoin-ts/transaction";
import type { AccountKeys } from "../signing/account-keys.ts";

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

/** The kind of a payment. Burns and batches are `pay`. `adopted` is a transaction passed to `OpenWallet.adopt`. */
export type PaymentPurpose =
  | "pay"
  | "merge"
  | "fundGift"
  | "claimGift"
  | "cancelGift"
  | "swap"
  | "cancelSwap"
  | "adopted";

/** Describes a payment independently of the transaction that makes it. */
export interface PaymentTerms {
  readonly purpose: PaymentPurpose;
  readonly tokenId: bigint;
  /** The amount paid without the fee, in smallest units. If the account pays itself, this is the amount spent, fee included. */
  readonly amount: bigint;
  /** Empty if the account pays itself. */
  readonly recipients: readonly PublicAddress[];
  /** The amounts of a batch separated by spaces, the note of a gift, or the value and token that a swap receives. */
  readonly detail: string;
  /** The subaddress that receives the change or a claimed gift, or undefined for the change subaddress. Retries may use a different one. */
  readonly changeSubaddress?: bigint | undefined;
}

/** Identifies a payment. The id is the idempotency key. */
export interface NamedTerms {
  readonly id: string;
  readonly terms: PaymentTerms;
}

/** An output that the terms require. Change is not a leg. */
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
  switch (terms.purpose) {
    case "pay":
      return payeesOf(terms);
    case "fundGift":
      return own("gift", { value, tokenId }, GIFT_CODE_SUBADDRESS);
    case "swap": {
      const [received = 0n, receivedToken = 0n] = terms.detail.split(" ").map(BigInt);
      return own("swapLeg", { value: received - fee, tokenId: receivedToken });
    }
    case "adopted":
      return [];
    case "claimGift":
      return own("proceeds", { value: value - fee, tokenId }, terms.changeSubaddress);
    default:
      return own(terms.purpose === "merge" ? "merged" : "proceeds", { value: value - fee, tokenId });
  }
}

let burnKeys: string | undefined;

/** Returns the legs that pay the recipients of `terms`, in their order. */
export function payeesOf({ recipients, amount, tokenId, detail }: PaymentTerms): readonly Leg[] {
  const values = recipients.length <= 1 ? [amount] : detail.split(" ").map(BigInt);
  burnKeys ??= keysOf(burnAddress());
  return recipients.map((recipient, i) => ({
    role: keysOf(recipient) === burnKeys ? "burn" : "payee",
    recipient,
    amount: { value: values[i]!, tokenId },
  }));
}

/** Returns a string that is equal for two legs if they pay the same keys the same amount. */
export function canonicalLeg({ recipient, amount }: Omit<Leg, "role">): string {
  return `${keysOf(recipient)} ${amount.value} ${amount.tokenId}`;
}

/**
 * Returns a string that is equal for two payments if they have the same kind, payees, amounts and tokens, in any order.
 * Fees, memos, inputs and the change subaddress do not affect it.
 */
export function canonicalTerms(terms: PaymentTerms): string {
  const { purpose, tokenId, amount, detail } = terms;
  const details =
    purpose === "pay" ? payeesOf(terms).map(canonicalLeg).sort() : purpose === "swap" ? [detail] : [];
  // The subaddress of a claim is its payee.
  const payee =
    purpose === "claimGift" && terms.changeSubaddress !== undefined ? [terms.changeSubaddress] : [];
  return [purpose, tokenId, amount, ...details, ...payee].join(",");
}

function keysOf({ viewPublicKey, spendPublicKey }: PublicAddress): string {
  return bytesToHex(viewPublicKey) + bytesToHex(spendPublicKey);
}

/**
 * Returns whether only the idempotency key prevents a second payment. Every other kind of payment spends one particular
 * output, which the ledger accepts only once.
 */
export function dependsOnKey({ purpose }: PaymentTerms): boolean {
  return purpose === "pay" || purpose === "fundGift";
}

/** Returns the id of a payment that exists to spend one particular output, such as a gift or the input of an offer. */
export function idOfSpending(purpose: PaymentPurpose, keyImage: Uint8Array): string {
  return `${purpose} ${bytesToHex(keyImage)}`;
}

/** Returns the key image in an id that starts with the result of `idOfSpending`. */
export function keyImageInId({ id, terms }: NamedTerms): Uint8Array | undefined {
  const hex = dependsOnKey(terms) ? undefined : /^\w+ ([0-9a-f]{64})/.exec(id)?.[1];
  return hex === undefined ? undefined : hexToBytes(hex);
}

import type { PublicAddress } from "@mobilecoin-ts/account";
import { Point, type Scalar } from "@mobilecoin-ts/curve";
import {
  type Amount,
  createOnetimeKeys,
  recoverAmount,
  recoverSharedSecret,
  TransactionError,
  type TxOut,
} from "@mobilecoin-ts/transaction";
import type { Leg } from "./terms.ts";

export const ROLES = [
  "payee",
  "burn",
  "gift",
  "merged",
  "proceeds",
  "swapLeg",
  "change",
  "lock",
  "unknown",
] as const satisfies readonly PaymentOutput["role"][];

/** An output of a payment's transaction, with its purpose. */
export interface PaymentOutput {
  /**
   * The output's purpose.
   *
   * - `merged`: the result of a merge.
   * - `proceeds`: the funds received from a claimed gift, a cancelled gift or a cancelled offer.
   * - `swapLeg`: either side of a swap.
   * - `lock`: a zero-value output that enforces the idempotency key. If the key is random, the change does that.
   * - `unknown`: an output of a transaction passed to `OpenWallet.adopt`.
   */
  readonly role:
    | "payee"
    | "burn"
    | "gift"
    | "merged"
    | "proceeds"
    | "swapLeg"
    | "change"
    | "lock"
    | "unknown";
  /** The output's public key, 32 bytes. */
  readonly publicKey: Uint8Array;
  /**
   * The output's amount. Undefined if another party created the output, as is the case for the maker's side of a swap.
   */
  readonly amount: Amount | undefined;
  /** The output's recipient. Undefined for lock outputs, change outputs and outputs that another party created. */
  readonly recipient: PublicAddress | undefined;
}

/** An output as the journal stores it. */
export interface RecordedOutput extends PaymentOutput {
  /**
   * The shared secret, 32 bytes. It is stored for the outputs that the payment's terms require, because receipts need
   * it.
   */
  readonly sharedSecret: Uint8Array | undefined;
}

/** A required output (a `Leg`) together with its output keys. */
export interface KeyedLeg extends Leg {
  readonly publicKey: Uint8Array;
  readonly targetKey: Uint8Array;
  readonly sharedSecret: Uint8Array;
}

/** Computes the keys for a required output (leg) from its transaction private key. */
export function keyedLeg(leg: Leg, txPrivateKey: Scalar): KeyedLeg {
  const viewPublicKey = Point.decode(leg.recipient.viewPublicKey);
  const spendPublicKey = Point.decode(leg.recipient.spendPublicKey);
  return { ...leg, ...createOnetimeKeys({ viewPublicKey, spendPublicKey }, txPrivateKey) };
}

/** Describes an output that the payment's terms do not require, such as the change. */
export function otherOutput(
  role: PaymentOutput["role"],
  publicKey: Uint8Array,
  amount?: Amount,
): RecordedOutput {
  return { role, publicKey, amount, recipient: undefined, sharedSecret: undefined };
}

/** Returns the amount of an output, or undefined if the shared secret cannot decrypt it. */
export function amountOf({ maskedAmount }: TxOut, sharedSecret: Uint8Array): Amount | undefined {
  if (maskedAmount === undefined) return undefined;
  try {
    const { value, tokenId } = recoverAmount(maskedAmount, sharedSecret);
    return { value, tokenId };
  } catch (error) {
    if (error instanceof TransactionError) return undefined;
    throw error;
  }
}

/** Decrypts an output with an account's view key. Returns undefined if the output was not created for that key. */
export function openOutput(txOut: TxOut, viewPrivateKey: Scalar) {
  const sharedSecret = recoverSharedSecret(viewPrivateKey, Point.decode(txOut.publicKey));
  const amount = amountOf(txOut, sharedSecret);
  return amount && { amount, sharedSecret };
}

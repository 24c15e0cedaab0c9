import { DEFAULT_SUBADDRESS, encodePrintable, type PublicAddress } from "@mobilecoin-ts/account";
import { readU64le } from "@mobilecoin-ts/crypto";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import { formatMobUri } from "@mobilecoin-ts/wire";
import type { TokenSource } from "../tokens.ts";
import { type AmountLike, amountWithToken, requireFitsOutput } from "./model/arguments.ts";

export interface PaymentRequestOptions {
  /** The amount to request. If it is omitted, the payer chooses it. */
  readonly amount?: AmountLike;
  /** The token to request. Defaults to the token of `amount`, and otherwise to 0 (MOB). */
  readonly tokenId?: bigint;
  /** A note that is shown to the payer. */
  readonly note?: string;
  /** The subaddress that receives the payment, which the wallet must track. Defaults to the account's default subaddress. */
  readonly subaddress?: bigint;
  /**
   * An unsigned 64-bit id, which the payer includes in the payment's memo. Defaults to a random id. With 0, the request
   * has no id, so its payments cannot be matched to it.
   */
  readonly id?: bigint;
}

/** A payment request, which can be shared as text, a link or a QR code. */
export interface RequestedPayment {
  /** The request's id. Use it to look up the payments for this request in `Snapshot.paidRequests`. */
  readonly id: bigint;
  /** The request as a printable base58 code, which `wallet.pay` accepts as `to`. */
  readonly code: string;
  /** The code as a `mob:` URI. */
  readonly uri: string;
}

/** Implements `OpenWallet.paymentRequest`. */
export function requestPayment(
  addressAt: (index: bigint) => PublicAddress,
  random: RandomBytes,
  options: PaymentRequestOptions,
  network: TokenSource,
): RequestedPayment {
  const { value, tokenId } = amountWithToken(network, options.amount ?? 0n, options.tokenId);
  requireFitsOutput(value);
  const { note = "", subaddress = DEFAULT_SUBADDRESS } = options;
  // An id of 0 means that the request has no id.
  const id = options.id ?? (readU64le(random(8)) || 1n);
  const address = addressAt(subaddress);
  const request = { address, value, tokenId, memo: note, paymentId: id };
  const code = encodePrintable({ kind: "paymentRequest", request });
  return { id, code, uri: formatMobUri(code) };
}

import { DEFAULT_SUBADDRESS, encodePrintable, type PublicAddress } from "@mobilecoin-ts/account";
import { readU64le } from "@mobilecoin-ts/crypto";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import { formatMobUri } from "@mobilecoin-ts/wire";

export interface PaymentRequestOptions {
  /** The amount in smallest units. If it is omitted, the payer chooses it. */
  readonly amount?: bigint;
  /** Token 0 unless given. */
  readonly tokenId?: bigint;
  /** Shown to whoever pays. */
  readonly note?: string;
  /** Which subaddress is to be paid; the default one unless given. */
  readonly subaddress?: bigint;
  /** A u64 other than 0, which the payment's memo repeats; random unless given. */
  readonly id?: bigint;
}

/** A wish to be paid, to be shown as text, link or picture. */
export interface RequestedPayment {
  /** By this `Snapshot.paidRequests` tells what was paid for it. */
  readonly id: bigint;
  readonly code: string;
  /** The code as a `mob:` URI. */
  readonly uri: string;
}

/** As `OpenWallet.paymentRequest`. */
export function requestPayment(
  addressAt: (index: bigint) => PublicAddress,
  random: RandomBytes,
  options: PaymentRequestOptions,
): RequestedPayment {
  const { amount = 0n, tokenId = 0n, note = "", subaddress = DEFAULT_SUBADDRESS } = options;
  // 0 stands for none.
  const id = options.id ?? (readU64le(random(8)) || 1n);
  const address = addressAt(subaddress);
  const request = { address, value: amount, tokenId, memo: note, paymentId: id };
  const code = encodePrintable({ kind: "paymentRequest", request });
  return { id, code, uri: formatMobUri(code) };
}

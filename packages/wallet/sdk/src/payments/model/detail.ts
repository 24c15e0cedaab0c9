/**
 * The codec of the numbers in a payment's `detail`. The string is public and stored, and a swap's is part of its canonical
 * terms, so its format must not change. Pages load this module, so it must not import cryptography.
 */
import type { Amount } from "@mobilecoin-ts/transaction";

/** The terms that determine the meaning of `detail`. A `Payment` has them too. */
interface PackedTerms {
  readonly purpose: string;
  readonly amount: bigint;
  readonly recipients: readonly unknown[];
  readonly detail: string;
}

/** The values that a payment's `detail` packs. */
interface DetailFields {
  /** The amount for each recipient, in the order of `recipients`. */
  readonly amounts: readonly bigint[];
  /** The amount that a swap receives, before the fee. It is undefined for other payments. */
  readonly received: Amount | undefined;
}

/** Returns the `detail` of a payment to recipients, or of a swap. */
export function encodeDetail(fields: Pick<DetailFields, "amounts"> | { readonly received: Amount }): string {
  if ("received" in fields) return `${fields.received.value} ${fields.received.tokenId}`;
  // A single recipient receives the payment's `amount`.
  return fields.amounts.length === 1 ? "" : fields.amounts.join(" ");
}

/** Returns the typed values in a payment's `detail`. A gift's note is plain text, and has none. */
export function decodeDetail({ purpose, amount, recipients, detail }: PackedTerms): DetailFields {
  if (purpose === "swap") {
    const [value = 0n, tokenId = 0n] = parseNumbers(detail);
    return { amounts: [], received: { value, tokenId } };
  }
  const amounts = recipients.length > 1 ? parseNumbers(detail) : recipients.map(() => amount);
  return { amounts, received: undefined };
}

function parseNumbers(detail: string): readonly bigint[] {
  return detail.split(" ").map(BigInt);
}

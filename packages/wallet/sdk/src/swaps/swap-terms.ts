import { compareBytes } from "@mobilecoin-ts/crypto";
import {
  type Amount,
  type BlockIndex,
  RING_SIZE,
  revealAmount,
  type SignedContingentInput,
  sciBalance,
  signedContingentInputCodec,
  TransactionError,
  validateSignedContingentInput,
} from "@mobilecoin-ts/transaction";
import { WireError } from "@mobilecoin-ts/wire";
import { SdkError } from "../error.ts";

/** The maximum size of an offer in bytes. With membership proofs from a large ledger, an offer is about 20,000 bytes. */
const MAX_OFFER_LENGTH = 100_000;

/** The terms of an offer, from the maker's point of view. */
export interface SwapTerms {
  /** The amount that the taker receives, before the fee is deducted from it. */
  readonly gives: Amount;
  /** The amount that the taker pays. */
  readonly wants: Amount;
  /** The index of the block at which the offer expires. Undefined if it never expires. */
  readonly tombstoneBlock: BlockIndex | undefined;
  /**
   * The minimum and maximum amounts of `gives` that can be taken, in smallest units. Undefined if partial fills are not
   * allowed.
   */
  readonly partial:
    | {
        /** The least that a taker can take, in smallest units of `gives`. */
        readonly minFill: bigint;
        /** The most that a taker can take, in smallest units of `gives`. */
        readonly maxFill: bigint;
      }
    | undefined;
}

/**
 * Decodes an untrusted offer, and performs all checks that do not need the network.
 *
 * @throws SdkError `InvalidOffer`.
 */
export function readOffer(bytes: Uint8Array): SignedContingentInput {
  try {
    const offer = signedContingentInputCodec.decode(bytes, { maxBytes: MAX_OFFER_LENGTH });
    validateSignedContingentInput(offer);
    return offer;
  } catch (cause) {
    if (cause instanceof WireError || cause instanceof TransactionError) throw invalidOffer(cause.message);
    throw cause;
  }
}

/**
 * Returns the terms of an offer that `readOffer` has validated.
 *
 * @param fill The amount to take from an offer that allows partial fills. Defaults to the full amount.
 * @throws SdkError `InvalidOffer`. For example, this is thrown if no transaction could accept the offer, or if the
 *   offer involves more than two tokens.
 */
export function termsOf(offer: SignedContingentInput, fill?: bigint): SwapTerms {
  const { ring, inputRules } = offer.txIn;
  const isInOrder = ring.every(
    ({ publicKey }, i) => i === 0 || compareBytes(ring[i - 1]!.publicKey, publicKey) < 0,
  );
  if (ring.length !== RING_SIZE || !isInOrder) throw invalidOffer("its ring has the wrong size or order");
  // `readOffer` has already checked that the input has rules.
  const { partialFillChange, minPartialFillValue: minFill, maxTombstoneBlock } = inputRules!;
  const whole = partialFillChange && revealAmount(partialFillChange);
  if (fill !== undefined && (whole === undefined || fill < minFill || fill > whole.value || fill <= 0n)) {
    throw invalidOffer(
      whole === undefined
        ? "it does not allow partial fills"
        : `the fill must be between ${minFill} and ${whole.value}`,
    );
  }
  const changes = sciBalance(offer, fill ?? whole?.value).filter(({ value }) => value !== 0n);
  const [offered, ...othersOffered] = changes.filter(({ value }) => value < 0n);
  const [wanted, ...othersWanted] = changes.filter(({ value }) => value > 0n);
  if (offered === undefined || othersOffered.length + othersWanted.length > 0) {
    throw invalidOffer("it does not exchange one token for another");
  }
  return {
    gives: { value: -offered.value, tokenId: offered.tokenId },
    wants: wanted ?? { value: 0n, tokenId: offered.tokenId },
    tombstoneBlock: maxTombstoneBlock === 0n ? undefined : maxTombstoneBlock,
    partial: whole && { minFill, maxFill: whole.value },
  };
}

export function invalidOffer(reason: string): SdkError {
  return new SdkError("InvalidOffer", `the offer cannot be accepted: ${reason}`);
}

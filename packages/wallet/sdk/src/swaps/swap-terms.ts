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

/** Longest offer that is read, bytes; real ones have some 10,000. */
const MAX_OFFER_LENGTH = 100_000;

/** What an offer comes to, as whoever made it sees it. */
export interface SwapTerms {
  /** What whoever takes it gets, less the fee, which is paid from it. */
  readonly gives: Amount;
  /** What whoever takes it pays. */
  readonly wants: Amount;
  /** From this block on nobody can take it; undefined where it does not end. */
  readonly tombstoneBlock: BlockIndex | undefined;
  /** How much of `gives` can be taken at least and at most, in smallest units; undefined for an offer to be taken as a whole. */
  readonly partial: { readonly minFill: bigint; readonly maxFill: bigint } | undefined;
}

/**
 * Reads an offer from outside, and checks all that can be without a network.
 *
 * @throws SdkError `InvalidOffer`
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
 * The terms of an offer that `readOffer` gave.
 *
 * @param fill how much of what is offered is taken, where it can be in part; all of it unless given
 * @throws SdkError `InvalidOffer`, also for one that no transaction can take, or that swaps more than two tokens
 */
export function termsOf(offer: SignedContingentInput, fill?: bigint): SwapTerms {
  const { ring, inputRules } = offer.txIn;
  const isInOrder = ring.every(
    ({ publicKey }, i) => i === 0 || compareBytes(ring[i - 1]!.publicKey, publicKey) < 0,
  );
  if (ring.length !== RING_SIZE || !isInOrder) throw invalidOffer("its ring is none that the network takes");
  // `readOffer` has seen to it that there are rules.
  const { partialFillChange, minPartialFillValue: minFill, maxTombstoneBlock } = inputRules!;
  const whole = partialFillChange && revealAmount(partialFillChange);
  if (fill !== undefined && (whole === undefined || fill < minFill || fill > whole.value || fill <= 0n)) {
    throw invalidOffer(
      whole === undefined
        ? "it can be taken as a whole only"
        : `from ${minFill} to ${whole.value} of it can be taken`,
    );
  }
  const changes = sciBalance(offer, fill ?? whole?.value).filter(({ value }) => value !== 0n);
  const [given, ...othersGiven] = changes.filter(({ value }) => value < 0n);
  const [wanted, ...othersWanted] = changes.filter(({ value }) => value > 0n);
  if (given === undefined || othersGiven.length + othersWanted.length > 0) {
    throw invalidOffer("it does not give one token for another");
  }
  return {
    gives: { value: -given.value, tokenId: given.tokenId },
    wants: wanted ?? { value: 0n, tokenId: given.tokenId },
    tombstoneBlock: maxTombstoneBlock === 0n ? undefined : maxTombstoneBlock,
    partial: whole && { minFill, maxFill: whole.value },
  };
}

export function invalidOffer(reason: string): SdkError {
  return new SdkError("InvalidOffer", `the offer cannot be taken: ${reason}`);
}

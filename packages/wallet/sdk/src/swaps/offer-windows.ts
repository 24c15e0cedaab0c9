/**
 * A wallet pads its Fog view queries for an offer's outputs until the offer expires, even if it is taken or cancelled
 * earlier. Otherwise, the end of the padding would reveal the block in which that happened.
 *
 * While there are unexpired offers, a query has one search key per subaddress and invocation, plus one for each output
 * that an offer would create, up to 32. An offer that allows partial fills and spends more than it offers has three
 * outputs, because it has two change outputs. An observer therefore learns when an offer is made, when it expires, and
 * whether it is of that kind. Another device adds the padding after `swaps.reserve`.
 */
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { type SignedContingentInput, sciKeyImage } from "@mobilecoin-ts/transaction";
import { f, message } from "@mobilecoin-ts/wire";
import { isPastTombstone, readTombstone } from "./offer-log.ts";

/** The proceeds and the change. An offer without change is padded equally, so that the padding does not reveal that. */
const MIN_OUTPUTS = 2;

/** The blocks in which an offer's terms allow it to be taken, and the number of outputs that it would create. */
export interface OfferWindow {
  readonly keyImage: Uint8Array;
  /** The block at which the offer expires, or 0 if it never expires. */
  readonly tombstoneBlock: bigint;
  readonly outputCount: number;
}

export const offerWindowCodec = message<OfferWindow>("OfferWindow", {
  keyImage: f.bytes(1),
  tombstoneBlock: f.uint64(2),
  outputCount: f.uint32(3),
});

/** Returns the stored windows and those of `offers`, once each, except for those that have ended by `blockCount`. */
export function mergeWindows(
  stored: readonly OfferWindow[],
  offers: readonly SignedContingentInput[],
  blockCount: bigint,
): readonly OfferWindow[] {
  const identify = ({ keyImage, tombstoneBlock, outputCount }: OfferWindow) =>
    `${bytesToHex(keyImage)} ${tombstoneBlock} ${outputCount}`;
  const windows = new Map([...stored, ...offers.map(readWindow)].map((one) => [identify(one), one]));
  return [...windows.values()].filter(({ tombstoneBlock }) => !isPastTombstone(tombstoneBlock, blockCount));
}

function readWindow(offer: SignedContingentInput): OfferWindow {
  const { requiredOutputs = [], partialFillOutputs = [], partialFillChange } = offer.txIn.inputRules ?? {};
  const count = requiredOutputs.length + partialFillOutputs.length + Number(partialFillChange !== undefined);
  return {
    keyImage: sciKeyImage(offer),
    tombstoneBlock: readTombstone(offer),
    outputCount: Math.max(count, MIN_OUTPUTS),
  };
}

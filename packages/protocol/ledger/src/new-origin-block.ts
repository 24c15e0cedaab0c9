import type { PublicAddress } from "@mobilecoin-ts/account";
import { blockVersion, createTxOut, fakeFogHint, TOTAL_MOB, UNITS_PER_MOB } from "@mobilecoin-ts/transaction";
import { makeOriginBlock } from "./block.ts";
import type { BlockData } from "./block-data.ts";

/**
 * The minimum number of outputs in an origin block. With fewer outputs, rings could not be filled, and each output's
 * share of the supply would exceed the maximum amount.
 */
const MIN_OUTPUTS = 16;

/**
 * Creates the origin block of a new network, dividing the total MOB supply evenly among the recipients' outputs.
 *
 * @param outputsPerRecipient The number of outputs per account, which is also how many payments it can make
 * concurrently.
 * @throws RangeError if there would be fewer than 16 outputs.
 */
export function newOriginBlock(recipients: readonly PublicAddress[], outputsPerRecipient: number): BlockData {
  const count = recipients.length * outputsPerRecipient;
  if (count < MIN_OUTPUTS) {
    throw new RangeError(`an origin block needs at least ${MIN_OUTPUTS} outputs, got ${count}`);
  }
  const amount = { value: (TOTAL_MOB * UNITS_PER_MOB) / BigInt(count), tokenId: 0n };
  const outputs = recipients.flatMap((recipient) =>
    Array.from(
      { length: outputsPerRecipient },
      () => createTxOut({ blockVersion: blockVersion(0), amount, recipient, eFogHint: fakeFogHint() }).txOut,
    ),
  );
  return { ...makeOriginBlock(outputs), signature: undefined, metadata: undefined };
}

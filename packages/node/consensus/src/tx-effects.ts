import { keyImagesOf, type Tx, type TxPrefix } from "@mobilecoin-ts/transaction";

/** The parts of a transaction that a block records, or whose validity can change. */
export interface TxEffects {
  readonly prefix: Omit<TxPrefix, "inputs">;
  readonly keyImages: readonly Uint8Array[];
}

export function listEffects({ prefix, signature }: Tx): TxEffects {
  const { outputs, fee, feeTokenId, tombstoneBlock } = prefix;
  return { prefix: { outputs, fee, feeTokenId, tombstoneBlock }, keyImages: keyImagesOf(signature) };
}

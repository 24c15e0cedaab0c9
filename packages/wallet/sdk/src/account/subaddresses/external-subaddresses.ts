import type { IndexRange } from "./index-ranges.ts";

/**
 * Subaddresses that the caller stores, such as those of a shop's invoices. The wallet's state omits them, so their number
 * does not affect the time to open or save it. Tracking one of them still finds its earlier outputs. A block
 * scan stores only those that the caller lacks and a memo reveals.
 */
export interface ExternalSubaddresses {
  /** Returns whether the caller is responsible for an index, whether or not the index is in use. */
  covers(index: bigint): boolean;
  /** Returns the indices of those 32-byte spend public keys that are in use. A block scan calls it for unknown keys. */
  find(spendPublicKeys: readonly Uint8Array[]): Promise<readonly bigint[]>;
  /** The indices that the next sync queries Fog view for. */
  readonly queried: Pick<ReadonlySet<bigint>, "has" | "keys">;
}

/** Returns stored ranges without the external ones, which the caller stores. */
export function omitExternal(
  ranges: readonly IndexRange[],
  external?: ExternalSubaddresses,
): readonly IndexRange[] {
  return ranges.filter(({ from }) => !external?.covers(from));
}

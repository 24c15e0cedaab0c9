import type { ViewAccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { sleep } from "@mobilecoin-ts/runtime";
import { deriveFirstBatch } from "./subaddress-book.ts";

const DEFAULT_COUNT = 1_000_000n;

export interface SubaddressSearchOptions {
  /** The number of subaddresses to search, from index 0. Defaults to 1,000,000. */
  readonly count?: bigint | undefined;
  /** Aborts the search, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
  /** Called as the search advances. */
  readonly onProgress?: (progress: {
    /** The number of subaddresses searched so far. */
    readonly subaddresses: bigint;
    /** The value of `count`. */
    readonly of: bigint;
  }) => void;
}

/** Yields the index of each of these spend public keys that it finds. It stops once it has found them all. */
export async function* findSubaddresses(
  account: ViewAccountKey,
  spendPublicKeys: readonly Uint8Array[],
  { count = DEFAULT_COUNT, signal, onProgress }: SubaddressSearchOptions,
): AsyncGenerator<bigint> {
  if (typeof count !== "bigint" || count < 0n)
    throw new RangeError(`expected a count of 0n or more, got ${count}`);
  const missing = new Set(spendPublicKeys.map((key) => bytesToHex(key)));
  for (let index = 0n; index < count && missing.size > 0;) {
    await sleep(0, signal);
    for (const key of deriveFirstBatch(account, { from: index, to: count })) {
      if (missing.delete(bytesToHex(key))) yield index;
      index++;
    }
    onProgress?.({ subaddresses: index, of: count });
  }
}

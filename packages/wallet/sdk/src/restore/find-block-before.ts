/**
 * Block timestamps are not part of consensus, so they can be missing or out of order. A scan that starts too late hides
 * funds, whereas one that starts too early only takes longer. One timestamp is therefore enough to move the result
 * earlier, but moving it later takes several that agree with all earlier samples.
 */
import type { BlockIndex } from "@mobilecoin-ts/transaction";

/** The number of blocks that each round reads concurrently. */
const SAMPLES_PER_ROUND = 12n;
/** The number of consistent samples, from the result on, that must be older than the requested time. */
const CONFIRMATIONS = 3;
const MAX_ROUNDS = 8;
/** The start of 2020, in Unix seconds. No network is older, so an earlier timestamp comes from an unset clock. */
const EARLIEST_TIME = 1_577_836_800n;
/** Scanning this many blocks costs about as much as another round. */
const PRECISION = 200n;

/** Returns a block below `end` that precedes `time`, in Unix seconds. Returns 0 if the timestamps identify none. */
export async function findBlockBefore(
  time: bigint,
  end: BlockIndex,
  read: (index: BlockIndex) => Promise<{ readonly signedAt: bigint | undefined }>,
): Promise<BlockIndex> {
  const samples = new Map<BlockIndex, bigint | undefined>();
  let low = 0n;
  let high = end;
  for (let round = 0; round < MAX_ROUNDS && high - low > PRECISION; round++) {
    const unread: BlockIndex[] = [];
    for (let i = 1n; i <= SAMPLES_PER_ROUND; i++) {
      // The offset selects different blocks if missing timestamps have left the range unchanged.
      unread.push(low + ((high - low) * i) / (SAMPLES_PER_ROUND + 1n) - BigInt(round));
    }
    await Promise.all(unread.map(async (index) => samples.set(index, (await read(index)).signedAt)));
    const older: BlockIndex[] = [];
    let latest = EARLIEST_TIME;
    for (const [index, signedAt] of [...samples].sort(([a], [b]) => Number(a - b))) {
      if (signedAt === undefined || signedAt <= latest) continue;
      if (signedAt >= time) {
        high = index;
        break;
      }
      latest = signedAt;
      older.push(index);
    }
    low = older.at(-CONFIRMATIONS) ?? 0n;
  }
  return low;
}

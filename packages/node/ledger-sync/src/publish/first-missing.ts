/**
 * Returns the index of the first of `count` blocks that is missing from an archive. Searches backward from the newest
 * block in exponentially growing steps, then bisects. This takes one request if nothing is missing, and about forty
 * requests for millions of blocks.
 */
export async function firstMissing(
  count: bigint,
  exists: (index: bigint) => Promise<boolean>,
): Promise<bigint> {
  let missing = count;
  let present = count - 1n;
  for (let distance = 1n; present >= 0n && !(await exists(present)); distance *= 2n) {
    missing = present;
    if (present === 0n) present = -1n;
    else present = present > distance ? present - distance : 0n;
  }
  while (missing - present > 1n) {
    const middle = (missing + present) / 2n;
    if (await exists(middle)) present = middle;
    else missing = middle;
  }
  return missing;
}

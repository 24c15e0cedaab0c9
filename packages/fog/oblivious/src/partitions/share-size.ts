/** The bound is 2^-41, which leaves half of the documented 2^-40 for hash collisions and rounding. */
const OVERFLOW_BITS = 41;

/**
 * Returns the number of slots that each partition gets in a batch of `count` keys. It is the smallest number for which
 * the Chernoff bound on the binomial tail, summed over all partitions, rules out an overflow.
 */
export function computeShareSize(count: number, partitions: number): number {
  const required = OVERFLOW_BITS + Math.log2(partitions);
  const mean = count / partitions;
  let [low, high] = [Math.ceil(mean), count];
  while (low < high) {
    const share = Math.floor((low + high) / 2);
    const [inside, outside] = [share + 1, count - share - 1];
    const bits =
      inside * Math.log2(inside / mean) + (outside === 0 ? 0 : outside * Math.log2(outside / (count - mean)));
    if (bits >= required) high = share;
    else low = share + 1;
  }
  return low;
}

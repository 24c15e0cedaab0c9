/** The longest input to compare. Longer names are unlikely to be typos, and comparison takes quadratic time. */
const MAX_LENGTH = 64;

/**
 * Returns the names that a mistyped name most likely refers to, best match first. A name matches if a few letters are
 * wrong, missing, added or transposed, or if the input is a prefix of it. Matching is case-insensitive.
 */
export function nearestNames(typed: string, names: Iterable<string>, most = 3): readonly string[] {
  const wanted = typed.toLowerCase();
  if (wanted.length > MAX_LENGTH) return [];
  const tolerated = Math.max(1, Math.floor(wanted.length / 3));
  const found: { readonly name: string; readonly distance: number }[] = [];
  for (const name of names) {
    const candidate = name.toLowerCase();
    const isPrefix = wanted.length >= 3 && candidate.startsWith(wanted);
    if (!isPrefix && Math.abs(name.length - wanted.length) > tolerated) continue;
    const distance = isPrefix ? 1 : editDistance(wanted, candidate);
    if (distance <= tolerated) found.push({ name, distance });
  }
  found.sort((a, b) => a.distance - b.distance || (a.name < b.name ? -1 : 1));
  return found.slice(0, most).map(({ name }) => name);
}

/** Returns the number of insertions, deletions, substitutions and adjacent transpositions that turn `a` into `b`. */
function editDistance(a: string, b: string): number {
  let beforeLast: readonly number[] = [];
  let last = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    for (let j = 1; j <= b.length; j++) {
      const replaced = last[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1);
      const swapped =
        i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1]
          ? beforeLast[j - 2]! + 1
          : Number.POSITIVE_INFINITY;
      row.push(Math.min(last[j]! + 1, row[j - 1]! + 1, replaced, swapped));
    }
    beforeLast = last;
    last = row;
  }
  return last[b.length]!;
}

/** A total order on values. It returns a negative number, zero or a positive number. */
export type Compare<V> = (a: V, b: V) => number;

/** A set of values, stored in ascending order without duplicates. */
export type ValueSet<V> = readonly V[];

export function valueSet<V>(values: Iterable<V>, compare: Compare<V>): ValueSet<V> {
  const sorted = [...values].sort(compare);
  return sorted.filter((value, i) => i === 0 || compare(sorted[i - 1] as V, value) !== 0);
}

/** Returns whether a list is in ascending order and has no duplicates. */
export function isValueSet<V>(list: readonly V[], compare: Compare<V>): boolean {
  return list.every((value, i) => i === 0 || compare(list[i - 1] as V, value) < 0);
}

/** Returns the first position, starting at `from`, whose value is not less than `value`. */
function findPosition<V>(set: ValueSet<V>, value: V, from: number, compare: Compare<V>): number {
  // Sets mostly overlap, so a walk over two of them usually finds the value at the first position.
  if (from >= set.length || compare(set[from] as V, value) >= 0) return from;
  let low = from + 1;
  let high = set.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (compare(set[middle] as V, value) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

export function hasValue<V>(set: ValueSet<V>, value: V, compare: Compare<V>): boolean {
  const at = findPosition(set, value, 0, compare);
  return at < set.length && compare(set[at] as V, value) === 0;
}

// The set operations return an operand itself if it equals the result, so that later comparisons take constant time.

/** Returns the values of `a` whose membership in `b` equals `isMember`. */
function select<V>(a: ValueSet<V>, b: ValueSet<V>, isMember: boolean, compare: Compare<V>): ValueSet<V> {
  if (a === b) return isMember ? a : [];
  if (b.length === 0) return isMember ? b : a;
  let at = 0;
  const selected = a.filter((value) => {
    at = findPosition(b, value, at, compare);
    const isFound = at < b.length && compare(b[at] as V, value) === 0;
    if (isFound) at++;
    return isFound === isMember;
  });
  return selected.length === a.length ? a : selected;
}

export function union<V>(a: ValueSet<V>, b: ValueSet<V>, compare: Compare<V>): ValueSet<V> {
  const added = difference(b, a, compare);
  if (added.length === 0) return a;
  if (a.length + added.length === b.length) return b;
  // The sort merges the two ascending runs in linear time.
  return a.concat(added).sort(compare);
}

export function intersection<V>(a: ValueSet<V>, b: ValueSet<V>, compare: Compare<V>): ValueSet<V> {
  return select(a, b, true, compare);
}

export function difference<V>(a: ValueSet<V>, b: ValueSet<V>, compare: Compare<V>): ValueSet<V> {
  return select(a, b, false, compare);
}

/** Splits `values` into nonempty groups. Two values share a group if they are members of exactly the same `sets`. */
export function groupByMembership<V>(
  values: ValueSet<V>,
  sets: readonly ValueSet<V>[],
  compare: Compare<V>,
): readonly ValueSet<V>[] {
  let groups = values.length === 0 ? [] : [values];
  if (values.length < 2) return groups;
  for (const set of new Set(sets)) {
    groups = groups.flatMap((group) => {
      const inside = intersection(group, set, compare);
      return inside.length === 0 || inside === group ? [group] : [inside, difference(group, inside, compare)];
    });
  }
  return groups;
}

/** Compares two sequences lexicographically. A proper prefix sorts first. */
export function compareSequences<V>(a: readonly V[], b: readonly V[], compare: Compare<V>): number {
  if (a === b) return 0;
  const shared = Math.min(a.length, b.length);
  for (let i = 0; i < shared; i++) {
    const order = compare(a[i] as V, b[i] as V);
    if (order !== 0) return order;
  }
  return a.length - b.length;
}

/** The kind of transaction that a forgery starts from, and the position at which it breaks its rule. */
export interface Variant {
  readonly version: number;
  /** A mixed transaction has a different token at each position. */
  readonly tokens: "MOB" | "eUSD" | "mixed";
  /** The kind of input at the position. The other inputs are ordinary. */
  readonly ring: "ordinary" | "presigned" | "partial fill";
  /** The first, middle or last input, output, ring member, range proof and batch entry. */
  readonly position: 0 | 1 | 2;
}

/** Every combination that the protocol allows. */
export const VARIANTS: readonly Variant[] = [0, 1, 2, 3, 4]
  .flatMap((version) =>
    (["MOB", "eUSD", "mixed"] as const).flatMap((tokens) =>
      (["ordinary", "presigned", "partial fill"] as const).flatMap((ring) =>
        ([0, 1, 2] as const).map((position) => ({ version, tokens, ring, position })),
      ),
    ),
  )
  .filter(({ version, tokens }) => version >= { MOB: 0, eUSD: 2, mixed: 3 }[tokens])
  .filter(({ version, ring }) => version >= 3 || ring === "ordinary");

export function describeVariant({ version, tokens, ring, position }: Variant): string {
  return `block version ${version}, ${tokens}, ${ring} ring, ${["first", "middle", "last"][position]}`;
}

/**
 * Returns up to `count` variants. Each pick adds the most values that are still missing, above all a new position, and
 * then the most new pairs of values. The seed breaks ties.
 */
export function sampleVariants(variants: readonly Variant[], count: number, seed: number): Variant[] {
  const start = seed % variants.length;
  const remaining = [...variants.slice(start), ...variants.slice(0, start)];
  const sample: Variant[] = [];
  const fields = ["position", "version", "tokens", "ring"] as const;
  const rate = (variant: Variant): number => {
    let score = 0;
    for (const a of fields) {
      const alike = sample.filter((other) => other[a] === variant[a]);
      if (alike.length === 0) score += a === "position" ? 100 : 20;
      score += fields.filter((b) => alike.every((other) => other[b] !== variant[b])).length;
    }
    return score;
  };
  while (sample.length < count && remaining.length > 0) {
    const scores = remaining.map(rate);
    sample.push(...remaining.splice(scores.indexOf(Math.max(...scores)), 1));
  }
  return sample;
}

export type Labels = Readonly<Record<string, string>>;

/** The value of one series at one time. */
export interface Point {
  readonly labels: Labels;
  readonly value: number;
}

/** A point of a named metric. */
export interface Sample extends Point {
  readonly name: string;
}

/** Parses metrics in the Prometheus text format, and skips lines that are not samples. */
export function parseSamples(text: string): Sample[] {
  return [...text.matchAll(/^([a-z_]\w*)(?:\{(.*)\})? (\S+)$/gm)].map(
    ([, name = "", labels = "", value]) => ({
      name,
      labels: Object.fromEntries(
        [...labels.matchAll(/(\w+)="((?:[^"\\]|\\.)*)"/g)].map(([, ...pair]) => pair),
      ),
      value: Number(value),
    }),
  );
}

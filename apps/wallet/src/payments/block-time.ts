import { locale } from "@mobilecoin-ts/ui/i18n";

/** The assumed time between blocks if the account's history is too short to measure it. */
const DEFAULT_BLOCK_SECONDS = 60;
const MIN_SAMPLE_BLOCKS = 20n;

interface ChainView {
  readonly blockIndex: bigint | undefined;
  readonly asOf: Date | undefined;
  /** The account's entries, newest first, with their times in Unix seconds. */
  readonly history: readonly { readonly blockIndex: bigint; readonly time?: bigint | undefined }[];
}

/** Returns the estimated time for a number of blocks, such as "2 hours". Blocks have no fixed interval. */
export function estimateDuration(blocks: bigint, view: ChainView): string {
  const minutes = (Number(blocks) * measureBlockSeconds(view)) / 60;
  const [value, unit] =
    minutes < 90
      ? [minutes, "minute"]
      : minutes < 48 * 60
        ? [minutes / 60, "hour"]
        : [minutes / (24 * 60), "day"];
  return Math.max(1, Math.round(value)).toLocaleString(locale.value, {
    style: "unit",
    unit,
    unitDisplay: "long",
  });
}

function measureBlockSeconds({ blockIndex = 0n, asOf, history }: ChainView): number {
  const sample = history.find((entry) => entry.time && blockIndex - entry.blockIndex >= MIN_SAMPLE_BLOCKS);
  if (sample === undefined || asOf === undefined) return DEFAULT_BLOCK_SECONDS;
  const elapsed = asOf.getTime() / 1000 - Number(sample.time);
  return elapsed > 0 ? elapsed / Number(blockIndex - sample.blockIndex) : DEFAULT_BLOCK_SECONDS;
}

import type { MapEntries } from "@mobilecoin-ts/fog-shards/internal";
import { formatCount } from "../planning/format-size.ts";

/** Returns the progress of each map of a part that is loading. */
export function describeLoading({ view, output, keyImage }: MapEntries, expectedEntries: number): string {
  const expected = formatCount(expectedEntries);
  const describe = (map: string, entries: number) =>
    entries < expectedEntries
      ? `${map} map: read ${formatCount(entries)} of ${expected} entries (${Math.floor((100 * entries) / expectedEntries)}%)`
      : `${map} map: read all ${formatCount(entries)} entries, building`;
  const maps: string[] = [];
  if (view !== undefined) maps.push(describe("view", view));
  if (output !== undefined) maps.push(describe("output", output));
  if (keyImage !== undefined)
    maps.push(`key image map: read ${formatCount(keyImage)} of at most ${expected} entries`);
  return `loading the ${maps.join("; ")}`;
}

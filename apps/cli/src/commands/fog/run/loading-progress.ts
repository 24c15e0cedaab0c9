import { formatCount } from "@mobilecoin-ts/fog-site/internal/planning";
import { CHAIN_METRICS } from "@mobilecoin-ts/service/internal";
import { selectGauge } from "../../../health/chain-queries.ts";
import { Query } from "../../../health/query.ts";
import { parseSamples } from "../../../health/samples.ts";

const { notReadyReason } = CHAIN_METRICS;
const LOADING = Query.select(notReadyReason.name, { [notReadyReason.label]: "loading" }).apply("==", 1);

/** Returns the progress of each map in a part's metrics, or undefined unless the part is loading. */
export function describeLoading(metrics: string, expectedEntries: number): string | undefined {
  const samples = parseSamples(metrics);
  if (LOADING.evaluate(samples).length === 0) return undefined;
  const read = (group: string, op: string) =>
    selectGauge(group, op)
      .evaluate(samples)
      .map(({ value }) => value);
  const describe = (map: string, entries: number) =>
    entries < expectedEntries
      ? `${map} map: read ${formatCount(entries)} of ${formatCount(expectedEntries)} entries (${Math.floor((100 * entries) / expectedEntries)}%)`
      : `${map} map: read all ${formatCount(entries)} entries, building`;
  const maps = [
    ...read("fog_view", "map_entries").map((entries) => describe("view", entries)),
    ...read("fog_ledger", "output_map_entries").map((entries) => describe("output", entries)),
    ...read("fog_ledger", "map_entries").map(
      (entries) =>
        `key image map: read ${formatCount(entries)} of at most ${formatCount(expectedEntries)} entries`,
    ),
  ];
  return maps.length === 0 ? undefined : `loading the ${maps.join("; ")}`;
}

/** Sample metrics of ingest servers, in the Prometheus text format. */

/** A server's takeover reason for each outstanding key. */
type Reasons = Readonly<Record<string, string>>;

/** Returns the metrics of an ingest server: its mode, its keys and whether it could take over. */
export function listIngestMetrics(reasons: Reasons): string[] {
  const isActive = Object.values(reasons).includes("active");
  return [
    `fog_ingest_gauge{op="mode_is_active"} ${Number(isActive)}`,
    `fog_ingest_gauge{op="mode_is_idle"} ${Number(!isActive)}`,
    ...Object.entries(reasons).map(
      ([key, reason]) => `fog_ingest_key_held{ingress_key="${key}"} ${Number(reason !== "noKey")}`,
    ),
    ...Object.entries(reasons).map(
      ([key, reason]) =>
        `fog_ingest_can_take_over{ingress_key="${key}",reason="${reason}"} ${Number(reason === "none")}`,
    ),
  ];
}

/** Returns the metrics of a healthy host of `fog run` on PostgreSQL, with the given ingest servers. */
export function listHostMetrics(...servers: Reasons[]): string[] {
  return [
    ...["chain", "ingest", "report", "view", "ledger"].map((part) => `fog_part_up{part="${part}"} 1`),
    ...["run", "chain", "ingest", "view", "ledger"].map((part) => `mobilecoin_build_info{part="${part}"} 1`),
    ...["ingest", "report", "view"].map((part) => `fog_recovery_db_reachable{part="${part}"} 1`),
    'chain_served_blocks{part="view",role="fog-view"} 9',
    ...servers.flatMap((reasons, slot) =>
      listIngestMetrics(reasons).map((line) => line.replace("{", `{part="ingest-${slot}",`)),
    ),
  ];
}

/** Returns the metrics of a host during a rotation, given its takeover reasons for the old key and the new key. */
export function listRotatingHostMetrics(outgoing: string, incoming: string): string[] {
  return listHostMetrics({ "01": outgoing, "02": "noKey" }, { "01": "noKey", "02": incoming });
}

/** The metrics of two Fog hosts in each likely outage. Host `a` is scanning and runs the database. Outages start at minute 5. */

export const MINUTES = 40;
const START = 5;
const BLOCKS_PER_MINUTE = 20;

export interface Outage {
  readonly name: string;
  /** The values of each series in promtool's notation, with one per minute. */
  readonly series: Readonly<Record<string, string>>;
  /** The minute from which cron raises `FogBackupFailed`. */
  readonly backupFailsAt?: number;
  readonly pages: readonly string[];
}

const countBlocks = (minute: number) => 1_000 + minute * BLOCKS_PER_MINUTE;
const STUCK = countBlocks(START - 1);

function describeHost(isActive: boolean, blocks: number) {
  return {
    isUp: true,
    isActive,
    network: blocks,
    chain: blocks,
    scanned: blocks,
    view: blocks,
    ledger: blocks,
    hasDatabase: true,
    hasArchives: true,
    isArchiving: true,
    hasRootKey: false,
    /** The role that is not ready, and its reason. */
    unready: [] as readonly string[],
  };
}

type Host = ReturnType<typeof describeHost>;
type Change = (host: "a" | "b", minute: number) => Partial<Host>;

function listSamples(host: Host): [name: string, labels: string, value: number | boolean][] {
  if (!host.isUp) return [["up", "", 0]];
  const { isActive, hasDatabase, hasArchives, chain, scanned } = host;
  const heights = {
    "fog-view": host.view,
    "fog-ledger": host.ledger,
    ...(isActive && { "fog-ingest": scanned }),
  };
  const [role, reason] = host.unready;
  const key = 'part="ingest-0",ingress_key="01"';
  const obstacle = isActive ? "active" : hasDatabase ? "" : "database";
  const samples: ReturnType<typeof listSamples> = [
    ["up", "", 1],
    ["fog_root_key_on_host", 'part="run"', host.hasRootKey],
    ["ledger_db_gauge", 'part="chain",op="num_blocks"', chain],
    ["chain_served_blocks", 'part="chain",role="ledger-sync"', chain],
    ["chain_served_blocks", 'part="chain",role="watcher"', chain],
    ["chain_network_blocks", 'part="chain",role="ledger-sync"', host.network],
    ["ledger_sync_stalled", 'part="chain",cause="archives"', !hasArchives && chain < host.network],
    ["watcher_peer_gauge", 'part="chain",op="is_readable",remote_responder_id="archive"', hasArchives],
    [
      "watcher_peer_gauge",
      'part="chain",op="watcher_blocks_synced",remote_responder_id="archive"',
      chain - 1,
    ],
    ["fog_ingest_gauge", 'part="ingest-0",op="mode_is_active"', isActive],
    ["fog_ingest_gauge", 'part="ingest-0",op="mode_is_idle"', !isActive],
    ["fog_ingest_gauge", 'part="ingest-0",op="last_published_pubkey_expiry"', scanned + 100],
    ["fog_ingest_key_held", key, 1],
    ["fog_ingest_can_take_over", `${key},reason="${obstacle}"`, obstacle === ""],
    ["fog_report_served_expiry", 'part="report"', scanned + 100],
  ];
  for (const part of ["chain", "ingest", "report", "view", "ledger"])
    samples.push(["fog_part_up", `part="${part}"`, 1], ["mobilecoin_build_info", `part="${part}"`, 1]);
  for (const part of ["ingest", "report", "view"]) {
    samples.push(
      ["fog_recovery_db_reachable", `part="${part}"`, hasDatabase],
      ["fog_recovery_db_connections_lost", `part="${part}"`, !hasDatabase],
      ["fog_recovery_db_archiving_failing", `part="${part}"`, !host.isArchiving],
    );
  }
  for (const [name, blocks] of Object.entries(heights)) {
    const labels = `part="${name.replace("fog-", "").replace("ingest", "ingest-0")}",role="${name}"`;
    samples.push(["chain_served_blocks", labels, blocks]);
    if (name === role) samples.push(["chain_not_ready", `${labels},reason="${reason}"`, 1]);
  }
  return samples;
}

function record(change: Change, blocksAt = countBlocks): Outage["series"] {
  const series = new Map<string, (number | "stale")[]>();
  for (let minute = 0; minute <= MINUTES; minute++) {
    for (const name of ["a", "b"] as const) {
      const host = {
        ...describeHost(name === "a", blocksAt(minute)),
        ...(minute >= START && change(name, minute)),
      };
      for (const [metric, labels, value] of listSamples(host)) {
        const id = `${metric}{job="fog",instance="${name}",${labels}}`;
        const values = series.get(id) ?? Array<number | "stale">(MINUTES + 1).fill("stale");
        values[minute] = Number(value);
        series.set(id, values);
      }
    }
  }
  return Object.fromEntries([...series].map(([id, values]) => [id, values.join(" ")]));
}

const NO_DATABASE = { hasDatabase: false, scanned: STUCK, view: STUCK };
const NO_ARCHIVES = { hasArchives: false, chain: STUCK, scanned: STUCK, view: STUCK, ledger: STUCK };

/** Returns an outage in which one of `a`'s enclaves is frozen for a minute, and then loads. */
function freeze(part: "view" | "ledger", loadingMinutes: number): Change {
  return (host, minute) => {
    if (host === "b" || minute > START + loadingMinutes) return {};
    if (minute === START) return { [part]: STUCK, unready: [`fog-${part}`, "enclaveSilent"] };
    return { [part]: minute, unready: [`fog-${part}`, "loading"] };
  };
}

export const OUTAGES: readonly Outage[] = [
  { name: "nothing fails", series: record(() => ({})), pages: [] },
  {
    name: "the chain is idle",
    series: record(
      () => ({}),
      () => STUCK,
    ),
    pages: [],
  },
  {
    name: "the machine without the database is lost",
    series: record((host) => ({ isUp: host === "a" })),
    pages: ["NoIngestBackup"],
  },
  {
    name: "the scanning machine is lost, and the database is elsewhere",
    series: record((host) => ({ isUp: host === "b", isActive: true })),
    pages: ["NoIngestBackup"],
  },
  {
    name: "the database's machine is lost",
    series: record((host) => ({ ...NO_DATABASE, isUp: host === "b" })),
    pages: ["RecoveryDatabaseIsUnreachable"],
  },
  {
    name: "the database is down",
    series: record(() => NO_DATABASE),
    backupFailsAt: START,
    pages: ["RecoveryDatabaseIsUnreachable"],
  },
  {
    name: "the database returns, and the servers take two minutes to catch up",
    series: record((_, minute) => (minute < 17 ? { ...NO_DATABASE, hasDatabase: minute >= 15 } : {})),
    pages: ["RecoveryDatabaseIsUnreachable"],
  },
  {
    name: "the backup storage hangs",
    series: record((_, minute) => ({ isArchiving: minute < START + 2 })),
    backupFailsAt: START + 1,
    pages: ["RecoveryDatabaseArchivingFails"],
  },
  {
    name: "only the backup fails",
    series: record(() => ({})),
    backupFailsAt: START,
    pages: ["FogBackupFailed"],
  },
  {
    name: "the archives are stalled",
    series: record(() => ({ ...NO_ARCHIVES, unready: ["fog-ledger", "farBehind"] })),
    pages: ["LedgerSyncIsStalled"],
  },
  {
    name: "the archives are unreachable on an idle chain",
    series: record(
      () => NO_ARCHIVES,
      () => STUCK,
    ),
    pages: ["WatcherReadsNoArchive"],
  },
  { name: "a frozen enclave restarts quickly", series: record(freeze("view", 1)), pages: [] },
  { name: "a frozen view loads for long", series: record(freeze("view", 25)), pages: ["ViewIsStuck"] },
  {
    name: "a frozen ledger loads for long",
    series: record(freeze("ledger", 25)),
    pages: ["FogLedgerIsBehind"],
  },
  {
    name: "the ingest enclave is in an endless loop",
    series: record((host) => ({
      scanned: STUCK,
      view: STUCK,
      unready: host === "a" ? ["fog-ingest", "enclaveSilent"] : [],
    })),
    pages: ["IngestIsBehind"],
  },
  {
    name: "one host loses its archives, and the other's view fails later",
    series: record((host, minute) => {
      if (host === "b") return { hasArchives: false, chain: STUCK, ledger: STUCK };
      return minute < 20 ? {} : { view: countBlocks(20) };
    }),
    pages: ["LedgerSyncIsStalled", "ViewIsStuck"],
  },
  {
    name: "a host keeps the root key",
    series: record((host) => ({ hasRootKey: host === "a" })),
    pages: ["RootKeyIsOnHost"],
  },
];

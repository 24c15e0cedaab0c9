/** Builds the reference of the servers' metrics, Fog's readiness reasons, and the fields of a node's status. */
import { join } from "node:path";
import { READINESS_REASONS } from "../../deploy/monitoring/readiness-reasons.ts";
import { readProductSources } from "../checks/name-uses.ts";
import { formatGeneratedPage, formatTable, joinParagraphs } from "../reference/markdown.ts";
import { type DeclaredMetric, listMetrics } from "./metric-declarations.ts";

export const METRICS_PAGE = join(import.meta.dirname, "../../docs/reference/metrics.md");

interface Section {
  readonly title: string;
  /** Matches the files that declare the section's metrics. A file belongs to the first section that matches it. */
  readonly paths: RegExp;
  readonly note?: string;
}

const SECTIONS: readonly Section[] = [
  {
    title: "Position on the chain",
    paths: /^packages\/node\/service\/src\/chain\//,
    note: "Every server that follows the chain exports these metrics, and each is absent while it does not apply. `role` is `validator`, `ledger-sync`, `distribution`, `watcher`, `explorer`, `wallet-service`, `fog-ingest`, `fog-view`, `fog-view-router`, `fog-ledger` or `fog-ledger-router`. A process can have several roles, a combined Fog server has the role of its store, and an idle ingest server has none. See also the [components](alerts.md#find-the-component-at-fault) and the [readiness reasons](#readiness).",
  },
  {
    title: "gRPC calls",
    paths: /^packages\/node\/service\/src\/server\/service-metrics/,
    note: "`PREFIX` is `consensus_service`, `fog_ingest_service`, `fog_view_service`, `fog_ledger_service` or `fog_report_service` for the calls of that service. For other calls, such as health checks, it is the reference program's name and `_grpc`, as in `fog_view_router_grpc`. Errors and status codes are also counted under that second prefix.",
  },
  {
    title: "All servers",
    paths: /^packages\/node\/service\//,
    note: "Servers export those of these metrics that apply to them, and the standard `process_…` and `nodejs_…` metrics of prom-client.",
  },
  { title: "Consensus nodes", paths: /^packages\/node\/consensus\// },
  { title: "Ledgers and ledger sync", paths: /^packages\/node\/ledger-sync\/src\/sync\// },
  { title: "Ledger distribution", paths: /^packages\/node\/ledger-sync\/src\/publish\// },
  { title: "Archive watcher", paths: /^packages\/node\/ledger-sync\/src\/watcher\// },
  {
    title: "Fog hosts",
    paths: /^packages\/operations\/src\/fog-host\//,
    note: "A host of `mobilecoin fog run` is one target, which also exports the metrics of its servers. Their `part` label is `run`, `chain`, `report`, `view`, `ledger`, `ingest`, or `ingest-N` for the server of each ingress key. `fog_host_in_service` is served only on the private port, for the other hosts.",
  },
  { title: "Fog overseer", paths: /^packages\/fog\/ingest\/src\/overseer\// },
  {
    title: "Fog ingest",
    paths: /^packages\/fog\/ingest\//,
    note: '`fog_ingest{op="takeover_count"}` counts all takeovers, including those after a requested shutdown, which do not count toward the backoff.',
  },
  { title: "Fog view and Fog ledger", paths: /^packages\/fog\/(?:view|ledger|shards)\// },
  { title: "Fog report server", paths: /^packages\/fog\/report\// },
  { title: "Fog's recovery database", paths: /^packages\/fog\/recovery\// },
  { title: "Wallet service", paths: /^packages\/wallet\/service\// },
  { title: "Gateway", paths: /^packages\/operations\/src\/gateway\// },
  { title: "Explorer", paths: /^packages\/node\/explorer-api\// },
  { title: "Fog test client and light client relayer", paths: /^apps\/cli\/.*\/(?:fog-test|light)-client\// },
];

const DIFFERENCES = [
  "`…_num_error` and `…_num_status_code` are exported under the service's name as well as the program's.",
  "The operations `catchup_initiated`, `attestation_initiated`, `scp_messages_dropped_due_to_invalid_prev_block_id`, `prev_slot_num_…_nominated` and `prev_slot_nomination_round` of `consensus_scp` and its gauge have values, although the reference never sets them.",
  "`…_message_size` is omitted, because the reference records no values.",
  "`fog_test_client` has only `tx_success_count`, `tx_failure_count` and `last_polling_successful`, and `test_client_balance…` is omitted.",
  "A node's `status.version` and `GIT_COMMIT` identify the mobilecoin-ts build.",
];

const STATUS_SOURCES = ["node-status.ts", "listen.ts"].map(
  (file) => `packages/node/consensus/src/node/start/${file}`,
);

/** Returns the page. Throws if a metric belongs to no section. */
export function buildMetricsPage(): string {
  const metrics = Map.groupBy(
    listMetrics().toSorted((a, b) => (a.name < b.name ? -1 : 1)),
    findSection,
  );
  const reasons = Object.entries(READINESS_REASONS).map(([reason, { servers, meaning }]) => [
    `\`${reason}\``,
    servers,
    meaning,
  ]);
  return formatGeneratedPage(
    "Metrics",
    "Servers export these Prometheus metrics at `GET /metrics`. Metrics that the reference implementation also has keep its names, with a few [differences](#differences-from-the-reference). To collect them, see [Monitoring](../operators/monitoring.md).",
    "If a scrape target has a label such as `role` or `kind`, Prometheus renames the server's label to `exported_role` or `exported_kind`. The alerting rules accept both names.",
    ...SECTIONS.flatMap((section) => [
      `## ${section.title}`,
      section.note ?? "",
      ...(metrics.get(section) ?? []).map(formatMetric),
    ]),
    "## Readiness",
    "A Fog server's gRPC health check reports `NOT_SERVING` until the server has caught up once, and whenever it cannot answer. Later lag only raises an alert, because a shared cause would otherwise remove every replica from the load balancer at once. Probes that restart a server must use the unaffected `liveness` service.",
    "`chain_not_ready` reports the `reason`:",
    formatTable(["Reason", "Servers", "Meaning"], reasons),
    "Routers prefer the most current replicas, and recover automatically. Idle ingest servers have the health check, but no `chain_` metrics.",
    "A report server is `NOT_SERVING` without the database, and at startup until the standbys have confirmed the reports. Other servers keep their status without the database, and view servers serve the records that they have loaded.",
    "## Consensus node status",
    "A node's configuration, which `mobilecoin admin-http-gateway` serves, has a `status` object. These are its main fields:",
    formatTable(["Field", "Value"], listStatusFields()),
    "## Differences from the reference",
    DIFFERENCES.map((difference) => `- ${difference}`).join("\n"),
  );
}

function findSection({ name, path }: DeclaredMetric): Section {
  const section = SECTIONS.find(({ paths }) => paths.test(path));
  if (section === undefined)
    throw new Error(`${path}: ${name} belongs to no section; add one to metrics-page.ts`);
  return section;
}

function formatMetric({ name, type, labels, help }: DeclaredMetric): string {
  const list = labels.map((label) => `\`${label}\``).join(", ");
  const kind = labels.length === 0 ? `A ${type}.` : `A ${type} by ${list}.`;
  return joinParagraphs(`### ${name}`, `${kind} ${help.replace(/\.?$/, ".")}`);
}

/** Returns the name and the docstring of each documented field in a node's status. */
function listStatusFields(): string[][] {
  const sources = new Map(readProductSources());
  return STATUS_SOURCES.flatMap((path) => {
    const fields = [...(sources.get(path) ?? "").matchAll(/\/\*\*((?:(?!\*\/).)*)\*\/\s+([a-z_]+):/gs)];
    if (fields.length === 0) throw new Error(`${path}: expected fields of a node's status, with docstrings`);
    return fields.map(([, comment = "", name]) => [`\`${name}\``, comment.replace(/\n\s*\*?/g, " ").trim()]);
  });
}

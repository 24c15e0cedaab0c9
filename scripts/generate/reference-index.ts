/** Builds the first page of the reference. */
import { formatGeneratedPage, formatTable } from "../reference/markdown.ts";

export const REFERENCE_INDEX = new URL("../../docs/reference/README.md", import.meta.url);

const REFERENCE_PARTS: readonly (readonly [page: string, title: string, contents: string])[] = [
  ["sdk/README.md", "SDK", "The functions, types and errors of the wallet and of the service's client"],
  ["http.md", "HTTP API", "The wallet service's routes and webhooks"],
  ["json-rpc.md", "JSON-RPC", "The wallet service's methods, and how they differ from full-service's"],
  ["mobilecoind.md", "mobilecoind", "The calls that differ from those of the Rust program"],
  ["explorer-http.md", "Explorer API", "The explorer's routes"],
  ["cli/README.md", "CLI", "Every command, with its options"],
  [
    "rust-programs.md",
    "Rust programs",
    "The command for each program of the Rust implementation, and how its flags differ",
  ],
  ["fog-settings.md", "Fog settings", "The keys of `fog.toml`, and the playbook's variables"],
  ["helm-values.md", "Helm values", "The chart's settings"],
  ["fog-alerts.md", "Fog errors and alerts", "The response to each of Fog's alerts and log messages"],
  ["alerts.md", "Errors and alerts", "The response to each alert and log message of the other servers"],
  ["metrics.md", "Metrics", "Every server's Prometheus metrics"],
];

export function buildReferenceIndex(): string {
  return formatGeneratedPage(
    "Reference",
    "These pages are generated from the code, and the [compatibility policy](../releases.md#compatibility-policy) covers them.",
    formatTable(
      ["Page", "Contents"],
      REFERENCE_PARTS.map(([page, title, contents]) => [`[${title}](${page})`, contents]),
    ),
  );
}

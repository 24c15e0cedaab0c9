import { isAbsolute } from "node:path";
import { type Logger, type MetricsRegistry, watchResources } from "@mobilecoin-ts/service";

/** The options that specify where a server stores data. They have the same names in every command. */
const DATA_OPTIONS: ReadonlySet<string> = new Set([
  "dest",
  "indexDb",
  "ledgerDb",
  "ledgerPath",
  "mobilecoindDb",
  "scpDebugDump",
  "sealedBlockSigningKey",
  "stateFile",
  "walletDb",
  "watcherDb",
]);

/** Watches a server's open files, and the disks that its parsed command-line options refer to, until disposal. */
export function watchServerResources(options: object, logger: Logger, metrics?: MetricsRegistry): Disposable {
  const paths = Object.entries(options).flatMap(([name, value]: [string, unknown]) =>
    DATA_OPTIONS.has(name) && typeof value === "string" && isLocal(value) ? [value] : [],
  );
  return watchResources({ paths, logger, metrics });
}

/** Returns false for URLs, which are not on a local disk and may contain credentials. */
function isLocal(location: string): boolean {
  return isAbsolute(location) || !location.includes("://");
}

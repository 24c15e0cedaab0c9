/** A kind of server that runs as a systemd service. */
export interface ServerKind {
  /** The unit name, without the `mobilecoin-` prefix. */
  readonly unit: string;
  /** The subcommand that follows `mobilecoin`. */
  readonly command: string;
  readonly description: string;
  /** True if the server has an enclave, which needs access to the SGX devices when it runs on hardware. */
  readonly hasEnclave: boolean;
}

function kind(command: string, description: string, hasEnclave = false): ServerKind {
  return { unit: command.replace(" serve", ""), command, description, hasEnclave };
}

/** Every server that has a systemd unit. */
export const SERVERS: readonly ServerKind[] = [
  kind("consensus-node", "MobileCoin consensus node", true),
  kind("ledger-distribution", "MobileCoin block publisher"),
  kind("ledger-sync", "MobileCoin ledger sync"),
  kind("watcher serve", "MobileCoin watcher"),
  kind("explorer", "MobileCoin explorer"),
  kind("wallet-service", "MobileCoin wallet service"),
  kind("mobilecoind", "mobilecoind"),
  kind("admin-http-gateway", "MobileCoin admin and metrics gateway"),
  kind("fog-ingest-server", "MobileCoin Fog ingest server", true),
  kind("fog-report-server", "MobileCoin Fog report server"),
  kind("fog-view", "MobileCoin Fog view server", true),
  kind("fog-view-router", "MobileCoin Fog view router", true),
  kind("fog-view-store", "MobileCoin Fog view store", true),
  kind("fog-ledger", "MobileCoin Fog ledger server", true),
  kind("fog-ledger-router", "MobileCoin Fog ledger router", true),
  kind("key-image-store", "MobileCoin Fog key image store", true),
  kind("fog-overseer", "MobileCoin Fog overseer"),
];

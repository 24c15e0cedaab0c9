/** Starts the servers that wallets use, on the loopback interface. Each loads its package only when it is needed. */
import type { BlockProvider } from "@mobilecoin-ts/fog-blocks";
import type { FogLedgerOptions } from "@mobilecoin-ts/fog-ledger";
import type { ReportServerOptions } from "@mobilecoin-ts/fog-report";
import type { ShardServer, ShardServerOptions } from "@mobilecoin-ts/fog-shards";
import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import type { RunningServer, Sleep } from "@mobilecoin-ts/service";
import { type ServiceKind, ServiceUri } from "@mobilecoin-ts/wire";

/** A server's options with a port instead of a URI. By default, the system assigns the port. */
type OnLoopback<Options> = Omit<Options, "listen"> & { readonly port?: number };

interface MapServerOptions extends OnLoopback<ShardServerOptions> {
  readonly responderId: string;
  readonly mapCapacity: number;
  readonly growsAutomatically?: boolean;
  readonly partitions?: number;
  readonly pollIntervalMs?: number;
  readonly pollSleep?: Sleep;
}

export async function startView(
  options: MapServerOptions & { readonly database: RecoveryDatabase },
): Promise<ShardServer> {
  const { startFogView } = await import("@mobilecoin-ts/fog-view");
  return startFogView({ ...options, listen: createLoopbackUri("fogView", options.port) });
}

export async function startLedger(
  options: MapServerOptions &
    Pick<FogLedgerOptions, "findSigner"> & {
      readonly provider: BlockProvider;
      readonly obliviousOutputs: number;
    },
): Promise<ShardServer> {
  const { startFogLedger } = await import("@mobilecoin-ts/fog-ledger");
  return startFogLedger({ ...options, listen: createLoopbackUri("fogLedger", options.port) });
}

export async function startReport(options: OnLoopback<ReportServerOptions>): Promise<RunningServer> {
  const { startReportServer } = await import("@mobilecoin-ts/fog-report");
  return startReportServer({ ...options, listen: createLoopbackUri("fogReport", options.port) });
}

export function createLoopbackUri(kind: ServiceKind, port = 0): ServiceUri {
  return ServiceUri.fromResponderId(kind, `127.0.0.1:${port}`, false);
}

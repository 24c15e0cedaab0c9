import {
  buildInfoRoutes,
  healthRoutes,
  type ServerOptions,
  startServer,
  textAnswer,
} from "@mobilecoin-ts/service";
import { FogLedgerWaitAPI, FogViewWaitAPI } from "@mobilecoin-ts/wire/gen/block_wait_pb";
import {
  FogBlockAPI,
  FogKeyImageAPI,
  FogMerkleProofAPI,
  FogUntrustedTxOutApi,
  LedgerAPI,
} from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { FogViewAPI, FogViewRouterAPI } from "@mobilecoin-ts/wire/gen/fog_view_pb";
import { ReportAPI } from "@mobilecoin-ts/wire/gen/report_pb";
import { type FindPort, Relay } from "./relay.ts";

const VIEW_SERVICES = [FogViewAPI, FogViewRouterAPI, FogViewWaitAPI];
const LEDGER_SERVICES = [
  FogKeyImageAPI,
  LedgerAPI,
  FogMerkleProofAPI,
  FogBlockAPI,
  FogUntrustedTxOutApi,
  FogLedgerWaitAPI,
];
const GRACE_MS = 2_000;

interface PublicPortOptions
  extends Pick<ServerOptions, "listen" | "logger" | "metrics" | "heldMetrics" | "cors"> {
  readonly report: FindPort;
  /** The responder id of the view and ledger servers must be this port's public address. */
  readonly view: FindPort;
  readonly ledger: FindPort;
  /** Returns whether a load balancer should send wallets here. */
  readonly isReady: () => boolean;
}

/**
 * Serves reports, Fog view and Fog ledger at one address, as the official phone SDKs require.
 *
 * @throws ServiceError `Listen`, `TlsFiles`
 */
export async function startPublicPort(options: PublicPortOptions): Promise<AsyncDisposable> {
  const { report, view, ledger, isReady, ...server } = options;
  await using parts = new AsyncDisposableStack();
  const relay = parts.use(new Relay());
  const health = async () => (isReady() ? textAnswer(200, "ready\n") : textAnswer(503, "not ready\n"));
  const listener = await startServer({
    ...server,
    holdsRequests: true,
    pages: new Map([["/health", health]]),
    routes(router) {
      relay.add(router, ReportAPI.methods, report);
      for (const { methods } of VIEW_SERVICES) relay.add(router, methods, view);
      for (const { methods } of LEDGER_SERVICES) relay.add(router, methods, ledger);
      healthRoutes(router, { status: () => (isReady() ? "SERVING" : "NOT_SERVING") });
      buildInfoRoutes(router);
    },
  });
  parts.defer(() => listener.close({ graceMs: GRACE_MS }));
  return parts.move();
}

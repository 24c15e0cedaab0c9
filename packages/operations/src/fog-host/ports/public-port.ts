import { hexToBytes } from "@mobilecoin-ts/crypto";
import { addWaitService, type WaitApi } from "@mobilecoin-ts/fog-shards/internal";
import {
  buildInfoRoutes,
  healthRoutes,
  requestChecks,
  type ServerOptions,
  startServer,
  textAnswer,
  tokenCredentials,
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
import { type ClientSecrets, createClientAuthenticator } from "./client-tokens.ts";
import { type FindPort, Relay } from "./relay.ts";
import { SharedWait } from "./shared-wait.ts";

const VIEW_SERVICES = [FogViewAPI, FogViewRouterAPI];
const LEDGER_SERVICES = [FogKeyImageAPI, LedgerAPI, FogMerkleProofAPI, FogBlockAPI, FogUntrustedTxOutApi];
const GRACE_MS = 2_000;

interface PublicPortOptions
  extends Pick<ServerOptions, "listen" | "logger" | "metrics" | "limitMetrics" | "cors"> {
  readonly report: FindPort;
  /** The responder id of the view and ledger servers must be this port's public address. */
  readonly view: FindPort;
  readonly ledger: FindPort;
  /** The chain id that the view and ledger servers check. */
  readonly chainId: string;
  /** The secrets of the tokens that the view and ledger servers require. */
  readonly clientSecrets: ClientSecrets | undefined;
  /** Returns whether a load balancer should send wallets here. */
  readonly isReady: () => boolean;
  /** Returns whether users can sync and be paid, for outside monitors. It is called for every request, so it must be cheap. */
  readonly isAvailable?: () => boolean;
}

/**
 * Serves reports, Fog view and Fog ledger at one address, as the official phone SDKs require. All of a host's wallet
 * connections share this process's thread, so a site with more users than one core can serve needs separate servers.
 *
 * @throws ServiceError `Listen`, `TlsFiles`
 */
export async function startPublicPort(options: PublicPortOptions): Promise<AsyncDisposable> {
  const { report, view, ledger, chainId, clientSecrets, isReady, isAvailable, ...server } = options;
  const secret = clientSecrets && hexToBytes(clientSecrets[0]);
  const checks = requestChecks({ chainId, authenticator: createClientAuthenticator(clientSecrets) });
  const access = {
    chainId,
    ...(secret && { credentials: tokenCredentials({ username: "public-port", secret }) }),
  };

  await using parts = new AsyncDisposableStack();
  const relay = parts.use(new Relay());
  const health = async () => (isReady() ? textAnswer(200, "ready\n") : textAnswer(503, "not ready\n"));
  const pages = new Map([["/health", health]]);
  if (isAvailable !== undefined) {
    pages.set("/health/users", async () =>
      isAvailable() ? textAnswer(200, "available\n") : textAnswer(503, "unavailable\n"),
    );
  }
  const listener = await startServer({
    ...server,
    holdsRequests: true,
    isDraining: () => !isReady(),
    pages,
    routes(router) {
      relay.add(router, ReportAPI.methods, report);
      for (const { methods } of VIEW_SERVICES) relay.add(router, methods, view);
      for (const { methods } of LEDGER_SERVICES) relay.add(router, methods, ledger);
      const shareWait = (api: WaitApi, findPort: FindPort): void => {
        const wait = parts.use(new SharedWait(api, findPort, access));
        addWaitService(router, api, checks, () => wait.status, {
          refreshStatus: (context) => wait.join(context),
          readContents: () => wait.contents,
        });
      };
      shareWait(FogViewWaitAPI, view);
      shareWait(FogLedgerWaitAPI, ledger);
      healthRoutes(router, { status: () => (isReady() ? "SERVING" : "NOT_SERVING") });
      buildInfoRoutes(router);
    },
  });
  parts.defer(() => listener.close({ graceMs: GRACE_MS }));
  return parts.move();
}

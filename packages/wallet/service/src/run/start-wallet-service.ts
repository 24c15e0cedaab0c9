import { lmdbStore } from "@mobilecoin-ts/sdk/files";
import { type ListenAddress, type Logger, MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import type { WalletEngine } from "../engine/engine.ts";
import { type EngineOptions, openEngine } from "../engine/open-engine.ts";
import type { ServiceServerOptions } from "../json-rpc/server/service-server.ts";
import type { NetworkFacts } from "../json-rpc/service-facts.ts";
import { startJsonRpc } from "../json-rpc/start-json-rpc.ts";
import { known } from "../json-rpc/values/known.ts";
import { storeFolderOf, takeFolder, waitForFolder } from "../keeping/service-folder.ts";
import { guardCalls } from "../mobilecoind/guard-calls.ts";
import { startMobilecoindJson } from "../mobilecoind/json/gateway.ts";
import { Mobilecoind } from "../mobilecoind/mobilecoind.ts";
import { startMobilecoind } from "../mobilecoind/start-mobilecoind.ts";
import { type GuardedOptions, openGuarded } from "../open-guarded.ts";
import type { ForeignWallet } from "../takeover/foreign-wallet.ts";
import { takeOver } from "../takeover/take-over.ts";
import { observeEngine } from "./engine-metrics.ts";
import { statusPages } from "./status-pages.ts";

export interface WalletServiceOptions
  extends Pick<EngineOptions, "passphrase" | "network" | "merging" | "scryptCostLog2">,
    Pick<GuardedOptions, "apiKey" | "depositsWebhookUrl">,
    Pick<ServiceServerOptions, "host" | "port" | "allowedOrigins" | "allowedHosts"> {
  /** Holds all that the service keeps; made where there is none. */
  readonly folder: string;
  /** Waits while another service has the folder, and then goes on where that was ended; until the signal aborts. */
  readonly standby?: { readonly signal?: AbortSignal };
  /** What another program had: see `takeOver`. */
  readonly takesOver?: ForeignWallet;
  /** What `get_network_status` tells of the network. */
  readonly facts?: Partial<NetworkFacts>;
  /** Where mobilecoind's API is served by gRPC; nowhere unless given. */
  readonly mobilecoind?: ServiceUri | ListenAddress;
  /** Where the same is served as JSON; nowhere unless given. */
  readonly mobilecoindJson?: Pick<ServiceServerOptions, "host" | "port">;
  readonly metrics?: MetricsRegistry;
  readonly logger?: Logger;
}

export interface WalletService extends AsyncDisposable {
  readonly engine: WalletEngine;
  /** Of the JSON-RPC API, the feeds and `/metrics`. */
  readonly url: string;
  /** Takes no more calls, lets those in work finish, and stores what is known. Payments go on at the next start. */
  close(): Promise<void>;
}

/**
 * Starts the whole wallet service: its engine, all its APIs, what guards them, feeds, webhooks and metrics.
 *
 * @throws WalletServiceError `InUse` while another process has the folder, and as `openEngine`; ServiceError `Listen`
 */
export async function startWalletService(options: WalletServiceOptions): Promise<WalletService> {
  const {
    folder,
    facts = {},
    host,
    port,
    allowedOrigins,
    allowedHosts,
    mobilecoind,
    mobilecoindJson,
  } = options;
  const { metrics = new MetricsRegistry(), logger = silentLogger } = options;
  await using parts = new AsyncDisposableStack();
  const lock =
    options.standby === undefined ? takeFolder(folder) : await waitForFolder(folder, options.standby);
  parts.adopt(lock, (taken) => taken.close());
  const store = lmdbStore(storeFolderOf(folder));
  parts.defer(() => store.close());
  const engine = parts.use(await openEngine({ ...options, store }));
  if (options.takesOver !== undefined) await takeOver(engine, options.takesOver);
  parts.defer(observeEngine(engine, metrics, logger));
  const guarded = parts.use(await openGuarded({ ...options, engine, logger }));
  const http = parts.use(
    await startJsonRpc({
      ...known({ host, port, allowedOrigins, allowedHosts }),
      ...{ guard: guarded.guard, network: facts, metrics, logger },
      pages: { ...guarded.pages, ...statusPages(metrics) },
      upgrades: guarded.upgrades,
    }),
  );
  if (mobilecoind !== undefined || mobilecoindJson !== undefined) {
    const daemon = new Mobilecoind({
      engine,
      chainId: facts.chainId ?? "",
      peers: (facts.peers ?? []).map((uri) => new ServiceUri("consensusClient", uri)),
      interceptors: [guardCalls(guarded.guard)],
    });
    if (mobilecoind !== undefined) {
      parts.use(await startMobilecoind({ mobilecoind: daemon, listen: mobilecoind, logger, metrics }));
    }
    if (mobilecoindJson !== undefined) {
      const clientFor = (apiKey: string | undefined) => daemon.clientFor(apiKey);
      parts.use(
        await startMobilecoindJson({
          ...known({ ...mobilecoindJson, allowedOrigins, allowedHosts }),
          ...{ client: clientFor, guard: guarded.guard, logger },
        }),
      );
    }
  }
  // Servers wait for streams, which would go on for ever.
  parts.defer(() => guarded.close());
  const running = parts.move();
  const close = () => running.disposeAsync();
  return { engine, url: http.url, close, [Symbol.asyncDispose]: close };
}

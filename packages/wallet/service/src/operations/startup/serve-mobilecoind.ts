import type { ListenAddress } from "@mobilecoin-ts/service";
import { type Logger, type MetricsRegistry, ServiceError } from "@mobilecoin-ts/service";
import type { HttpServer } from "@mobilecoin-ts/service/http";
import { ServiceUri } from "@mobilecoin-ts/wire";
import type { NetworkFacts } from "../../api/json-rpc/service-facts.ts";
import { known } from "../../api/json-rpc/values/known.ts";
import { allowLedgerCalls } from "../../api/mobilecoind/allow-ledger-calls.ts";
import { guardCalls } from "../../api/mobilecoind/guard-calls.ts";
import { startMobilecoindJson } from "../../api/mobilecoind/json/gateway.ts";
import { Mobilecoind } from "../../api/mobilecoind/mobilecoind.ts";
import { startMobilecoind } from "../../api/mobilecoind/start-mobilecoind.ts";
import type { ServiceServerOptions } from "../../api/shared/service-server.ts";
import type { Guard } from "../../guard/guard.ts";
import type { WalletEngine } from "../../model/engine.ts";

/** A message is decoded before its lists are counted. The largest valid query of the ledger has about 500 kB. */
const MAX_LEDGER_REQUEST_BYTES = 640 * 1024;

const APIS = {
  grpc: { name: "mobilecoind's gRPC API", flag: "--mobilecoind-listen-uri" },
  json: { name: "mobilecoind's JSON API", flag: "--mobilecoind-json-port" },
};

export interface MobilecoindApiOptions extends Pick<ServiceServerOptions, "allowedHosts" | "allowedOrigins"> {
  /** The network details that `get_network_status` reports. */
  readonly facts?: Partial<NetworkFacts>;
  /** The address at which to serve mobilecoind's gRPC API. Default: not served. */
  readonly mobilecoind?: ServiceUri | ListenAddress;
  /** The address at which to serve mobilecoind's JSON gateway. Default: not served. */
  readonly mobilecoindJson?: Pick<ServiceServerOptions, "host" | "port">;
  /** @internal The APIs that the operator did not ask for. Each is omitted if its port is in use and no monitor exists. */
  readonly optionalApis?: { readonly grpc: boolean; readonly json: boolean };
}

interface ServedParts extends MobilecoindApiOptions {
  readonly engine: WalletEngine;
  readonly guard: Pick<Guard, "admit" | "authenticate">;
  readonly isLedgerOnly: boolean;
  readonly metrics: MetricsRegistry;
  readonly logger: Logger;
}

type Server = Pick<HttpServer, "close"> & AsyncDisposable;

/**
 * Serves mobilecoind's APIs next to the JSON-RPC API, and returns the addresses of those that run. The gateway calls the
 * engine in this process, so it does not depend on the gRPC port.
 *
 * @param keep Receives each server that has started.
 * @throws ServiceError `Listen`, `AccessPolicy`
 */
export async function serveMobilecoind(options: ServedParts, keep: (server: Server) => void) {
  const { engine, guard, isLedgerOnly, metrics, logger, facts = {}, allowedOrigins, allowedHosts } = options;
  const { mobilecoind: listen, mobilecoindJson } = options;
  if (listen === undefined && mobilecoindJson === undefined)
    return { mobilecoindUri: undefined, mobilecoindJsonUrl: undefined };
  const mobilecoind = new Mobilecoind({
    engine,
    chainId: facts.chainId ?? "",
    peers: (facts.peers ?? []).map((uri) => new ServiceUri("consensusClient", uri)),
    interceptors: [guardCalls(guard), ...(isLedgerOnly ? [allowLedgerCalls] : [])],
  });

  async function start<T extends Server>(api: keyof typeof APIS, open: () => Promise<T>) {
    try {
      const server = await open();
      keep(server);
      return server;
    } catch (error) {
      if (!options.optionalApis?.[api] || !isPortInUse(error)) throw error;
      const { name, flag } = APIS[api];
      if (!isLedgerOnly && (await mobilecoind.daemon.opened()).monitors.list.length > 0) {
        throw new ServiceError(
          "Listen",
          `this wallet has mobilecoind monitors, whose clients would reach another process at the default port of ${name}: ${error.message} with ${flag}, or pass --no-mobilecoind`,
          error.cause,
        );
      }
      logger.warn(
        { api: name, flag, reason: error.message },
        "running without one of mobilecoind's APIs, because its default port is in use; restart with another port, or with --no-mobilecoind",
      );
      return undefined;
    }
  }

  const shared = { guard, logger, ...known({ allowedOrigins, allowedHosts }) };
  const limits = isLedgerOnly ? { maxRequestBytes: MAX_LEDGER_REQUEST_BYTES } : {};
  const grpc =
    listen &&
    (await start("grpc", () => startMobilecoind({ ...shared, ...limits, mobilecoind, listen, metrics })));
  const client = (apiKey: string | undefined) => mobilecoind.clientFor(apiKey);
  const json =
    mobilecoindJson &&
    (await start("json", () =>
      startMobilecoindJson({ ...shared, ...known(mobilecoindJson), client, isLedgerOnly, metrics }),
    ));
  return { mobilecoindUri: grpc?.uri, mobilecoindJsonUrl: json?.url };
}

function isPortInUse(error: unknown): error is ServiceError {
  const cause = error instanceof ServiceError ? error.cause : undefined;
  return cause instanceof Error && "code" in cause && cause.code === "EADDRINUSE";
}

import {
  type ConnectRouter,
  createClient,
  createRouterTransport,
  type Interceptor,
  type Transport,
} from "@connectrpc/connect";
import { MobilecoindAPI } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import type { WalletEngine } from "../../model/engine.ts";
import { invalidArgument, toCallError } from "../shared/grpc-errors.ts";
import { findOversizedList } from "../shared/request-limits.ts";
import { findCall, GRPC_CALLS } from "./calls/all-calls.ts";
import { Daemon, type NetworkFacts } from "./daemon.ts";
import type { EngineLock } from "./engine-lock.ts";
import type { MobilecoindClient } from "./json/route.ts";
import { createKeyedClient } from "./keyed-client.ts";

export interface MobilecoindOptions extends NetworkFacts {
  /** The engine, or a lock that opens it once a client has supplied the password. */
  readonly engine: WalletEngine | EngineLock;
  /** The interceptors that run before each call. */
  readonly interceptors?: readonly Interceptor[];
}

const statuses: Interceptor = (next) => async (request) => {
  try {
    return await next(request);
  } catch (error) {
    throw toCallError(error, findCall(request.method)?.findOutcome?.(request.message));
  }
};

const limitLists: Interceptor = (next) => async (request) => {
  const problem = request.stream ? undefined : findOversizedList(request.message);
  if (problem !== undefined) throw invalidArgument(problem);
  return next(request);
};

/** mobilecoind's API on top of an engine. Create only one instance per engine. */
export class Mobilecoind {
  /** An in-process client, which does not use the network. */
  readonly client: MobilecoindClient;
  readonly daemon: Daemon;
  readonly interceptors: readonly Interceptor[];
  readonly #transport: Transport;

  constructor(options: MobilecoindOptions) {
    this.daemon = new Daemon(options.engine, options);
    this.interceptors = [statuses, ...(options.interceptors ?? []), limitLists];
    this.#transport = createRouterTransport((router) => this.addRoutes(router), {
      router: { interceptors: [...this.interceptors] },
    });
    this.client = createClient(MobilecoindAPI, this.#transport);
  }

  /** Returns an in-process client that sends this API key with each call. */
  clientFor(apiKey: string | undefined): MobilecoindClient {
    return apiKey === undefined ? this.client : createKeyedClient(this.#transport, apiKey);
  }

  addRoutes(router: ConnectRouter): void {
    for (const { serve } of GRPC_CALLS) serve?.(router, this.daemon);
  }
}

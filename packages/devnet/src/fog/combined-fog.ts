import type { DescMethodUnary, DescService } from "@bufbuild/protobuf";
import { ConnectError, type ConnectRouter, type Transport } from "@connectrpc/connect";
import { grpcTransport, type Logger, sleep, startServer } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import {
  FogBlockAPI,
  FogKeyImageAPI,
  FogMerkleProofAPI,
  FogUntrustedTxOutApi,
} from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { FogViewAPI } from "@mobilecoin-ts/wire/gen/fog_view_pb";
import { devnetCors } from "../run-node.ts";

const READY_POLL_MS = 20;

interface FogServer extends AsyncDisposable {
  readonly uri: ServiceUri;
  isReady(): boolean;
}

interface CombinedFogOptions {
  readonly listen: ServiceUri;
  /** Each function starts a server whose responder id is the combined address. */
  readonly startView: () => Promise<FogServer>;
  readonly startLedger: () => Promise<FogServer>;
  readonly logger: Logger;
}

/**
 * Serves Fog view and Fog ledger at one address, as the official phone SDKs require. An enclave accepts sessions for a
 * single address, so this address needs dedicated servers. Each starts on its first call.
 *
 * @throws ServiceError `Listen`
 */
export async function startCombinedFog(options: CombinedFogOptions): Promise<AsyncDisposable> {
  await using parts = new AsyncDisposableStack();
  const view = parts.use(new OnDemandServer(options.startView));
  const ledger = parts.use(new OnDemandServer(options.startLedger));
  parts.use(
    await startServer({
      listen: options.listen,
      logger: options.logger,
      cors: devnetCors(),
      routes(router) {
        relay(router, FogViewAPI, view);
        for (const service of [FogKeyImageAPI, FogMerkleProofAPI, FogBlockAPI, FogUntrustedTxOutApi]) {
          relay(router, service, ledger);
        }
      },
    }),
  );
  return parts.move();
}

function relay(router: ConnectRouter, { methods }: DescService, server: OnDemandServer): void {
  for (const method of methods.filter((one): one is DescMethodUnary => one.methodKind === "unary")) {
    router.rpc(method, async (request, { signal, requestHeader }) => {
      const transport = await server.connect(signal);
      const headers = [...requestHeader].filter(([name]) => name === "chain-id" || name === "authorization");
      try {
        return (await transport.unary(method, signal, undefined, headers, request)).message;
      } catch (error) {
        // The error's metadata contains gRPC headers, which are invalid in the caller's protocol.
        const { rawMessage, code } = ConnectError.from(error);
        throw new ConnectError(rawMessage, code);
      }
    });
  }
}

class OnDemandServer implements AsyncDisposable {
  readonly #start: () => Promise<FogServer>;
  #starting: Promise<FogServer> | undefined;
  #transport: (Transport & Disposable) | undefined;

  constructor(start: () => Promise<FogServer>) {
    this.#start = start;
  }

  /** Starts the server if necessary, and returns its transport once it has loaded its data. */
  async connect(signal: AbortSignal): Promise<Transport> {
    this.#starting ??= this.#start().catch((error: unknown) => {
      this.#starting = undefined;
      throw error;
    });
    const server = await this.#starting;
    while (this.#transport === undefined) {
      signal.throwIfAborted();
      if (server.isReady()) this.#transport = grpcTransport(server.uri);
      else await sleep(READY_POLL_MS);
    }
    return this.#transport;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // A failed start was already reported to the call that caused it.
    const server = await this.#starting?.catch(() => undefined);
    this.#transport?.[Symbol.dispose]();
    await server?.[Symbol.asyncDispose]();
  }
}

import type { DescMethod, DescMethodBiDiStreaming, DescMethodUnary } from "@bufbuild/protobuf";
import { Code, ConnectError, type ConnectRouter, type HandlerContext } from "@connectrpc/connect";
import { type GrpcTransport, grpcTransport } from "@mobilecoin-ts/service";
import { createLoopbackUri } from "../servers/client-servers.ts";

/** The headers that Fog's servers read or set. All others belong to the caller's protocol. */
const RELAYED_HEADER = /^(chain-id$|authorization$|mc-)/;
/** The deadline of a call that has none. */
const DEFAULT_TIMEOUT_MS = 120_000;
/** The number of connections to keep. A restarted server has a new port, so the oldest ones are no longer used. */
const MAX_CONNECTIONS = 16;

/** Returns the loopback port of the server that handles a call, or undefined if that server is not running. */
export type FindPort = (context: HandlerContext) => number | undefined | Promise<number | undefined>;

/** Passes calls in any protocol to gRPC servers on the loopback interface. */
export class Relay implements Disposable {
  /** The connections by port, starting with the least recently used one. */
  readonly #transports = new Map<number, GrpcTransport>();

  /** Registers the unary and bidirectional methods among `methods`. */
  add(router: ConnectRouter, methods: readonly DescMethod[], findPort: FindPort): void {
    for (const method of methods.filter((one): one is DescMethodUnary => one.methodKind === "unary")) {
      router.rpc(method, async (request, context) => {
        const port = await requirePort(findPort, context);
        const timeoutMs = Math.max(Math.ceil(context.timeoutMs() ?? DEFAULT_TIMEOUT_MS), 1);
        const { message, header } = await this.#connect(port)
          .unary(method, context.signal, timeoutMs, selectHeaders(context.requestHeader), request)
          .catch(rethrow);
        for (const [name, value] of selectHeaders(header)) context.responseHeader.set(name, value);
        return message;
      });
    }
    for (const method of methods.filter(
      (one): one is DescMethodBiDiStreaming => one.methodKind === "bidi_streaming",
    )) {
      router.rpc(method, async function* (requests, context) {
        // A stream lasts for a whole session, so it must not occupy one of the shared connection's streams.
        using transport = openTransport(await requirePort(findPort, context));
        const headers = selectHeaders(context.requestHeader);
        try {
          yield* (await transport.stream(method, context.signal, undefined, headers, requests)).message;
        } catch (error) {
          rethrow(error);
        }
      });
    }
  }

  #connect(port: number): GrpcTransport {
    const transport = this.#transports.get(port) ?? openTransport(port);
    this.#transports.delete(port);
    this.#transports.set(port, transport);
    for (const [oldPort, old] of this.#transports) {
      if (this.#transports.size <= MAX_CONNECTIONS) break;
      old.close();
      this.#transports.delete(oldPort);
    }
    return transport;
  }

  [Symbol.dispose](): void {
    for (const transport of this.#transports.values()) transport.close();
  }
}

/** Returns the port of the server that handles a call. @throws ConnectError UNAVAILABLE if it is not running */
export async function requirePort(findPort: FindPort, context: HandlerContext): Promise<number> {
  const port = await findPort(context);
  if (port === undefined) throw new ConnectError("the server is starting", Code.Unavailable);
  return port;
}

function openTransport(port: number): GrpcTransport {
  return grpcTransport(createLoopbackUri("fogReport", port));
}

function selectHeaders(headers: Headers): [string, string][] {
  return [...headers].filter(([name]) => RELAYED_HEADER.test(name));
}

/** Throws an error without its metadata, which contains gRPC headers that are invalid in the caller's protocol. */
function rethrow(error: unknown): never {
  const { rawMessage, code } = ConnectError.from(error);
  throw new ConnectError(rawMessage, code);
}

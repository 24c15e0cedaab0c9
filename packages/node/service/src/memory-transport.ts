import { createServer, type ServerHttp2Stream } from "node:http2";
import { duplexPair } from "node:stream";
import type { ConnectRouter, Interceptor } from "@connectrpc/connect";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { type GrpcTransport, grpcTransport } from "./client/grpc-transport.ts";
import { deferDestroy } from "./defer-destroy.ts";
import { silentLogger } from "./logger.ts";
import { createRpcHandler } from "./server/rpc-handler.ts";
import { DEFAULT_MAX_HEADER_BYTES, DEFAULT_MAX_REQUEST_BYTES } from "./server/start-server.ts";

export interface MemoryTransportOptions {
  readonly routes: (router: ConnectRouter) => void;
  readonly interceptors?: readonly Interceptor[];
}

/**
 * Creates a transport to an in-process server. Nothing leaves the process, but calls run through the same code as over
 * a socket.
 *
 * @param uri the server's nominal address. No connection is made to it.
 */
export function memoryTransport(uri: ServiceUri, options: MemoryTransportOptions): GrpcTransport {
  const never = new AbortController().signal;
  const { onStream } = createRpcHandler({
    routes: options.routes,
    interceptors: [...(options.interceptors ?? [])],
    logger: silentLogger,
    cors: undefined,
    requestTimeoutMs: 60_000,
    maxHeaderBytes: DEFAULT_MAX_HEADER_BYTES,
    maxRequestMemory: 2 * DEFAULT_MAX_REQUEST_BYTES,
    readMaxBytes: DEFAULT_MAX_REQUEST_BYTES,
    pages: new Map(),
    messageStreams: new Map(),
    closing: never,
    shutdownSignal: never,
  });
  const server = createServer().on("session", deferDestroy);
  server.on(
    "stream",
    (stream: ServerHttp2Stream, headers, _flags, rawHeaders) => void onStream(stream, headers, rawHeaders),
  );
  return grpcTransport(uri, {
    connect: () => {
      const [near, far] = duplexPair();
      server.emit("connection", far);
      return near;
    },
  });
}

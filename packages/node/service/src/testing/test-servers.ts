import type { ClientHttp2Session } from "node:http2";
import { connect, type Socket } from "node:net";
import { ConnectError, type ConnectRouter, createClient } from "@connectrpc/connect";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { afterEach } from "vitest";
import { type GrpcTransport, type GrpcTransportOptions, grpcTransport } from "../client/grpc-transport.ts";
import { type RunningServer, type ServerOptions, startServer } from "../server/start-server.ts";

export const DATA = Uint8Array.of(1, 2, 3);

/** Registers a Ping handler that echoes its input. */
export const echo = (router: ConnectRouter): void => {
  router.service(Health, { ping: ({ data }) => ({ data }) });
};

/** Returns helpers whose servers and connections are closed after each test. Call it once per test file. */
export function testServers() {
  const cleanups: (() => unknown)[] = [];
  afterEach(async () => {
    for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
  });

  /** Starts a server that echoes pings by default. */
  async function serve(options: Partial<ServerOptions> = {}): Promise<RunningServer> {
    const server = await startServer({ listen: { host: "127.0.0.1", port: 0 }, routes: echo, ...options });
    cleanups.push(() => server.close({ graceMs: 0 }));
    return server;
  }

  function transportTo(uri: ServiceUri, options?: GrpcTransportOptions): GrpcTransport {
    const transport = grpcTransport(uri, options);
    cleanups.push(() => transport.close());
    return transport;
  }

  const clientOf = (uri: ServiceUri, options?: GrpcTransportOptions) =>
    createClient(Health, transportTo(uri, options));

  function dial(server: RunningServer): Socket {
    const socket = connect(server.port, "127.0.0.1");
    socket.on("error", () => {});
    cleanups.push(() => socket.destroy());
    return socket;
  }

  return { cleanups, serve, transportTo, clientOf, dial };
}

export async function failureOf(call: Promise<unknown>): Promise<ConnectError> {
  const error = await call.then(
    () => undefined,
    (reason: unknown) => reason,
  );
  if (!(error instanceof ConnectError)) throw new Error("expected a ConnectError", { cause: error });
  return error;
}

export const closed = (socket: Socket): Promise<void> =>
  new Promise((resolve) => {
    socket.resume();
    if (socket.destroyed) resolve();
    socket.once("close", () => resolve());
  });

/** Starts a gRPC call and lets the test write its body. */
export function beginPing(session: ClientHttp2Session) {
  const stream = session.request({
    ":method": "POST",
    ":path": "/grpc.health.v1.Health/Ping",
    "content-type": "application/grpc",
  });
  stream.on("error", () => {});
  return stream.resume();
}

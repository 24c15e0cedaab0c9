import type { ClientHttp2Stream, SecureClientSessionOptions } from "node:http2";
import type { Socket } from "node:net";
import { Duplex } from "node:stream";
import { Code, ConnectError } from "@connectrpc/connect";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import type { ActiveProxy } from "./active-proxy.ts";
import { KeepAliveSessionManager } from "./keep-alive-session-manager.ts";

const NO_TUNNEL = new ConnectError("the tunnel through the proxy was closed", Code.Unavailable);

/**
 * A session manager that connects only through a proxy. Node.js requests a session's socket synchronously, so `connect`
 * opens the tunnel beforehand. A session without a tunnel fails.
 */
export class ProxiedSessionManager extends KeepAliveSessionManager {
  readonly #openTunnel: (signal: AbortSignal) => Promise<Socket>;
  #tunnel: Socket | undefined;
  #opening: AbortController | undefined;
  #connecting: ReturnType<KeepAliveSessionManager["connect"]> | undefined;

  constructor(
    proxy: ActiveProxy,
    uri: ServiceUri,
    keepAlive: ConstructorParameters<typeof KeepAliveSessionManager>[1],
    options: SecureClientSessionOptions,
  ) {
    super(`${uri.useTls ? "https" : "http"}://${uri.address}`, keepAlive, {
      ...options,
      createConnection: () => {
        const tunnel = this.#tunnel;
        this.#tunnel = undefined;
        if (tunnel === undefined) throw NO_TUNNEL;
        return tunnel.readableLength === 0 ? tunnel : deferInput(tunnel);
      },
    });
    const tls = uri.useTls ? { ...options, ALPNProtocols: ["h2"] } : undefined;
    this.#openTunnel = (signal) => proxy.openTunnel({ host: uri.host, port: uri.port, tls, signal });
  }

  override connect(): ReturnType<KeepAliveSessionManager["connect"]> {
    this.#connecting ??= this.#connectThroughTunnel().finally(() => {
      this.#connecting = undefined;
    });
    return this.#connecting;
  }

  override async request(
    ...call: Parameters<KeepAliveSessionManager["request"]>
  ): Promise<ClientHttp2Stream> {
    try {
      return await super.request(...call);
    } catch (error) {
      // After a GOAWAY frame, the library reconnects without a tunnel. No stream was opened, so a retry is safe.
      if (error !== NO_TUNNEL || (await this.connect()) === "error") throw error;
      return super.request(...call);
    }
  }

  override abort(reason?: Error): void {
    this.#opening?.abort(reason);
    super.abort(reason);
  }

  async #connectThroughTunnel(): ReturnType<KeepAliveSessionManager["connect"]> {
    this.#opening = new AbortController();
    try {
      this.#tunnel = await this.#openTunnel(this.#opening.signal);
      // The library would wait forever, without yielding, for a session on a closed socket.
      if (this.ended || this.#tunnel.destroyed) throw NO_TUNNEL;
      return await super.connect();
    } catch (error) {
      super.abort(ConnectError.from(error, Code.Unavailable));
      return "error";
    } finally {
      this.#tunnel?.destroy();
      this.#tunnel = undefined;
    }
  }
}

/**
 * Wraps a socket so that its buffered input arrives in the next iteration of the event loop. If that input closed the
 * session before the library had adopted it, the library would wait forever without yielding.
 */
function deferInput(socket: Socket): Duplex {
  const stream = new Duplex({
    allowHalfOpen: false,
    read: () => void setImmediate(() => socket.resume()),
    write: (chunk, _encoding, done) => void socket.write(chunk, done),
    final: (done) => void socket.end(done),
    destroy(error, done) {
      socket.destroy();
      done(error);
    },
  });
  socket.pause().on("data", (chunk) => stream.push(chunk) || socket.pause());
  socket.on("error", (error) => stream.destroy(error)).on("close", () => stream.destroy());
  return stream;
}

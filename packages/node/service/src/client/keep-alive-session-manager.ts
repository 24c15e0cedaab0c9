import { on } from "node:events";
import {
  type ClientHttp2Session,
  type ClientHttp2Stream,
  type ClientSessionOptions,
  constants,
  type OutgoingHttpHeaders,
} from "node:http2";
import { Code, ConnectError } from "@connectrpc/connect";
import { Http2SessionManager } from "@connectrpc/connect-node";
import { deferDestroy } from "../defer-destroy.ts";
import { holdNativeSession } from "../hold-native-session.ts";
import { KeepAlive, PingAllowance } from "../keep-alive.ts";
import { reportLostResponse } from "./lost-response.ts";

/** The HTTP/2 flow control window for responses, in bytes, both per connection and per stream. */
export const CLIENT_WINDOW: number = 4 * 1024 * 1024;

interface KeepAliveState {
  readonly keepAlive: KeepAlive;
  readonly pings: PingAllowance;
}

type RequestOptions = Parameters<Http2SessionManager["request"]>[3];

/**
 * A session manager that sends its own keep-alive pings. The library's timer can outlive a connection that broke during
 * a call, and pinging the dead session then throws an uncatchable exception.
 */
export class KeepAliveSessionManager extends Http2SessionManager {
  #intervalMs: number;
  readonly #timeoutMs: number;
  readonly #known = new WeakMap<ClientHttp2Session, KeepAliveState>();
  /** The session of the latest call. */
  #current: ClientHttp2Session | undefined;
  /** The retired sessions that still have calls. The library no longer tracks them. */
  readonly #retired = new Set<ClientHttp2Session>();
  #ended = false;

  constructor(
    baseUrl: string,
    keepAlive: { readonly intervalMs: number; readonly timeoutMs: number },
    options: ClientSessionOptions,
  ) {
    // The library's idle timer can also outlive a connection, and would then discard the replacement connection.
    super(baseUrl, { idleConnectionTimeoutMs: Number.POSITIVE_INFINITY }, options);
    this.#intervalMs = keepAlive.intervalMs;
    this.#timeoutMs = keepAlive.timeoutMs;
  }

  override async request(
    method: string,
    path: string,
    headers: OutgoingHttpHeaders,
    options: RequestOptions,
  ): Promise<ClientHttp2Stream> {
    if (this.#ended) throw new ConnectError("the connection was closed", Code.Unavailable);
    const stream = await super.request(method, path, headers, options).catch((cause: unknown) => {
      // The library reconnects if the connection has just closed, and throws the error of that attempt.
      if (this.#ended || cause !== this.error()) throw cause;
      const message = `cannot reconnect: ${ConnectError.from(cause).rawMessage}`;
      throw new ConnectError(message, Code.Unavailable, undefined, undefined, cause);
    });
    const session = stream.session as ClientHttp2Session | undefined;
    reportLostResponse(stream, session);
    if (session === undefined || session.destroyed) return stream;
    this.#current = session;
    stream[Symbol.asyncIterator] = () => readResponse(stream);
    const { keepAlive, pings } = this.#keepAliveFor(session);
    pings.callStarted();
    stream.once("response", () => pings.dataReceived());
    stream.once("trailers", () => pings.dataReceived());
    stream.once("close", () => pings.callEnded());
    // After a long idle period, ping now so that a dead connection is detected before the call's deadline.
    keepAlive.check();
    return stream;
  }

  override notifyResponseByteRead(stream: ClientHttp2Stream): void {
    super.notifyResponseByteRead(stream);
    const { session } = stream;
    if (session !== undefined) this.#known.get(session as ClientHttp2Session)?.pings.dataReceived();
  }

  /**
   * Makes later calls use a new connection, and lets the pending ones finish. Call it after rejecting a response that is still
   * arriving: until a Node.js server has discarded the rest, it resets the connection's new streams to limit its memory.
   */
  retire(): void {
    const session = this.#current;
    if (session === undefined || session.closed || session.destroyed) return;
    this.#retired.add(session);
    session.close(() => this.#retired.delete(session));
  }

  override abort(reason?: Error): void {
    for (const session of this.#retired)
      session.destroy(reason ?? new ConnectError("connection aborted", Code.Canceled));
    super.abort(reason);
  }

  /** Whether `end` was called. */
  get ended(): boolean {
    return this.#ended;
  }

  /** Permanently closes the connection, or cancels the attempt to connect. */
  end(): void {
    this.#ended = true;
    // The connection attempt may have just finished without the manager having been notified. Aborting at that point
    // causes an unhandled error, or a loop that waits for callers without yielding. Wait one event loop iteration so
    // that the manager's state is up to date.
    if (this.state() === "connecting") setImmediate(() => this.abort());
    else this.abort();
  }

  #keepAliveFor(session: ClientHttp2Session): KeepAliveState {
    const known = this.#known.get(session);
    if (known !== undefined) return known;
    holdNativeSession(session);
    deferDestroy(session);
    // The initial 64 KiB connection window would split large responses into many round trips.
    session.setLocalWindowSize(CLIENT_WINDOW);
    const pings = new PingAllowance();
    const keepAlive = new KeepAlive(session, {
      intervalMs: this.#intervalMs,
      timeoutMs: this.#timeoutMs,
      mayPing: () => pings.take(),
      onSilent: () => session.destroy(new ConnectError("the peer stopped responding", Code.Unavailable)),
    });
    session.once("goaway", (code, _lastStream, data) => {
      if (code === constants.NGHTTP2_ENHANCE_YOUR_CALM && String(data) === "too_many_pings")
        this.#intervalMs *= 2;
    });
    // The manager removes its listeners when it discards a session, so later errors would be unhandled.
    session.on("error", () => {});
    const entry = { keepAlive, pings };
    this.#known.set(session, entry);
    return entry;
  }
}

/**
 * Yields a response's body. If the whole response arrives before the first read, the iterator of Node.js 26.10 mistakes
 * the closed HTTP/2 stream for a truncated one, and throws "Premature close". Node.js 26.15 does not.
 */
async function* readResponse(stream: ClientHttp2Stream): AsyncGenerator<Uint8Array, undefined> {
  const isBuffered = stream.closed && stream.readable && stream.rstCode === constants.NGHTTP2_NO_ERROR;
  if (!isBuffered) return yield* stream.iterator();
  for await (const [chunk] of on(stream, "data", { close: ["end", "close"] })) yield chunk;
}

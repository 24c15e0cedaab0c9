/**
 * Bounds the memory of responses that clients have not read yet.
 *
 * Behind a proxy, many users share one HTTP/2 connection, so every limit here affects a single response and never its
 * HTTP/2 connection. Bodies are written in slices, because Node.js reports progress only for a whole write, and rejects a
 * connection's new streams while its queued writes are large.
 */
import type { ServerResponse } from "node:http";
import { constants, type Http2ServerResponse, type ServerHttp2Stream } from "node:http2";
import type { Socket } from "node:net";
import { type Logger, silentLogger } from "../logger.ts";
import type { Counter, Gauge, MetricsRegistry } from "../metrics.ts";
import { logThrottle } from "../resources/log-throttle.ts";

const MAX_UNSENT_BYTES = 256 * 1024 * 1024;
/**
 * The time after which a response is canceled if its client reads no more of it. Linux accepts more data only after a third
 * of a socket's buffer has drained. That can be 1.4 MB, which takes about 90 s on a mobile link that is throttled to 16 KiB/s.
 */
const STALL_TIMEOUT_MS = 120_000;
/** The size above which a response can be rejected. The responses that a payment needs are smaller. */
const LARGE_BYTES = 1024 * 1024;
/** The size of one write. Smaller ones would slow a download from a busy server, because each takes a turn of the event loop. */
const SLICE_BYTES = 128 * 1024;
/** The size up to which a body is not counted, because it takes no more memory than its request's objects. */
export const UNCOUNTED_BYTES = 4 * 1024;

export const NO_ROOM_MESSAGE =
  "too many large responses are waiting for their clients; request less at a time, or retry later";

export interface UnsentResponseOptions {
  /**
   * The total size of unsent responses over 1 MiB at which further ones are rejected. All other responses share a second
   * budget of this size, beyond which the oldest are canceled. Default: 256 MiB.
   */
  readonly maxUnsentBytes?: number | undefined;
  readonly metrics?: MetricsRegistry | undefined;
  readonly logger?: Logger | undefined;
}

type Response = ServerResponse | Http2ServerResponse | ServerHttp2Stream;
/** An HTTP/1.1 connection or an HTTP/2 stream, which is what must be closed to cancel a response. */
type Channel = Socket | ServerHttp2Stream;

/** A body that counts toward its server's budget until it has been written. */
interface Reservation {
  readonly channel: Channel;
  readonly release: () => void;
}

interface Budget {
  bytes: number;
  /** The reservations, starting with the oldest. */
  readonly reservations: Set<Reservation>;
}

interface WatchedChannel {
  readonly server: UnsentResponses;
  /** The functions to call when the channel closes. Node.js may never call back a write that was pending. */
  readonly onClose: Set<() => void>;
}

const watched = new WeakMap<Channel, WatchedChannel>();

/** The unsent responses of one listener. */
export class UnsentResponses {
  readonly #maxBytes: number;
  readonly #large: Budget = { bytes: 0, reservations: new Set() };
  readonly #others: Budget = { bytes: 0, reservations: new Set() };
  readonly #logger: Logger;
  readonly #shouldLog = logThrottle();
  readonly #bytes: Gauge | undefined;
  readonly #dropped: Counter<"reason"> | undefined;

  constructor({ maxUnsentBytes, metrics, logger }: UnsentResponseOptions) {
    this.#maxBytes = maxUnsentBytes ?? MAX_UNSENT_BYTES;
    this.#logger = logger ?? silentLogger;
    this.#bytes = metrics?.gauge({
      name: "unsent_response_bytes",
      help: "Total size of the responses that clients have not finished reading",
    });
    this.#dropped = metrics?.counter({
      name: "unsent_responses_dropped_total",
      help: "Number of responses that stalled, or that were rejected or evicted because too many were unsent. If the count for `rejected` keeps rising, limit connections per address in the proxy, or add a replica.",
      labels: ["reason"],
    });
  }

  /** Applies the limits to a channel's responses, and closes it if any write stalls. */
  watch(channel: Channel): void {
    const onClose = new Set<() => void>();
    watched.set(channel, { server: this, onClose });
    let timer: NodeJS.Timeout | undefined;
    channel.once("close", () => {
      clearTimeout(timer);
      for (const notify of onClose) notify();
    });

    // A stream passes one write at a time to these methods, whichever code has produced the data.
    const { _write: write, _writev: writev } = channel;
    const time = (done: (error?: Error | null) => void): typeof done => {
      timer = setTimeout(() => this.#cancel(channel, "stalled"), STALL_TIMEOUT_MS).unref();
      return (error) => {
        clearTimeout(timer);
        done(error);
      };
    };
    channel._write = (chunk, encoding, done) => write.call(channel, chunk, encoding, time(done));
    if (writev) channel._writev = (chunks, done) => writev.call(channel, chunks, time(done));
  }

  /** Counts a large body, and returns the function that releases it. Returns undefined if the budget is full. */
  reserveLarge(channel: Channel, bytes: number): (() => void) | undefined {
    // The last body may exceed the budget, so that a body of any size can be sent.
    if (this.#large.bytes < this.#maxBytes) return this.#add(this.#large, channel, bytes);
    this.#report("rejected");
    return undefined;
  }

  /** Counts a body that is never rejected, and returns the function that releases it. Cancels the oldest to make room. */
  reserve(channel: Channel, bytes: number): () => void {
    for (const oldest of this.#others.reservations) {
      if (this.#others.bytes < this.#maxBytes) break;
      oldest.release();
      this.#cancel(oldest.channel, "evicted");
    }
    return this.#add(this.#others, channel, bytes);
  }

  #add(budget: Budget, channel: Channel, bytes: number): () => void {
    const release = (): void => {
      if (!budget.reservations.delete(reservation)) return;
      budget.bytes -= bytes;
      this.#bytes?.dec(bytes);
    };
    const reservation = { channel, release };
    budget.reservations.add(reservation);
    budget.bytes += bytes;
    this.#bytes?.inc(bytes);
    return release;
  }

  #cancel(channel: Channel, reason: "stalled" | "evicted"): void {
    if (channel.destroyed) return;
    this.#report(reason);
    // Without an error code, a client could mistake the part that it has received for the whole response.
    if ("respond" in channel) channel.close(constants.NGHTTP2_CANCEL);
    channel.destroy();
  }

  #report(reason: "stalled" | "evicted" | "rejected"): void {
    this.#dropped?.inc({ reason });
    // A stall is routine, because phones lose their connections.
    if (reason !== "stalled" && this.#shouldLog(reason))
      this.#logger.warn({ reason }, "dropped a response because too many are unsent");
  }
}

/** A body for which the server has room. Each method resolves to false if the response closed before all was written. */
export interface ReservedBody {
  write(): Promise<boolean>;
  /** Writes the body and ends the response. */
  end(): Promise<boolean>;
}

/** Reserves room for a body. Returns undefined if it is large and there is none, in which case the caller sends an error. */
export function tryReserveBody(response: Response, body: Uint8Array): ReservedBody | undefined {
  // A pipelined response can wait for its turn indefinitely, so it must remain possible to evict it.
  const isQueued = "assignSocket" in response && response.socket === null;
  if (body.length <= LARGE_BYTES || isQueued) return reserveBody(response, body);
  const channel = findOpenChannel(response);
  const server = channel && watched.get(channel)?.server;
  if (channel === undefined || server === undefined) return createBody(response, body);
  const release = server.reserveLarge(channel, body.length);
  return release && createBody(response, body, release);
}

/** Reserves room for a body that must not be rejected, because its response has started or its request had an effect. */
export function reserveBody(response: Response, body: Uint8Array): ReservedBody {
  const channel = body.length > UNCOUNTED_BYTES ? findOpenChannel(response) : undefined;
  return createBody(response, body, channel && watched.get(channel)?.server.reserve(channel, body.length));
}

/** Responds with status 503 in place of a body for which `tryReserveBody` found no room. */
export function rejectForLackOfRoom(response: ServerResponse): void {
  // These headers describe the rejected body.
  response.removeHeader("etag");
  response.removeHeader("content-encoding");
  response.writeHead(503, { "content-type": "text/plain; charset=utf-8", "cache-control": "no-store" });
  response.end(`${NO_ROOM_MESSAGE}\n`);
}

function findOpenChannel(response: Response): Channel | undefined {
  let channel: Channel | null;
  if ("respond" in response) channel = response;
  else if ("stream" in response) channel = response.stream;
  // Node.js sets a request's socket to null if the request is destroyed while it is being read.
  else channel = response.socket ?? response.req.socket;
  return channel === null || channel.destroyed || channel.closed ? undefined : channel;
}

function createBody(response: Response, body: Uint8Array, release?: () => void): ReservedBody {
  const channel = findOpenChannel(response);
  const onClose = channel && watched.get(channel)?.onClose;
  const output: { write(slice: Uint8Array, done: (error?: Error | null) => void): unknown; end(): unknown } =
    response;
  const { promise, resolve } = Promise.withResolvers<boolean>();
  let isSettled = false;
  const settle = (isWritten: boolean): void => {
    isSettled = true;
    onClose?.delete(abandon);
    release?.();
    resolve(isWritten);
  };
  const abandon = (): void => settle(false);
  if (channel === undefined) abandon();
  else onClose?.add(abandon);

  const writeFrom = (start: number, shouldEnd: boolean): Promise<boolean> => {
    if (isSettled) return promise;
    const end = start + SLICE_BYTES;
    const isLast = end >= body.length;
    output.write(body.subarray(start, end), (error) => {
      // A write to a canceled HTTP/2 stream reports no error.
      if (error || findOpenChannel(response) === undefined) abandon();
      else if (isLast) settle(true);
      else void writeFrom(end, shouldEnd);
    });
    if (isLast && shouldEnd) output.end();
    return promise;
  };
  return { write: () => writeFrom(0, false), end: () => writeFrom(0, true) };
}

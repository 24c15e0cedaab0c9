import type { Http2Session } from "node:http2";

export interface KeepAliveOptions {
  /** The idle time after which the peer is pinged. */
  readonly intervalMs: number;
  /** How long to wait for any data after a ping. */
  readonly timeoutMs: number;
  /**
   * Returns whether a ping may be sent now. It is only called immediately before a ping. By default, pings are always
   * allowed.
   */
  readonly mayPing?: () => boolean;
  /** Called when the peer is considered dead. */
  readonly onSilent: () => void;
}

/**
 * Detects dead connections as described in gRPC proposals A8 and A9. Pings an idle connection, and treats any incoming
 * data as a sign of life, because on a slow link the acknowledgment can be queued behind megabytes of data.
 */
export class KeepAlive {
  readonly #session: Http2Session;
  readonly #options: KeepAliveOptions;
  #timer: NodeJS.Timeout | undefined;
  #bytesRead: number;
  #lastReceivedAt = performance.now();
  #pingedAt: number | undefined;

  /** Starts monitoring a session until it closes. */
  constructor(session: Http2Session, options: KeepAliveOptions) {
    this.#session = session;
    this.#options = options;
    this.#bytesRead = session.socket.bytesRead;
    this.#wait(options.intervalMs);
    session.once("close", () => clearTimeout(this.#timer));
  }

  /** Sends a ping immediately if one is due but could not be sent earlier. */
  check(): void {
    clearTimeout(this.#timer);
    if (this.#session.destroyed) return;
    const { bytesRead } = this.#session.socket;
    if (bytesRead !== this.#bytesRead) {
      this.#bytesRead = bytesRead;
      this.#lastReceivedAt = performance.now();
      this.#pingedAt = undefined;
    }
    const pause = this.#pause(performance.now());
    if (pause === "over") this.#options.onSilent();
    else this.#wait(pause);
  }

  /**
   * Sends a ping if needed. Returns the delay until the next check in milliseconds, or "over" if the timeout has
   * expired.
   */
  #pause(now: number): number | "over" {
    const { intervalMs, timeoutMs, mayPing } = this.#options;
    if (this.#pingedAt !== undefined) {
      const left = this.#pingedAt + timeoutMs - now;
      return left > 0 ? left : "over";
    }
    const left = this.#lastReceivedAt + intervalMs - now;
    if (left > 0) return left;
    if (mayPing?.() === false) return intervalMs;
    this.#pingedAt = now;
    this.#session.ping((error) => {
      if (error === null) this.check();
    });
    return timeoutMs;
  }

  #wait(milliseconds: number): void {
    this.#timer = setTimeout(() => this.check(), Math.ceil(milliseconds)).unref();
  }
}

/** The number of pings that a server accepts after it has sent data, regardless of the interval between them. */
const PINGS_AFTER_DATA = 2;
/** The minimum interval between further pings: the server default of 5 minutes, plus a margin for network delay. */
const MIN_PING_INTERVAL_MS = 5 * 60_000 + 20_000;

/**
 * Limits a client's ping rate. Servers close connections that ping too often ("too_many_pings"): more than once every
 * two hours without a call in flight, or more than once every five minutes with one. They tolerate two violations, and
 * reset the count when they send data for a call (gRPC proposal A8, "Server Enforcement", with the C core defaults).
 */
export class PingAllowance {
  #calls = 0;
  #sinceData = 0;
  #lastAt = 0;
  readonly #now: () => number;

  /** @param now a monotonic clock, in milliseconds. */
  constructor(now: () => number = () => performance.now()) {
    this.#now = now;
  }

  callStarted(): void {
    this.#calls += 1;
  }

  callEnded(): void {
    this.#calls -= 1;
  }

  /** Records that a call received headers, data or trailers. */
  dataReceived(): void {
    this.#sinceData = 0;
  }

  /** Consumes one ping from the allowance. Returns false if none is available. */
  take(): boolean {
    if (this.#calls === 0) return false;
    const now = this.#now();
    if (this.#sinceData >= PINGS_AFTER_DATA && now - this.#lastAt < MIN_PING_INTERVAL_MS) return false;
    this.#sinceData += 1;
    this.#lastAt = now;
    return true;
  }
}

/**
 * A held request waits for the next block (ADR 0025). It is slow by design and causes no work while it waits, so it has
 * a dedicated limit and dedicated metrics, and never counts toward those of ordinary calls.
 */
import type { DescService } from "@bufbuild/protobuf";
import { Code, ConnectError, type Interceptor } from "@connectrpc/connect";
import type { MetricsRegistry } from "../metrics.ts";
import { openFileLimit } from "../resources/open-files.ts";

/** The maximum number of held requests per listener. It allows for 16,384 wallets that wait for both view and ledger. */
const MAX_HELD_REQUESTS = 32_768;

/** Returns whether a service's requests are held. */
export function isHeldService({ typeName }: DescService): boolean {
  return typeName.startsWith("block_wait.");
}

interface HeldRequestOptions {
  readonly metrics?: MetricsRegistry | undefined;
  /** The number of sockets that one request can occupy. Defaults to 1. */
  readonly socketsPerRequest?: number;
  /** Defaults to `MAX_HELD_REQUESTS`. Held requests also never occupy more than half of the open-file limit. */
  readonly limit?: number;
}

/** Bounds and counts the held requests of a server or a relay, and releases them when it closes. */
export class HeldRequests {
  readonly limit: number;
  readonly #held = new Set<AbortController>();
  readonly #rejections: { inc(): void } | undefined;
  #closeReason: ConnectError | undefined;

  constructor({ metrics, socketsPerRequest = 1, limit = MAX_HELD_REQUESTS }: HeldRequestOptions = {}) {
    const sockets = (openFileLimit() ?? Number.POSITIVE_INFINITY) / 2;
    this.limit = Math.min(limit, Math.floor(sockets / socketsPerRequest));
    metrics?.gauge({
      name: "held_requests",
      help: "Number of requests that are waiting for the next block. A server holds up to 32,768, or half of its open-file limit if that is less.",
      collect: (gauge) => gauge.set(this.#held.size),
    });
    this.#rejections = metrics?.counter({
      name: "held_requests_rejected_total",
      help: "Number of requests that could not wait for the next block because too many were waiting. If it rises, some wallets are polling, so raise the open-file limit or add a replica.",
    });
  }

  /**
   * Returns the result of `wait`, which must stop when its signal aborts. That happens with `caller` or on `close`.
   *
   * @throws ConnectError RESOURCE_EXHAUSTED at the limit, or UNAVAILABLE after `close`; any error from `wait`
   */
  async hold<T>(wait: (signal: AbortSignal) => Promise<T>, caller?: AbortSignal): Promise<T> {
    caller?.throwIfAborted();
    if (this.#closeReason !== undefined) throw this.#closeReason;
    if (this.#held.size >= this.limit) {
      this.#rejections?.inc();
      throw new ConnectError(
        "too many requests are waiting for a block; poll instead",
        Code.ResourceExhausted,
      );
    }

    const request = new AbortController();
    const release = (): void => request.abort(caller?.reason);
    caller?.addEventListener("abort", release);
    this.#held.add(request);
    try {
      return await wait(request.signal);
    } catch (error) {
      throw this.#closeReason ?? error;
    } finally {
      this.#held.delete(request);
      caller?.removeEventListener("abort", release);
    }
  }

  /** Applies `hold` to the held methods of an RPC server. */
  readonly interceptor: Interceptor = (next) => (request) =>
    isHeldService(request.service)
      ? this.hold((signal) => next({ ...request, signal }), request.signal)
      : next(request);

  close(): void {
    this.#closeReason ??= new ConnectError("the server is shutting down", Code.Unavailable);
    for (const request of this.#held) request.abort(this.#closeReason);
  }
}

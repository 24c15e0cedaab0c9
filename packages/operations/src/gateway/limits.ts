import type { Clock } from "@mobilecoin-ts/runtime";
import { RateLimiter } from "@mobilecoin-ts/service";
import type { LimitOptions } from "../defaults.ts";

/** The number of held requests from one client. A wallet has up to two, and many wallets can share an address. */
const CLIENT_MAX_HELD_REQUESTS = 256;

/** The limit that a request exceeded. */
export interface Rejection {
  readonly limit:
    | "client_rate"
    | "rate"
    | "client_handshakes"
    | "client_calls"
    | "server_calls"
    | "calls"
    | "client_held";
  readonly retryAfterSeconds: number;
}

/** A call, which an inner limit may still reject. */
type Call = () => Promise<Rejection | undefined>;

/**
 * Enforces the per-client, per-server and global limits.
 *
 * A call is admitted before its body of up to 1 MiB is read. With the default limits, bodies therefore occupy at most
 * 32 MiB for one client and 512 MiB in total, and it takes 16 clients to occupy every call slot. Unfinished uploads also
 * share the HTTP layer's budget of 256 MiB, which takes eight clients to exhaust.
 */
export class Limits {
  readonly #options: LimitOptions;
  readonly #rates: RateLimiter;
  readonly #running = new Map<string, number>();

  constructor(options: LimitOptions, clock: Clock) {
    this.#options = options;
    this.#rates = new RateLimiter(clock);
  }

  /** The number of relayed calls in progress. */
  get calls(): number {
    return this.#running.get(keyOf("calls", "")) ?? 0;
  }

  /** Counts a request. A request that exceeds its client's limit does not count against the global limit. */
  countRequest(client: string): Rejection | undefined {
    const { clientRateLimit, rateLimit } = this.#options;
    return this.#count("client_rate", client, clientRateLimit) ?? this.#count("rate", "", rateLimit);
  }

  countHandshake(client: string): Rejection | undefined {
    return this.#count("client_handshakes", client, this.#options.clientHandshakeLimit);
  }

  /** Runs a call and waits for it to finish, unless the client or the gateway has too many calls in progress. */
  run(client: string, call: Call): Promise<Rejection | undefined> {
    const { clientMaxCalls, maxCalls } = this.#options;
    return this.#run("client_calls", client, clientMaxCalls, () => this.#run("calls", "", maxCalls, call));
  }

  /** Runs a held request and waits for it to finish, unless the client has too many of them. */
  runHeld(client: string, call: Call): Promise<Rejection | undefined> {
    return this.#run("client_held", client, CLIENT_MAX_HELD_REQUESTS, call);
  }

  /** Runs the upstream part of a call and waits for it to finish, unless the server has too many calls in progress. */
  runUpstream(server: string, call: () => Promise<void>): Promise<Rejection | undefined> {
    return this.#run("server_calls", server, this.#options.serverMaxCalls, () =>
      call().then(() => undefined),
    );
  }

  #count(limit: Rejection["limit"], client: string, perMinute: number): Rejection | undefined {
    const retryAfterSeconds = this.#rates.count(keyOf(limit, client), perMinute);
    return retryAfterSeconds === undefined ? undefined : { limit, retryAfterSeconds };
  }

  async #run(
    limit: Rejection["limit"],
    owner: string,
    max: number,
    call: Call,
  ): Promise<Rejection | undefined> {
    const key = keyOf(limit, owner);
    if ((this.#running.get(key) ?? 0) >= max) return { limit, retryAfterSeconds: 1 };
    this.#addCalls(key, 1);
    try {
      return await call();
    } finally {
      this.#addCalls(key, -1);
    }
  }

  #addCalls(key: string, change: 1 | -1): void {
    const calls = (this.#running.get(key) ?? 0) + change;
    if (calls === 0) this.#running.delete(key);
    else this.#running.set(key, calls);
  }
}

function keyOf(limit: Rejection["limit"], owner: string): string {
  return `${limit} ${owner}`;
}

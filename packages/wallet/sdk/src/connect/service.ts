import { AttestationError } from "@mobilecoin-ts/attestation";
import { type Clock, growingPause, pause } from "@mobilecoin-ts/runtime";
import { isStalled } from "../network/call-failure.ts";
import { isUntrusted } from "../network/untrusted-enclave.ts";
import type { Closing } from "./closing.ts";
import type { ServerHealth } from "./server-health.ts";
import {
  noServer,
  remedyFor,
  type Server,
  type ServiceName,
  serviceError,
  tooManyRequests,
} from "./service-error.ts";

/** The maximum number of attempts for a read that fails with transient errors. */
const MAX_FAILURES = 3;
/** The number of stalled attempts that do not count as failures. */
const MAX_STALLS = 10;
const FIRST_PAUSE_MS = 100;
const MAX_PAUSE_MS = 2_000;
/** The maximum time that a read waits for a rate limit to clear. */
const MAX_WAIT_MS = 5_000;
/** How long a hedged read waits before it also queries another server. The delay doubles with each server. */
const HEDGE_DELAY_MS = 1_000;

type Read<Client, T> = (client: Client, endpoint: Endpoint<Client>) => Promise<T>;

/** One of a service's servers, with its client. */
export interface Endpoint<Client> extends Server {
  readonly client: Client;
  readonly health: ServerHealth;
  /** Whether to choose this server only if no other one is healthy. */
  readonly isFallback?: boolean;
}

export interface ServiceOptions<Client> {
  readonly name: ServiceName;
  readonly endpoints: readonly Endpoint<Client>[];
  readonly clock: Clock;
  /**
   * Returns a uniformly distributed random number in [0, 1), for load balancing and jitter. It does not need to be
   * cryptographically secure.
   */
  readonly random: () => number;
  readonly closing: Closing;
}

export interface ReadOptions {
  readonly signal?: AbortSignal | undefined;
  /** Whether to prefer a different server from the one that handled the previous call. */
  readonly elsewhere?: boolean;
  /** Whether to query other servers as well if the first one is slow. The first server to respond becomes preferred. */
  readonly hedged?: boolean;
}

/**
 * A service with several servers. Sessions are tied to a server, so calls go to the same server for as long as it is
 * healthy.
 */
export class Service<Client> {
  readonly #options: ServiceOptions<Client>;
  readonly #endpoints: readonly Endpoint<Client>[];
  #current: Endpoint<Client> | undefined;

  constructor(options: ServiceOptions<Client>) {
    const { endpoints, random } = options;
    const first = Math.floor(random() * endpoints.length);
    this.#options = options;
    this.#endpoints = [...endpoints.slice(first), ...endpoints.slice(0, first)];
  }

  get endpoints(): readonly Endpoint<Client>[] {
    return this.#endpoints;
  }

  /** The server that handled the latest call, if there has been one. */
  get current(): Endpoint<Client> | undefined {
    return this.#current;
  }

  /** Sends later calls to this server for as long as it is healthy. */
  prefer(endpoint: Endpoint<Client>): void {
    this.#current = endpoint;
  }

  /**
   * Performs a read. Retryable failures are retried, on another server if possible.
   *
   * @throws The error that `serviceError` returns, or the signal's abort reason. It is `AttestationRefused` only if every
   * server has failed attestation.
   */
  read<T>(ask: Read<Client, T>, options: ReadOptions = {}): Promise<T> {
    return this.#options.closing.run(() => this.#read(ask, options));
  }

  /**
   * Performs a read on any server that can serve it. A failure of any kind moves on to the next server, and the servers in
   * `avoided` come last. Throws the same errors as `read`, and only after all servers have failed.
   */
  readAnywhere<T>(
    ask: Read<Client, T>,
    avoided: ReadonlySet<Endpoint<Client>>,
    options: ReadOptions,
  ): Promise<T> {
    const { closing } = this.#options;
    return closing.run(async () => {
      const isLastResort = (endpoint: Endpoint<Client>) =>
        avoided.has(endpoint) || (options.elsewhere === true && endpoint === this.#current);
      const rank = (endpoint: Endpoint<Client>) =>
        4 * Number(isLastResort(endpoint)) +
        2 * Number(!endpoint.health.isGood) +
        Number(endpoint !== this.#current);
      const errors: unknown[] = [];
      for (const endpoint of this.#endpoints.toSorted((a, b) => rank(a) - rank(b))) {
        const others = new Set(this.#endpoints.filter((other) => other !== endpoint));
        try {
          return await this.#read(ask, { ...options, elsewhere: false }, others);
        } catch (error) {
          if (options.signal?.aborted === true || closing.isClosed) throw error;
          errors.push(error);
        }
      }
      throw selectError(errors) ?? noServer(this.#options.name);
    });
  }

  async #read<T>(
    ask: Read<Client, T>,
    { signal, elsewhere = false, hedged = false }: ReadOptions,
    excludedEndpoints = new Set<Endpoint<Client>>(),
  ): Promise<T> {
    const { clock, random, closing } = this.#options;
    let avoided = elsewhere && this.#endpoints.length > 1 ? this.#current : undefined;
    if (avoided !== undefined) excludedEndpoints.add(avoided);
    /** The errors of the servers that this read has given up on, newest first. */
    const errors: unknown[] = [];
    let stalls = 0;
    for (let failures = 0; ;) {
      const endpoint = this.#choose(excludedEndpoints);
      const { client, health } = endpoint;
      if (health.busyMs > MAX_WAIT_MS) throw serviceError(tooManyRequests(health.busyMs), endpoint);
      try {
        const pauseMs = failures === 0 ? 0 : random() * growingPause(failures, FIRST_PAUSE_MS, MAX_PAUSE_MS);
        const waitMs = Math.max(pauseMs, health.busyMs);
        if (waitMs > 0) await clock.sleep(waitMs, signal);
        return await (hedged ? this.#hedge(ask, endpoint) : ask(client, endpoint));
      } catch (error) {
        if (signal?.aborted === true) throw signal.reason ?? error;
        // The transport has already recorded all other kinds of failure.
        if (error instanceof AttestationError) health.failed();
        const remedy = closing.isClosed ? "none" : remedyFor(error);
        if (remedy === "again" && isStalled(error) && ++stalls <= MAX_STALLS) continue;
        if (remedy === "again") failures++;
        if (remedy === "elsewhere") excludedEndpoints.add(endpoint);
        const isLast = failures === MAX_FAILURES || excludedEndpoints.size === this.#endpoints.length;
        const failure = serviceError(error, endpoint);
        if (remedy === "elsewhere") errors.unshift(failure);
        if (remedy !== "none" && !isLast) continue;
        if (!isUntrusted(failure) || avoided === undefined) throw selectError([failure, ...errors]);
        // The avoided server may be the only one that is still trusted.
        excludedEndpoints.delete(avoided);
        avoided = undefined;
      }
    }
  }

  /** Returns the first response from any server. Rejects only if `first` fails before another server responds. */
  async #hedge<T>(ask: Read<Client, T>, first: Endpoint<Client>): Promise<T> {
    const { clock, closing } = this.#options;
    const finished = new AbortController();
    const others = this.#endpoints
      .filter((endpoint) => endpoint !== first && endpoint.health.busyMs === 0)
      .sort((a, b) => a.health.expectedMs - b.health.expectedMs);
    const askOthers = async (resolve: (value: T) => void) => {
      for (const [i, endpoint] of others.entries()) {
        await pause(clock, growingPause(i + 1, HEDGE_DELAY_MS), finished.signal);
        if (finished.signal.aborted || closing.isClosed) return;
        const accept = (value: T) => {
          if (!finished.signal.aborted) this.prefer(endpoint);
          resolve(value);
        };
        // The transport records the failure in the server's health.
        ask(endpoint.client, endpoint).then(accept, () => {});
      }
    };
    try {
      return await new Promise<T>((resolve, reject) => {
        ask(first.client, first).then(resolve, reject);
        askOthers(resolve).catch(reject);
      });
    } finally {
      finished.abort();
    }
  }

  #choose(excludedEndpoints: ReadonlySet<Endpoint<Client>>): Endpoint<Client> {
    if (this.#current?.health.isGood === true && !excludedEndpoints.has(this.#current)) return this.#current;
    const allowed = this.#endpoints.filter((endpoint) => !excludedEndpoints.has(endpoint));
    const primary = allowed.filter(({ isFallback, health }) => !isFallback && health.isGood);
    const [first, ...others] = primary.length > 0 ? primary : allowed;
    if (first === undefined) throw noServer(this.#options.name);
    const best = others.reduce((a, b) => (b.health.expectedMs < a.health.expectedMs ? b : a), first);
    this.#current = best;
    return best;
  }
}

/** Returns the first error of a server that may still be trusted, or else the first error. */
function selectError(errors: readonly unknown[]): unknown {
  return errors.find((error) => !isUntrusted(error)) ?? errors[0];
}

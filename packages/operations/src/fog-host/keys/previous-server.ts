import { bytesToHex } from "@mobilecoin-ts/crypto";
import { IngestClient } from "@mobilecoin-ts/fog-ingest";
import type { Logger } from "@mobilecoin-ts/service";
import { IngestControllerMode } from "@mobilecoin-ts/wire/gen/ingest_common_pb";
import { type Part, SupervisedPart } from "../parts/supervised-part.ts";
import { createLoopbackUri } from "../servers/client-servers.ts";

const PROBE_TIMEOUT_MS = 5_000;
/** An enclave may take this long to start. */
const SILENCE_LIMIT_MS = 300_000;

export interface PreviousServerOrder {
  /** The id of the enclave that sealed the key. */
  readonly enclave: string;
  readonly stateFile: string;
  readonly localNodeId: string;
}

/** Starts another release's ingest server. Its state has the loopback port of the operator API. */
export type StartPreviousServer = (
  order: PreviousServerOrder,
  signal: AbortSignal,
  onFatal: (error: unknown) => void,
) => Promise<Part>;

/** Keeps an earlier release's ingest server running with one key, and restarts it if it exits or stops responding. */
export class PreviousServer implements AsyncDisposable {
  /** What the last `check` found. A silent server has not confirmed that it holds the key. */
  state: "silent" | "idle" | "active" = "silent";
  readonly #key: string;
  readonly #part: SupervisedPart;
  #heardAt = performance.now();

  constructor(key: string, order: PreviousServerOrder, start: StartPreviousServer, logger: Logger) {
    this.#key = key;
    this.#part = new SupervisedPart((signal, onFatal) => start(order, signal, onFatal), logger);
  }

  /** The loopback port of the operator API. It is 0, where nothing can listen, until the server has started. */
  get port(): number {
    return this.#part.readState().port ?? 0;
  }

  /** The reason for the last failure, while the server is not running. */
  get failure(): string | undefined {
    return this.#part.readState().detail;
  }

  readMetrics(): Promise<string> {
    return this.#part.readMetrics();
  }

  /** Queries the server, and updates `state`. */
  async check(): Promise<void> {
    // The state reports a server that does not respond.
    const summary = await this.#call((client) => client.status()).catch(() => undefined);
    const held = summary?.ingressPubkey?.data;
    if (held === undefined || bytesToHex(held) !== this.#key) this.state = "silent";
    else this.state = summary?.mode === IngestControllerMode.Active ? "active" : "idle";

    const now = performance.now();
    if (this.state === "silent" && now - this.#heardAt < SILENCE_LIMIT_MS) return;
    if (this.state === "silent") this.#part.restart("it has stopped responding");
    this.#heardAt = now;
  }

  async activate(): Promise<void> {
    await this.#call((client) => client.activate());
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#part[Symbol.asyncDispose]();
  }

  async #call<T>(send: (client: IngestClient) => Promise<T>): Promise<T> {
    const signal = AbortSignal.timeout(PROBE_TIMEOUT_MS);
    using client = new IngestClient(createLoopbackUri("fogIngest", this.port), { retrySeconds: 0, signal });
    return await send(client);
  }
}

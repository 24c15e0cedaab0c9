import type { CallOptions, Transport } from "@connectrpc/connect";
import { RenewedSession } from "@mobilecoin-ts/connection";
import { attestPeer } from "@mobilecoin-ts/enclave/grpc";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import type { ConsensusEnclave } from "../consensus-enclave.ts";
import { NodeError } from "../error.ts";
import type { NodeLog } from "../node-log.ts";
import type { NodeMetrics } from "../node-metrics.ts";
import { isRejectedHandshake } from "./rejected-handshake.ts";

/** The time that a peer has to respond, excluding transfer time, in milliseconds. */
const RESPONSE_TIMEOUT_MS = 10_000;

/** The throughput of the slowest supported link, in bytes per millisecond. */
const SLOWEST_LINK = 20;

/** The approximate maximum size of both handshake messages, which consist mostly of attestation evidence. */
const HANDSHAKE_BYTES = 64 * 1024;

/**
 * The maximum number of attested sessions (lanes) with a peer. A session's messages must be decrypted in the order in
 * which they were encrypted, and concurrent calls can overtake each other, so each lane carries one batch of
 * transactions at a time in each direction. Four batches of 1 MiB fill the flow control window of a connection. With a
 * round trip of 150 ms, they carry 750 transactions of 37 KB per second.
 */
const MAX_LANES = 4;

/** The number of sessions that all peers together can open with a node. An enclave evicts those beyond 64. */
const MAX_INBOUND_SESSIONS = 60;

/** The errors after which a session remains usable, because nothing was encrypted in it. */
const HARMLESS_ERRORS: readonly NodeError["code"][] = ["NotInCache", "MessageRejected"];

/** Returns the number of lanes per peer that fits in the peers' enclaves if every node has `peerCount` peers. */
export function countLanes(peerCount: number): number {
  return Math.max(1, Math.min(MAX_LANES, Math.floor(MAX_INBOUND_SESSIONS / peerCount)));
}

export interface PeerSessionOptions {
  readonly uri: ServiceUri;
  readonly transport: Transport;
  readonly chainId: string;
  /** The maximum number of sessions (see `countLanes`). */
  readonly lanes: number;
  readonly enclave: Pick<ConsensusEnclave, "peerInit" | "peerConnect" | "peerClose">;
  readonly log: NodeLog;
  readonly metrics: NodeMetrics;
  /** A signal that aborts all calls. */
  readonly signal: AbortSignal;
}

/** The attested connection to a peer, which is established on demand (04 section 2.8). */
export class PeerSession {
  readonly #options: PeerSessionOptions;
  /** The id of the enclave's session for each lane. Lane 0 is the default, and the others open only under load. */
  readonly #lanes: readonly RenewedSession<Uint8Array>[];
  /** Serializes handshakes, because an enclave tracks one pending handshake per peer. */
  readonly #handshakes = new TaskQueue();
  #lastFailure: { readonly error: unknown } | undefined;
  #blocked = false;
  #isRejected = false;
  /** The total size of the in-flight calls, which share the link's bandwidth. */
  #bytes = 0;

  constructor(options: PeerSessionOptions) {
    this.#options = options;
    this.#lanes = Array.from(
      { length: options.lanes },
      () =>
        new RenewedSession({
          open: () => this.#open(),
          close: (channelId) => options.enclave.peerClose({ channelId }),
        }),
    );
  }

  /** Blocks or unblocks the peer, to simulate a network partition in tests. */
  setBlocked(blocked: boolean): void {
    this.#blocked = blocked;
    if (blocked) for (const lane of this.#lanes) lane.drop();
  }

  get laneCount(): number {
    return this.#lanes.length;
  }

  get isBlocked(): boolean {
    return this.#blocked;
  }

  /** Whether either side rejected the latest handshake. */
  get isRejected(): boolean {
    return this.#isRejected;
  }

  /** Whether there is an attested connection. */
  get isConnected(): boolean {
    return this.#lanes[0]!.isOpen;
  }

  /**
   * Calls the peer over an attested connection. A failed call closes the session, so the next call opens a new one, unless
   * its error is one of `HARMLESS_ERRORS`.
   *
   * @param bytes The approximate combined size of the request and response. Larger calls get a longer timeout.
   * @param lane The session to use, which must be less than `laneCount`.
   */
  async call<T>(
    bytes: number,
    call: (channelId: Uint8Array, options: CallOptions) => Promise<T>,
    lane = 0,
  ): Promise<T> {
    if (this.isBlocked) throw new NodeError("Peer", "the peer is blocked");
    return this.#lanes[lane]!.use((channelId) => this.#timed(bytes, (options) => call(channelId, options)), {
      outlives: (error) => error instanceof NodeError && HARMLESS_ERRORS.includes(error.code),
    });
  }

  #open(): Promise<Uint8Array> {
    const earlier = this.#lastFailure;
    return this.#handshakes.run(async () => {
      // Share the failure of a handshake that ran in the meantime, so that the timeouts do not add up.
      if (this.#lastFailure !== earlier) throw this.#lastFailure?.error;
      try {
        return await this.#timed(HANDSHAKE_BYTES, (options) => this.#attest(options));
      } catch (error) {
        this.#lastFailure = { error };
        throw error;
      }
    });
  }

  async #timed<T>(bytes: number, call: (options: CallOptions) => Promise<T>): Promise<T> {
    this.#bytes += bytes;
    try {
      const timeoutMs = RESPONSE_TIMEOUT_MS + Math.ceil(this.#bytes / SLOWEST_LINK);
      return await call({ signal: this.#options.signal, timeoutMs });
    } finally {
      this.#bytes -= bytes;
    }
  }

  async #attest(options: CallOptions): Promise<Uint8Array> {
    const { enclave, chainId, uri, transport, metrics, log } = this.#options;
    metrics.count("attestation_initiated");
    const headers: Record<string, string> = chainId === "" ? {} : { "chain-id": chainId };
    try {
      const channelId = await attestPeer(enclave, uri.responderId, transport, { headers, ...options });
      log.debug({}, "attested connection established");
      this.#isRejected = false;
      return channelId;
    } catch (error) {
      this.#isRejected = isRejectedHandshake(error);
      throw error;
    }
  }
}

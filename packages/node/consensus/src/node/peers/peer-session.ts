import type { CallOptions, Transport } from "@connectrpc/connect";
import { RenewedSession } from "@mobilecoin-ts/connection";
import { attestPeer } from "@mobilecoin-ts/enclave/grpc";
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

export interface PeerSessionOptions {
  readonly uri: ServiceUri;
  readonly transport: Transport;
  readonly chainId: string;
  readonly enclave: Pick<ConsensusEnclave, "peerInit" | "peerConnect" | "peerClose">;
  readonly log: NodeLog;
  readonly metrics: NodeMetrics;
  /** A signal that aborts all calls. */
  readonly signal: AbortSignal;
}

/** The attested connection to a peer, which is established on demand (04 section 2.8). */
export class PeerSession {
  readonly #options: PeerSessionOptions;
  /** The id of the enclave's session. */
  readonly #session: RenewedSession<Uint8Array>;
  #blocked = false;
  #isRejected = false;
  /** The total size of the in-flight calls, which share the link's bandwidth. */
  #bytes = 0;

  constructor(options: PeerSessionOptions) {
    this.#options = options;
    this.#session = new RenewedSession({
      open: () => this.#timed(HANDSHAKE_BYTES, (how) => this.#attest(how)),
      close: (channelId) => options.enclave.peerClose({ channelId }),
    });
  }

  /** Blocks or unblocks the peer, to simulate a network partition in tests. */
  setBlocked(blocked: boolean): void {
    this.#blocked = blocked;
    if (blocked) this.#session.drop();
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
    return this.#session.isOpen;
  }

  /**
   * Calls the peer over an attested connection. A failed call closes the session, so the next call opens a new one.
   *
   * @param bytes The approximate combined size of the request and response. Larger calls get a longer timeout.
   */
  async call<T>(
    bytes: number,
    call: (channelId: Uint8Array, options: CallOptions) => Promise<T>,
  ): Promise<T> {
    if (this.isBlocked) throw new NodeError("Peer", "the peer is blocked");
    return this.#session.use((channelId) => this.#timed(bytes, (options) => call(channelId, options)), {
      outlives: (error) => error instanceof NodeError && error.code === "NotInCache",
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

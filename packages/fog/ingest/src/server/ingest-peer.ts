import { type Client, createClient } from "@connectrpc/connect";
import type { AttestedMessage } from "@mobilecoin-ts/attestation";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { attestPeer } from "@mobilecoin-ts/enclave/grpc";
import type { GrpcTransport } from "@mobilecoin-ts/service";
import { adminTransport } from "@mobilecoin-ts/service/internal";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import type { IngestSummary } from "@mobilecoin-ts/wire/gen/ingest_common_pb";
import { AccountIngestPeerAPI } from "@mobilecoin-ts/wire/gen/ingest_peer_pb";
import { IngestError } from "../error.ts";
import { STATUS_HEADERS } from "../status-headers.ts";
import type { IngestEnclaveCalls } from "./enclave-handle.ts";

/** The request timeout. It allows for a peer that refreshes its attestation evidence before responding. */
const ANSWER_MS = 30_000;

/** The time for which a takeover waits for a peer, which has often just failed. */
const PROBE_MS = 2_000;

type PeerCalls = Pick<IngestEnclaveCalls, "peerInit" | "peerConnect" | "peerClose" | "ingressKeyFor">;

/**
 * A short-lived connection to another server in the cluster (06 section 2.7.7). Methods throw IngestError `Connection`
 * on failure.
 */
export class IngestPeer implements Disposable {
  readonly uri: ServiceUri;
  readonly #enclave: PeerCalls;
  readonly #transport: GrpcTransport;
  readonly #client: Client<typeof AccountIngestPeerAPI>;

  /** @param adminToken The token for `setPeers` and for copying the ingress key in either direction. */
  constructor(uri: ServiceUri, enclave: PeerCalls, adminToken: string | undefined) {
    this.uri = uri;
    this.#enclave = enclave;
    this.#transport = adminTransport(uri, adminToken, { timeoutMs: ANSWER_MS });
    this.#client = createClient(AccountIngestPeerAPI, this.#transport);
  }

  status(): Promise<IngestSummary> {
    return this.#answered(() => this.#client.getStatus({}));
  }

  /** Returns the peer's status and whether it uses leases, or undefined if it does not respond promptly. */
  async probe(): Promise<{ summary: IngestSummary; usesLease: boolean } | undefined> {
    let usesLease = false;
    const onHeader = (headers: Headers) => {
      usesLease = headers.has(STATUS_HEADERS.lease);
    };
    const summary = await this.#client
      .getStatus({}, { timeoutMs: PROBE_MS, onHeader })
      .catch(() => undefined);
    return summary && { summary, usesLease };
  }

  setPeers(ingestPeerUris: string[]): Promise<IngestSummary> {
    return this.#answered(() => this.#client.setPeers({ ingestPeerUris }));
  }

  /**
   * Sends this server's ingress key to the peer. @throws IngestError `UnexpectedKeyInEnclave` if the key is no longer
   * `expected`.
   */
  sendIngressKey(expected: Uint8Array): Promise<IngestSummary> {
    return this.#attested(async (channelId) => {
      const { message, ingressPublicKey } = await this.#enclave.ingressKeyFor({ channelId });
      if (!equalBytes(ingressPublicKey, expected)) {
        throw new IngestError(
          "UnexpectedKeyInEnclave",
          "the ingress key changed before it was sent to a peer",
        );
      }
      return this.#client.setIngressPrivateKey(message);
    });
  }

  /**
   * Fetches the peer's ingress key. @param install Installs the key. It runs while the session that decrypts the key is
   * still open.
   */
  takeIngressKey(install: (message: AttestedMessage) => Promise<unknown>): Promise<void> {
    return this.#attested(async (channelId) => {
      await install(await this.#client.getIngressPrivateKey({ channelId }));
    });
  }

  /**
   * Runs `call` in a new attested session. Sessions are not reused, because a failure would leave their nonces out of
   * sync.
   */
  #attested<T>(call: (channelId: Uint8Array) => Promise<T>): Promise<T> {
    return this.#answered(async () => {
      const channelId = await attestPeer(this.#enclave, this.uri.responderId, this.#transport);
      try {
        return await call(channelId);
      } finally {
        await this.#enclave.peerClose({ channelId });
      }
    });
  }

  async #answered<T>(call: () => Promise<T>): Promise<T> {
    try {
      return await call();
    } catch (cause) {
      if (cause instanceof IngestError) throw cause;
      const why = cause instanceof Error ? cause.message : "unknown";
      throw new IngestError("Connection", `request to peer ${this.uri} failed: ${why}`, cause);
    }
  }

  [Symbol.dispose](): void {
    this.#transport.close();
  }
}

/** Returns whether a server reports the expected ingress key. */
export function hasKey({ ingressPubkey }: IngestSummary, expected: Uint8Array): boolean {
  return ingressPubkey !== undefined && equalBytes(ingressPubkey.data, expected);
}

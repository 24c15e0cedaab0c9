import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { Logger } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { IngestControllerMode, type IngestSummary } from "@mobilecoin-ts/wire/gen/ingest_common_pb";
import { IngestError } from "../error.ts";
import type { TrustedHalf } from "./enclave-handle.ts";
import { hasKey, IngestPeer } from "./ingest-peer.ts";
import type { ServerState } from "./server-state.ts";

export interface BackupsOptions {
  readonly enclave: TrustedHalf;
  readonly state: ServerState;
  readonly adminToken: string | undefined;
  readonly logger: Logger;
}

/**
 * Keeps the other servers in a cluster ready for failover: idle, with the same ingress key and peer list (06 section
 * 2.7.7).
 */
export class Backups {
  readonly #options: BackupsOptions;

  constructor(options: BackupsOptions) {
    this.#options = options;
  }

  /**
   * Prepares for activation by checking that all peers are idle, then sending them this server's key and peer list.
   *
   * @throws IngestError `AnotherActivePeer`, `Connection`, `FailedRemoteKeyBackup`, `FailedRemoteSetPeers`,
   * `PeerHoldsOutstandingKey`, `UnexpectedKeyInEnclave`
   */
  async prepare(): Promise<void> {
    await this.#withOthers(async (peers) => {
      // Check every peer before modifying any of them.
      const summaries = await Promise.all(peers.map((peer) => this.#checkBackup(peer)));
      await Promise.all(peers.map((peer, i) => this.#update(peer, summaries[i]!)));
    });
  }

  /**
   * Checks that no peer is active, so that this server can resume. @throws IngestError `AnotherActivePeer`,
   * `Connection`
   */
  async requireAllIdle(): Promise<void> {
    await this.#withOthers((peers) => Promise.all(peers.map(idleStatus)));
  }

  /** Returns the peers that respond promptly, and whether each is scanning with a key. */
  probe(key: Uint8Array): Promise<{ uri: ServiceUri; isScanning: boolean; usesLease: boolean }[]> {
    return this.#withOthers(async (peers) => {
      const statuses = await Promise.all(
        peers.map(async (peer) => ({ uri: peer.uri, ...(await peer.probe()) })),
      );
      return statuses.flatMap(({ uri, summary, usesLease = false }) =>
        summary === undefined
          ? []
          : {
              uri,
              usesLease,
              isScanning: summary.mode === IngestControllerMode.Active && hasKey(summary, key),
            },
      );
    });
  }

  /** Checks the peers while this server is active. Logs any problems and fixes them if possible. */
  async checkUp(uris?: readonly ServiceUri[]): Promise<void> {
    const { logger } = this.#options;
    await this.#withOthers(async (peers) => {
      for (const peer of peers) {
        const log = { peer: String(peer.uri) };
        try {
          const changed = await this.#update(peer, await this.#checkBackup(peer));
          if (changed.length > 0) logger.warn({ ...log, changed }, "peer was not backing up as expected");
        } catch (error) {
          if (!(error instanceof IngestError)) throw error;
          if (error.code === "UnexpectedKeyInEnclave") {
            logger.info(log, "Peer checkups stopped: our ingress key changed during the checkup");
            return;
          }
          logger.warn({ ...log, err: error }, "Could not ensure backup with peer");
        }
      }
    }, uris);
  }

  /** Returns a connection to a peer, which sends this server's admin token. */
  connect(uri: ServiceUri): IngestPeer {
    return new IngestPeer(uri, this.#options.enclave.calls, this.#options.adminToken);
  }

  /**
   * Checks that this server's key can be replaced, because it is not outstanding or one of `peers` also holds it.
   *
   * @throws IngestError `LastKeyHolder`
   */
  async requireReplaceableKey(peers: readonly ServiceUri[]): Promise<void> {
    const { enclave, state } = this.#options;
    const key = enclave.keys.ingressPublicKey;
    if (state.outstandingKeys?.has(bytesToHex(key)) === false) return;
    for (const uri of peers) {
      using peer = this.connect(uri);
      // An unreachable peer does not count as a backup.
      const summary = await peer.status().catch(() => undefined);
      if (summary !== undefined && hasKey(summary, key)) return;
    }
    throw new IngestError(
      "LastKeyHolder",
      `the ingress key ${bytesToHex(key)} still has blocks to scan, and no reachable peer holds a copy; add a backup, or abandon the key with report-lost-ingress-key, before you replace it`,
    );
  }

  /** Returns a peer's status. Throws if the peer is active, or if this server's key would replace an outstanding one. */
  async #checkBackup(peer: IngestPeer): Promise<IngestSummary> {
    const { enclave, state } = this.#options;
    const summary = await idleStatus(peer);
    if (hasKey(summary, enclave.keys.ingressPublicKey)) return summary;
    const key = bytesToHex(summary.ingressPubkey?.data ?? new Uint8Array(0));
    if (state.outstandingKeys?.has(key) === false) return summary;
    throw new IngestError(
      "PeerHoldsOutstandingKey",
      `peer ${peer.uri} holds the published ingress key ${key}, which this server's key would replace; activate that peer instead, or remove it from the peer list`,
    );
  }

  async #withOthers<T>(
    work: (peers: readonly IngestPeer[]) => Promise<T>,
    uris: readonly ServiceUri[] = this.#options.state.peers.others,
  ): Promise<T> {
    using connections = new DisposableStack();
    return await work(uris.map((uri) => connections.use(this.connect(uri))));
  }

  /**
   * Updates a peer's key and peer list if they differ from this server's. Returns descriptions of the replaced values.
   */
  async #update(peer: IngestPeer, summary: IngestSummary): Promise<string[]> {
    const { enclave, state } = this.#options;
    const { ingressPublicKey } = enclave.keys;
    const changed: string[] = [];
    if (!hasKey(summary, ingressPublicKey)) {
      if (!hasKey(await peer.sendIngressKey(ingressPublicKey), ingressPublicKey)) {
        throw new IngestError(
          "FailedRemoteKeyBackup",
          `peer ${peer.uri} accepted our ingress key but reports a different one`,
        );
      }
      changed.push(`ingress key ${bytesToHex(summary.ingressPubkey?.data ?? new Uint8Array(0))}`);
    }
    const { peers } = state;
    if (!peers.agreesWith(summary.peers)) {
      const after = await peer.setPeers(peers.addresses);
      if (!peers.agreesWith(after.peers)) {
        throw new IngestError(
          "FailedRemoteSetPeers",
          `peer ${peer.uri} accepted our peer list but reports a different one`,
        );
      }
      changed.push(`peers ${summary.peers.join(", ")}`);
    }
    return changed;
  }
}

async function idleStatus(peer: IngestPeer): Promise<IngestSummary> {
  const summary = await peer.status();
  if (summary.mode === IngestControllerMode.Idle) return summary;
  throw new IngestError("AnotherActivePeer", `Another peer is unexpectedly active: ${peer.uri}`);
}

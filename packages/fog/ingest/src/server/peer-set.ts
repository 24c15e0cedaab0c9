import { ServiceUri, WireError } from "@mobilecoin-ts/wire";
import { IngestError } from "../error.ts";

/** Returns a peer's URI without credentials, which is the form that servers exchange. */
function addressOf(uri: ServiceUri): string {
  return `${uri}${new URL(uri.href).search}`;
}

/** The servers in a cluster, including this one, keyed by responder id (06 section 2.7.3). */
export class PeerSet {
  readonly #localId: string;
  readonly #uris: ReadonlyMap<string, ServiceUri>;

  /**
   * Creates a peer set. If two URIs have the same responder id, the last one wins.
   *
   * @param localId This server's responder id.
   * @throws IngestError `InvalidPeerUri`, `MissingOurResponderId`
   */
  constructor(localId: string, uris: readonly (ServiceUri | string)[]) {
    this.#localId = localId;
    this.#uris = new Map(uris.map(readPeer).map((uri) => [uri.responderId, uri]));
    if (this.#uris.has(localId)) return;
    const names = [...this.#uris.keys()].join(", ");
    throw new IngestError(
      "MissingOurResponderId",
      `the peer list must include this server (${localId}), got ${names || "none"}`,
    );
  }

  get size(): number {
    return this.#uris.size;
  }

  /** All addresses, sorted. */
  get addresses(): string[] {
    return [...this.#uris.values()].map(addressOf).sort();
  }

  /** All servers but this one. */
  get others(): ServiceUri[] {
    return [...this.#uris].filter(([id]) => id !== this.#localId).map(([, uri]) => uri);
  }

  /**
   * Returns whether a peer's list contains the same servers. Ignores query strings, because reference servers omit
   * them.
   */
  agreesWith(addresses: readonly string[]): boolean {
    const plain = (all: readonly string[]) =>
      [...new Set(all.map((text) => text.replace(/\?.*$/, "")))].sort();
    return plain(this.addresses).join() === plain(addresses).join();
  }
}

/** Parses and validates a peer URI. @throws IngestError `InvalidPeerUri` */
export function readPeer(peer: ServiceUri | string): ServiceUri {
  try {
    const uri = typeof peer === "string" ? new ServiceUri("ingestPeer", peer) : peer;
    // Read the responder id now, so that an invalid one is rejected immediately.
    void uri.responderId;
    return uri;
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    throw new IngestError("InvalidPeerUri", `invalid peer uri: ${cause.message}`, cause);
  }
}

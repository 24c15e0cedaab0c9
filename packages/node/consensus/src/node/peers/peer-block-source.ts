import type { Block } from "@mobilecoin-ts/ledger";
import type { BlockSource } from "@mobilecoin-ts/ledger-sync";
import type { Peer } from "./peer.ts";

/** A block source backed by a peer. Like all peer requests, it requires an attested connection (04 section 2.8). */
export class PeerBlockSource implements BlockSource {
  readonly #peer: Peer;

  constructor(peer: Peer) {
    this.#peer = peer;
  }

  get name(): string {
    return this.#peer.responderId;
  }

  async fetchBlocks(from: bigint, limit: number, signal: AbortSignal): Promise<readonly Block[]> {
    await this.#peer.ensureAttested();
    return this.#peer.headers.fetchBlocks(from, limit, signal);
  }
}

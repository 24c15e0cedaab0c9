import type { ShardEnclave, StoreConnection } from "./store-connection.ts";

/**
 * Manages the sessions between a router's enclave and its stores. Concurrent queries share one handshake, because a
 * second handshake would invalidate the session that the first query is using.
 */
export class StoreSessions {
  readonly #enclave: Pick<ShardEnclave, "backendInit" | "backendConnect">;
  /** The sequence number of each store's latest handshake. */
  readonly #made = new Map<string, number>();
  readonly #making = new Map<string, Promise<void>>();
  #handshakes = 0;

  constructor(enclave: Pick<ShardEnclave, "backendInit" | "backendConnect">) {
    this.#enclave = enclave;
  }

  /** The number of completed handshakes. Messages encrypted from now on use the resulting sessions. */
  get count(): number {
    return this.#handshakes;
  }

  /** Establishes a session with a store, unless one was established after handshake number `since`. */
  async renew(responderId: string, store: StoreConnection, since: number): Promise<void> {
    if ((this.#made.get(responderId) ?? 0) > since) return;
    const making = this.#making.get(responderId) ?? this.#make(responderId, store);
    this.#making.set(responderId, making);
    try {
      await making;
    } finally {
      this.#making.delete(responderId);
    }
  }

  async #make(responderId: string, store: StoreConnection): Promise<void> {
    const request = await this.#enclave.backendInit({ responderId });
    await this.#enclave.backendConnect({ responderId, response: await store.auth(request) });
    this.#handshakes += 1;
    this.#made.set(responderId, this.#handshakes);
  }
}

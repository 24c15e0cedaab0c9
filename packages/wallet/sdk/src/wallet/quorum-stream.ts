/**
 * With verified blocks, a sync can wait for an archive while the network advances. An event stream therefore syncs until it
 * has no lag, and readers wait for those syncs. A sync of their own would show the nodes when the app reacts to a payment.
 */
import type { AccountSource } from "../account/account-source.ts";
import type { BackgroundSync } from "./background-sync.ts";

export class QuorumStream {
  readonly #source: AccountSource;
  readonly #background: BackgroundSync;
  /** Settles when the stream's running sync ends. */
  #running: Promise<unknown> | undefined;

  constructor(source: AccountSource, background: BackgroundSync) {
    this.#source = source;
    this.#background = background;
  }

  /** Runs a stream's sync, and repeats it while the wallet is behind a quorum. Throws its errors. */
  async run(sync: () => Promise<void>): Promise<void> {
    if (!this.#source.followsQuorum) return sync();
    try {
      do {
        const running = sync();
        this.#running = Promise.allSettled([running]);
        await running;
      } while (this.#lacks(this.#source.heights.known));
    } finally {
      this.#running = undefined;
    }
  }

  /**
   * Works like `BackgroundSync.confirmCurrent`, but first waits for the blocks that a quorum has reported by the end of the
   * running sync. Returns false if no stream is reading them.
   */
  async confirmCurrent(): Promise<boolean> {
    if (!this.#source.followsQuorum) return this.#background.confirmCurrent();
    // A stream may not have started its first sync yet. The last step reports any failure.
    await this.#background.confirmCurrent().catch(() => {});
    await this.#running;
    const { known } = this.#source.heights;
    while (this.#running !== undefined && this.#lacks(known)) await this.#running;
    return (await this.#background.confirmCurrent()) && !this.#lacks(known);
  }

  #lacks(blockCount: bigint): boolean {
    return this.#source.outputs.blockCount < blockCount;
  }
}

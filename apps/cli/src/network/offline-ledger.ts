import { LedgerError } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { type NetworkState, SdkError } from "@mobilecoin-ts/sdk";
import { StoreAccess } from "@mobilecoin-ts/sdk/files";
import { USUAL_FEES } from "@mobilecoin-ts/sdk/internal/values";
import type { Closeable } from "@mobilecoin-ts/service";
import { MAX_BLOCK_VERSION } from "@mobilecoin-ts/transaction";

/** A local ledger without a network connection. Transactions can be built from it, but not submitted. */
export class OfflineLedger extends StoreAccess implements Closeable {
  readonly store: LedgerStore;

  /**
   * @param create Whether to create an empty ledger if the directory has none. An empty ledger is sufficient for
   * creating accounts and addresses.
   */
  constructor(directory: string, { create = false } = {}) {
    super();
    try {
      this.store = LedgerStore.open(directory, { readOnly: true });
    } catch (error) {
      if (!(create && error instanceof LedgerError && error.code === "NotFound")) throw error;
      this.store = LedgerStore.open(directory, { create });
    }
  }

  async networkState(): Promise<NetworkState> {
    const { blockCount, storedBlockCount = blockCount, txOutCount } = await this.heights();
    const blockVersion = blockCount === 0n ? MAX_BLOCK_VERSION : this.store.latestBlock().version;
    // The network has at least the blocks that an interrupted sync has downloaded.
    return {
      blockCount: storedBlockCount,
      txOutCount,
      blockVersion,
      minimumFees: USUAL_FEES,
      areFeesAssumed: true,
    };
  }

  async propose(): Promise<never> {
    // Clients of full-service depend on the exact wording of this message's first sentence.
    const message =
      "Cannot complete this action in offline mode. Submit the transaction through a service that runs without --offline.";
    throw new SdkError("NodeUnavailable", message, { data: { code: "unavailable", taken: "no" } });
  }

  close(): Promise<void> {
    return this.store.close();
  }
}

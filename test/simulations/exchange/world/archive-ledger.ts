import type { Clock, LedgerAccess } from "@mobilecoin-ts/sdk";
import type { Step } from "../../../testkit/network/fog-connection.ts";
import type { Ledger } from "./ledger.ts";

/** The number of block intervals in which an empty ledger catches up. */
const DOWNLOAD_INTERVALS = 4n;

/** The ledger of the manual's start command. The service downloads it from an archive, so it can lag behind the nodes. */
export class ArchiveLedger {
  readonly #ledger: Ledger;
  #blockCount = 0n;

  constructor(ledger: Ledger) {
    this.#ledger = ledger;
  }

  /** Downloads the next blocks. */
  download(): void {
    const available = this.#ledger.blockCount;
    const reached: bigint = this.#blockCount + 2n + available / DOWNLOAD_INTERVALS;
    this.#blockCount = reached < available ? reached : available;
  }

  /** Starts again from the origin block, as on a new machine. */
  reset(): void {
    this.#blockCount = 1n;
  }

  /** Returns the network as one process sees it. A quorum first responds to that process after `quorumDelayMs`. */
  connect(nodes: LedgerAccess, step: Step, clock: Clock, quorumDelayMs: number): LedgerAccess {
    const ledger = this.#ledger;
    const quorumAt = clock.now() + quorumDelayMs;
    const findQuorumBlockCount = () => (clock.now() < quorumAt ? undefined : ledger.blockCount);
    const readHeights = () => ({
      blockCount: this.#blockCount,
      txOutCount: ledger.countOutputs(this.#blockCount),
    });
    const keepBelow = (index: bigint | undefined, end: bigint) =>
      index !== undefined && index < end ? index : undefined;
    return {
      findQuorumBlockCount,
      heights: () => step(async () => readHeights()),
      async networkState() {
        const state = await nodes.networkState();
        const { blockCount, txOutCount } = readHeights();
        const known: bigint = findQuorumBlockCount() ?? blockCount;
        return { ...state, txOutCount, blockCount: known > state.blockCount ? known : state.blockCount };
      },
      async *blocks(from, to) {
        if (from < to && to > readHeights().blockCount)
          throw new RangeError(`the local ledger lacks block ${to - 1n}`);
        for await (const block of ledger.chain.blocks(from, to)) yield await step(async () => block);
      },
      provenTxOuts: (indices) => step(() => ledger.chain.provenTxOuts(indices)),
      spentIn: (keyImage) => step(async () => keepBelow(ledger.blockOfKeyImage(keyImage), this.#blockCount)),
      txOutIndex: (key) => step(async () => keepBelow(ledger.indexOfOutput(key), readHeights().txOutCount)),
      propose: (tx, options) => nodes.propose(tx, options),
    };
  }
}

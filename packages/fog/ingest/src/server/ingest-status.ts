import type { LedgerHeight } from "@mobilecoin-ts/fog-blocks/internal";
import { blameEnclave, type ChainStatus, DependencyWatch } from "@mobilecoin-ts/service/internal";
import type { ServerState } from "./server-state.ts";

/** The number of unscanned blocks up to which an active server has caught up. */
const CAUGHT_UP_LAG = 100n;

type State = Pick<ServerState, "isActive" | "isReady" | "keyToResume" | "nextBlock">;
type Ledger = Pick<LedgerHeight, "blockCount" | "sourceBlocks" | "isStalled">;

/** Derives an ingest server's position on the chain and its readiness. */
export class IngestStatus {
  /** Tracks the scanner's calls to the recovery database. */
  readonly database: DependencyWatch = new DependencyWatch();
  /** Whether the scanner is waiting for a block's timestamp. */
  awaitsTimestamp = false;
  readonly #state: State;
  readonly #ledger: Ledger;
  readonly #isEnclaveSilent: () => boolean;
  #hasCaughtUp = false;

  constructor(state: State, ledger: Ledger, isEnclaveSilent = () => false) {
    this.#state = state;
    this.#ledger = ledger;
    this.#isEnclaveSilent = isEnclaveSilent;
  }

  /** The server's position, or undefined while it is idle. */
  get chainStatus(): ChainStatus | undefined {
    const { isActive, nextBlock } = this.#state;
    if (!isActive) return undefined;
    const status = {
      servedBlocks: nextBlock,
      sourceBlocks: this.#ledger.sourceBlocks,
      waitingFor: this.#waitingFor,
      notReadyReason: this.notReadyReason,
    };
    return this.#isEnclaveSilent() ? blameEnclave(status) : status;
  }

  /** The reason why the server is not ready. It also applies to an idle server, which must be able to replace another. */
  get notReadyReason(): string | undefined {
    if (this.#isEnclaveSilent()) return "enclaveSilent";
    if (!this.#state.isReady) return "noOutstandingKey";
    return this.#hasCaughtUp ? undefined : this.#lag;
  }

  /** Records whether the server has caught up, after which lag no longer affects its readiness. */
  update(): void {
    // A server that is about to resume looks idle, and a ledger with one block may not have started its first sync.
    if (this.#state.keyToResume !== undefined || this.#ledger.blockCount <= 1n) return;
    if (this.#lag === undefined) this.#hasCaughtUp = true;
  }

  get #lag(): string | undefined {
    const { blockCount, sourceBlocks } = this.#ledger;
    const { isActive, nextBlock } = this.#state;
    if (sourceBlocks === undefined) return "starting";
    if (sourceBlocks > blockCount) return "firstSync";
    return isActive && nextBlock + CAUGHT_UP_LAG < blockCount ? "loading" : undefined;
  }

  get #waitingFor(): ChainStatus["waitingFor"] {
    const { blockCount, sourceBlocks = 0n, isStalled } = this.#ledger;
    if (isStalled) return "ledger";
    if (this.awaitsTimestamp) return "watcher";
    if (this.database.isStalled) return "database";
    return sourceBlocks > blockCount && this.#state.nextBlock >= blockCount ? "ledger" : undefined;
  }
}

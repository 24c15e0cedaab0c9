/**
 * The service reports funds only if its store, its local ledger and the network are the same chain. The connection
 * compares the ledger with the network. This module compares the store with the ledger, by looking up outputs that the
 * store has seen.
 */
import { hexBytes, struct, text } from "@mobilecoin-ts/documents";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import { type LedgerHeights, SdkError } from "@mobilecoin-ts/sdk";
import type { LedgerConnection } from "@mobilecoin-ts/sdk/files";
import { WalletServiceError } from "../../model/error.ts";
import { decimal } from "../../model/shapes.ts";
import { type EngineRecords, StoredValue } from "../../storage/stored-value.ts";

/** An output that the store's chain contains. */
interface Landmark {
  readonly blockIndex: bigint;
  readonly publicKey: Uint8Array;
}

/** The newest output of the ledger when a network last confirmed it, and the identity of that network. */
type Checkpoint = Landmark & { readonly networkId: string };

const checkpointShape = struct<Checkpoint>({
  networkId: ["networkId", text],
  blockIndex: ["blockIndex", decimal],
  publicKey: ["publicKey", hexBytes(32)],
});

export type ChainProblem = SdkError | WalletServiceError;

/** Decides whether the service may scan its local ledger and report the funds in its store. */
export class ChainGuard {
  readonly #connection: LedgerConnection;
  readonly #checkpoint: StoredValue<Checkpoint>;
  readonly #writes = new TaskQueue();
  /** The landmarks that have not been found in the ledger yet. */
  #landmarks: readonly Landmark[] = [];
  /**
   * Whether the same nodes confirmed the store's chain in an earlier run. A ledger that contains the landmarks is then
   * served during an outage.
   */
  #isKnownNetwork = false;
  #storedTxOutCount = 0n;
  #problem: ChainProblem | undefined;

  constructor(connection: LedgerConnection, records: EngineRecords) {
    this.#connection = connection;
    this.#checkpoint = new StoredValue(records, ["chain", ""], checkpointShape);
  }

  /** The result of the last comparison: `LedgerMismatch`, `NotSynced`, or undefined if the service may proceed. */
  get problem(): ChainProblem | undefined {
    return this.#problem;
  }

  /**
   * Loads the checkpoint and runs the first comparison.
   *
   * @param deposits The stored deposits. The newest one covers blocks that were scanned without a checkpoint, such as
   * offline or over Fog.
   */
  async start(deposits: readonly (Landmark | undefined)[]): Promise<void> {
    const checkpoint = await this.#checkpoint.get();
    const newest = deposits.reduce((a, b) => (b && b.blockIndex >= (a?.blockIndex ?? 0n) ? b : a), undefined);
    this.#landmarks = [newest, checkpoint].filter((landmark) => landmark !== undefined);
    this.#isKnownNetwork = checkpoint?.networkId === this.#connection.networkId;
    this.#problem = await this.#findProblem();
  }

  /** Repeats the comparison, and returns the ledger's size. @throws SdkError `LedgerMismatch`; WalletServiceError `NotSynced` */
  async readHeights(): Promise<LedgerHeights> {
    // The size is read first, so that the comparison covers it. The comparison also reports this call's mismatch.
    const [heights] = await Promise.allSettled([this.#connection.heights()]);
    this.#problem = await this.#findProblem();
    if (this.#problem !== undefined) throw this.#problem;
    if (heights.status === "rejected") throw heights.reason;
    return heights.value;
  }

  async #findProblem(): Promise<ChainProblem | undefined> {
    const { store } = this.#connection;
    const [blockCount, txOutCount] = [store.blockCount(), store.txOutCount()];
    let isConfirmed: boolean;
    try {
      isConfirmed = await this.#connection.verifyChain();
    } catch (error) {
      if (error instanceof SdkError) return error;
      throw error;
    }
    this.#landmarks = this.#landmarks.filter(
      ({ publicKey }) => store.txOutIndexByPublicKey(publicKey) === undefined,
    );
    if (this.#landmarks.length > 0) return this.#explainMissing(blockCount, isConfirmed);
    if (isConfirmed) await this.#storeCheckpoint(txOutCount);
    if (isConfirmed || this.#isKnownNetwork || blockCount === 0n) return undefined;
    return unconfirmed(
      "no consensus node has confirmed yet that the local ledger belongs to this network; restore the connection to the nodes, or start the service with --offline",
    );
  }

  /**
   * Returns the problem of a store with landmarks that the ledger lacks, unless the ledger is only catching up. A shorter
   * ledger of another chain also lacks them, so the nodes that confirmed the store must confirm the ledger too.
   */
  #explainMissing(blockCount: bigint, isConfirmed: boolean): ChainProblem | undefined {
    const absent = this.#landmarks.find(({ blockIndex }) => blockIndex < blockCount);
    if (absent !== undefined)
      return otherStore(`an output that it saw in block ${absent.blockIndex} is not in the ledger`);
    const height = this.#connection.reportedBlockCount;
    const beyond = this.#landmarks.find(({ blockIndex }) => height !== undefined && blockIndex >= height);
    if (beyond !== undefined)
      return otherStore(`it has scanned block ${beyond.blockIndex}, but the network has ${height} blocks`);
    if (this.#isKnownNetwork && isConfirmed) return undefined;
    if (this.#isKnownNetwork) {
      return unconfirmed(
        "the local ledger lacks blocks that the wallet database has scanned, and no consensus node has confirmed that it belongs to this network; check --ledger-db, restore the connection to the nodes, or retry when the ledger has caught up",
      );
    }
    return unconfirmed(
      "the wallet database cannot be compared with the network until the local ledger has the blocks that it has scanned; retry when the ledger has caught up",
    );
  }

  async #storeCheckpoint(txOutCount: bigint): Promise<void> {
    if (txOutCount <= this.#storedTxOutCount) return;
    this.#storedTxOutCount = txOutCount;
    const { store, networkId } = this.#connection;
    const blockIndex = store.blockIndexOfTxOut(txOutCount - 1n);
    const checkpoint = { networkId, blockIndex, publicKey: store.txOut(txOutCount - 1n).publicKey };
    // If the write fails, the previous checkpoint is still true, and the next block replaces it.
    await this.#writes.run(() => this.#checkpoint.update(() => checkpoint)).catch(() => {});
  }
}

/** Returns the error for a wallet database that was synced on a different chain. */
export function otherStore(detail: string): SdkError {
  return new SdkError(
    "LedgerMismatch",
    `the wallet database was synced with the ledger of a different chain: ${detail}; check the network setting, and use a separate wallet database for each network`,
  );
}

function unconfirmed(message: string): WalletServiceError {
  return new WalletServiceError("NotSynced", message, { retryable: true });
}

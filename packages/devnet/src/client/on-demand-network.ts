import type { PublicAddress } from "@mobilecoin-ts/account";
import { sleep } from "@mobilecoin-ts/runtime";
import {
  type LedgerAccess,
  type LedgerHeights,
  type NetworkState,
  type ProposeOptions,
  type ProposeOutcome,
  type ProvenTxOut,
  type ScannedBlock,
  SdkError,
} from "@mobilecoin-ts/sdk";
import { nodeThreads } from "@mobilecoin-ts/sdk/files";
import type { BlockIndex, FogResolver, Tx } from "@mobilecoin-ts/transaction";
import { devnetStatus } from "../control/command-devnet.ts";
import type { Devnet } from "../devnet.ts";
import { DevnetError } from "../error.ts";
import { readNetworkPlan } from "../plan/network-file.ts";
import { findNode } from "../state/node-file.ts";
import { isReverting } from "../state/revert-record.ts";
import { NetworkAccess } from "./network-access.ts";

/**
 * The polling interval and the timeout when waiting for another process to start or stop the network, in milliseconds.
 */
const PAUSE_MS = 200;
const TIMEOUT_MS = 60_000;

/**
 * The maximum number of retries if the network appears to be running but is unreachable, which happens during shutdown.
 */
const MAX_RETRIES = 3;

/**
 * Provides access to a network that may or may not be running. Reads go directly to the ledgers. Transactions go to the
 * process that hosts the network. If no process hosts it, the first proposal starts the network in this process.
 */
export class OnDemandNetwork implements LedgerAccess {
  /** @internal */
  readonly isDevnet = true;
  readonly scanThreads = nodeThreads();
  readonly #dataDir: string;
  /** The ledger to read from. The promise is pending while the ledger is being replaced. */
  #ledger: Promise<NetworkAccess>;
  /** The network that this process runs. */
  #hostedNetwork: Devnet | undefined;
  /** The control token of the network if another process is hosting it. Otherwise, undefined. */
  #remoteToken: string | undefined;
  #joining: Promise<NetworkAccess> | undefined;

  private constructor(dataDir: string, ledger: NetworkAccess, remoteToken: string | undefined) {
    this.#dataDir = dataDir;
    this.#ledger = Promise.resolve(ledger);
    this.#remoteToken = remoteToken;
  }

  /**
   * Opens the network in a data directory without starting it.
   *
   * @throws DevnetError `NotADevnet` if the directory does not contain a network.
   */
  static async open(dataDir: string): Promise<OnDemandNetwork> {
    await waitForRevert(dataDir);
    const running = await findNode(dataDir);
    return new OnDemandNetwork(dataDir, await NetworkAccess.open(readNetworkPlan(dataDir)), running?.token);
  }

  async networkState(): Promise<NetworkState> {
    return (await this.#ledger).networkState();
  }

  readonly revertibleBlockCount = async (): Promise<bigint> => (await this.#ledger).revertibleBlockCount();

  async *blocks(from: bigint, to: bigint): AsyncGenerator<ScannedBlock> {
    for (let next = from; next < to;) {
      const ledger = await this.#ledger;
      try {
        for await (const block of ledger.blocks(next, to)) {
          yield block;
          next = block.index + 1n;
        }
      } catch (error) {
        // If the ledger was replaced in the meantime, continue with the new one, which has the same blocks.
        if (ledger === (await this.#ledger)) throw error;
      }
    }
  }

  /** @internal */
  async readLedgerSizes(offset: bigint, limit: number): Promise<readonly LedgerHeights[]> {
    return (await this.#ledger).readLedgerSizes(offset, limit);
  }

  async provenTxOuts(indices: readonly bigint[]): Promise<readonly ProvenTxOut[]> {
    return (await this.#ledger).provenTxOuts(indices);
  }

  async spentIn(keyImage: Uint8Array): Promise<BlockIndex | undefined> {
    return (await this.#ledger).spentIn(keyImage);
  }

  async txOutIndex(publicKey: Uint8Array): Promise<bigint | undefined> {
    return (await this.#ledger).txOutIndex(publicKey);
  }

  async fogResolver(addresses: readonly PublicAddress[], tombstoneBlock: bigint): Promise<FogResolver> {
    // Resolving Fog keys requires the report server, so start the network if necessary. The payment would start it
    // anyway.
    return (await this.#joined()).fogResolver(addresses, tombstoneBlock);
  }

  /**
   * Proposes a transaction. Throws the same errors as `NetworkAccess.propose`. A failure to start the network is also
   * reported as one of those errors.
   */
  async propose(tx: Tx, options?: ProposeOptions): Promise<ProposeOutcome> {
    const end = performance.now() + TIMEOUT_MS;
    for (let retryCount = 0; ; retryCount = (await this.#isUp()) ? retryCount + 1 : 0) {
      const ledger = await this.#joined();
      try {
        return await ledger.propose(tx, options);
      } catch (error) {
        const isUnreachable =
          error instanceof SdkError && error.data.taken === "no" && this.#hostedNetwork === undefined;
        const isExpired = options?.signal?.aborted === true || performance.now() > end;
        if (!isUnreachable || isExpired || retryCount === MAX_RETRIES) throw error;
        // The network may use different ports once it is up.
        this.#remoteToken = undefined;
      }
      await sleep(PAUSE_MS);
    }
  }

  /** Returns whether the network is running. Returns false while another process is starting or stopping it. */
  async #isUp(): Promise<boolean> {
    try {
      return (await devnetStatus(this.#dataDir)).some(({ running }) => running);
    } catch (error) {
      if (error instanceof DevnetError) return false;
      throw error;
    }
  }

  /** Returns access to the running network, starting it if necessary. */
  #joined(): Promise<NetworkAccess> {
    this.#joining ??= this.#join().finally(() => {
      this.#joining = undefined;
    });
    return this.#joining;
  }

  async #join(): Promise<NetworkAccess> {
    if (this.#hostedNetwork !== undefined) return this.#hostedNetwork.ledger;
    const running = await findNode(this.#dataDir);
    if (running === undefined) return this.#start();
    if (running.token !== this.#remoteToken) await this.#replace(() => this.#open());
    this.#remoteToken = running.token;
    return this.#ledger;
  }

  async #start(): Promise<NetworkAccess> {
    let failure: unknown;
    const ledger = await this.#replace(async () => {
      try {
        // Import lazily, because this module takes longer to load than most commands take to run.
        const { Devnet } = await import("../devnet.ts");
        this.#hostedNetwork = await Devnet.start(this.#dataDir);
        return this.#hostedNetwork.ledger;
      } catch (error) {
        failure = error;
        return this.#open();
      }
    });
    const lostRace = failure instanceof DevnetError && failure.code === "LedgerInUse";
    if (failure === undefined || lostRace) return ledger;
    const reason = failure instanceof Error ? failure.message : String(failure);
    throw new SdkError("NodeUnavailable", `the network could not be started: ${reason}`, {
      cause: failure,
      data: { taken: "no" },
    });
  }

  #open(): Promise<NetworkAccess> {
    return NetworkAccess.open(readNetworkPlan(this.#dataDir));
  }

  /**
   * Switches to a new `NetworkAccess`. The old instance is closed first, because LMDB can open a file only once per
   * process.
   */
  async #replace(open: () => Promise<NetworkAccess>): Promise<NetworkAccess> {
    const before = await this.#ledger;
    this.#ledger = before.close().then(open);
    return this.#ledger;
  }

  async close(): Promise<void> {
    await (this.#hostedNetwork ?? (await this.#ledger)).close();
  }
}

/** Waits for a running revert. If a revert was interrupted, completes it by starting the network once. */
async function waitForRevert(dataDir: string): Promise<void> {
  const end = performance.now() + TIMEOUT_MS;
  while (isReverting(dataDir)) {
    if ((await findNode(dataDir)) === undefined) {
      const { Devnet } = await import("../devnet.ts");
      await (await Devnet.start(dataDir)).close();
    } else if (performance.now() > end) {
      throw new DevnetError(
        "NodeUnreachable",
        "a revert has not finished; restart the network to complete it",
      );
    } else await sleep(PAUSE_MS);
  }
}

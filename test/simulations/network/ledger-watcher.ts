import { closeSync, openSync, readSync } from "node:fs";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { OUTPUTS } from "./fixture.ts";
import { NodeClient } from "./node-client.ts";
import type { RunningNode } from "./start-network.ts";

/** The length of LMDB's two meta pages, one of which changes with every commit. */
const META_BYTES = 8192;
/** The time between requests if the file does not change. */
const IDLE_MS = 1000;
/** The time until the next request if the file has changed, but the new block is not visible yet. */
const RECHECK_MS = 3;

export interface SeenBlock {
  readonly id: string;
  readonly payments: number;
  /** The value of `performance.now()` just before the request that returned the block. */
  readonly seenAt: number;
}

/** Follows a node's blocks. It sends a request only if the ledger file has changed, so polling costs the node little. */
export class LedgerWatcher implements Disposable {
  /** The blocks so far, starting with the origin block. */
  readonly blocks: SeenBlock[] = [];
  /** The number of payments in all blocks. */
  payments = 0;
  readonly #node: RunningNode;
  readonly #client: NodeClient;
  readonly #file: number;
  #meta = Buffer.alloc(0);
  #nextRequestAt = 0;
  #outputs = 0n;

  constructor(node: RunningNode) {
    this.#node = node;
    this.#file = openSync(node.ledgerFile, "r");
    this.#client = new NodeClient(node.address);
  }

  /** Reads any new blocks. @throws Error if the node has exited. */
  async refresh(): Promise<void> {
    this.#node.assertRunning();
    const meta = Buffer.alloc(META_BYTES);
    readSync(this.#file, meta, 0, META_BYTES, 0);
    const seenAt = performance.now();
    const hasChanged = !meta.equals(this.#meta);
    if (!hasChanged && seenAt < this.#nextRequestAt) return;
    const { blocks } = await this.#client.blockchain.getBlocks({
      offset: BigInt(this.blocks.length),
      limit: 1000,
    });
    this.#meta = meta;
    this.#nextRequestAt = seenAt + (hasChanged && blocks.length === 0 ? RECHECK_MS : IDLE_MS);
    for (const { id, index, cumulativeTxoCount } of blocks) {
      if (id === undefined) throw new Error(`a node returned block ${index} without an id`);
      // Every block after the origin block has one fee output.
      const payments = index === 0n ? 0 : (Number(cumulativeTxoCount - this.#outputs) - 1) / OUTPUTS;
      this.blocks.push({ id: bytesToHex(id.data), payments, seenAt });
      this.payments += payments;
      this.#outputs = cumulativeTxoCount;
    }
  }

  [Symbol.dispose](): void {
    this.#client[Symbol.dispose]();
    closeSync(this.#file);
  }
}

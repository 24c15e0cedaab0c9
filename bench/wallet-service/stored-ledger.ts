import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { deserialize, serialize } from "node:v8";
import type { LedgerHeights, NetworkState, ScannedBlock } from "@mobilecoin-ts/sdk";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import type { TxOut } from "@mobilecoin-ts/transaction";

/** The bound that a local ledger reports if no token has been minted. */
export const HIGHEST_TOKEN_ID = 2n ** 32n - 1n;

/** The number of blocks that the synthetic history can refer to. They are empty, and take no memory. */
export const PAST_BLOCKS = 2_000_000n;

/** An in-memory ledger that starts with `PAST_BLOCKS` empty blocks, and stores the later ones in a file. */
export class StoredLedger extends MemoryLedger {
  /** Called whenever the service starts to read blocks. */
  onRead = () => {};
  readonly #path: string;

  constructor(directory: string) {
    super();
    this.#path = join(directory, "blocks");
    const lines = existsSync(this.#path) ? readFileSync(this.#path, "utf8").trim().split("\n") : [];
    for (const line of lines) {
      const { outputs, keyImages }: ScannedBlock = structuredClone(deserialize(Buffer.from(line, "base64")));
      super.append(outputs, keyImages);
    }
  }

  override append(outputs: readonly TxOut[], keyImages: readonly Uint8Array[] = []): bigint {
    appendFileSync(this.#path, `${serialize({ outputs, keyImages }).toString("base64")}\n`);
    return PAST_BLOCKS + super.append(outputs, keyImages);
  }

  override async networkState(): Promise<NetworkState> {
    const state = await super.networkState();
    return { ...state, blockCount: PAST_BLOCKS + state.blockCount };
  }

  async heights(): Promise<LedgerHeights> {
    return { ...(await this.networkState()), highestTokenId: HIGHEST_TOKEN_ID };
  }

  override async *blocks(from: bigint, to: bigint): AsyncGenerator<ScannedBlock> {
    this.onRead();
    let index = from;
    for (; index < to && index < PAST_BLOCKS; index++)
      yield { index, firstTxOutIndex: 0n, outputs: [], keyImages: [], signedAt: undefined };
    if (index === to) return;
    for await (const block of super.blocks(index - PAST_BLOCKS, to - PAST_BLOCKS))
      yield { ...block, index: PAST_BLOCKS + block.index };
  }
}

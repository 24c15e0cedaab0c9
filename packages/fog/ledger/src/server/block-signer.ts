/**
 * Each recent block is read and signed at most once per report key, when the first wallet needs it. A block that turns out to
 * have no contents is remembered too, so the work never grows with the number of wallets.
 */
import { MAX_CONTENTS, type ReportSigner, signBlockContents } from "@mobilecoin-ts/fog";
import type { BlockProvider } from "@mobilecoin-ts/fog-blocks";
import { isTimestampFinal } from "@mobilecoin-ts/fog-blocks/internal";
import {
  type ContentsSource,
  describeChain,
  type SignedBlocks,
  type SigningChain,
} from "@mobilecoin-ts/fog-shards/internal";
import type { Logger } from "@mobilecoin-ts/service";
import type { BlockTimes } from "./key-image-feed.ts";

/** The number of blocks that are kept. It exceeds a response's limit, because blocks are recorded before they are announced. */
const KEPT_BLOCKS = 64;

export interface BlockSignerOptions {
  readonly chainId: string;
  /** Returns the current report key, or undefined while there is none. A renewal must return a new object. */
  readonly findSigner: () => ReportSigner | undefined;
  readonly provider: Pick<BlockProvider, "blocks">;
  readonly log: Pick<Logger, "warn">;
}

interface RecentBlock {
  readonly times: BlockTimes;
  signed?: { readonly signer: ReportSigner; readonly entry: Promise<Uint8Array | undefined> };
}

/** Signs the contents of the latest blocks for held responses. */
export class BlockSigner implements ContentsSource {
  readonly #options: BlockSignerOptions;
  /** The latest blocks by index, oldest first. */
  readonly #recent = new Map<bigint, RecentBlock>();
  readonly #chains = new WeakMap<ReportSigner, SigningChain>();

  constructor(options: BlockSignerOptions) {
    this.#options = options;
  }

  get hasContents(): boolean {
    return this.#options.findSigner() !== undefined;
  }

  /**
   * Records the times with which the key image store loads a block. A later lookup could return an earlier time, because the
   * watcher keeps collecting signatures.
   */
  record(index: bigint, times: BlockTimes): void {
    this.#recent.set(index, { times });
    for (const oldest of this.#recent.keys()) {
      if (this.#recent.size <= KEPT_BLOCKS) break;
      this.#recent.delete(oldest);
    }
  }

  async find(start: bigint, end: bigint): Promise<SignedBlocks | undefined> {
    const signer = this.#options.findSigner();
    if (signer === undefined) return undefined;
    const blocks = await Promise.all(
      Array.from({ length: Number(end - start) }, (_, i) => this.#findEntry(start + BigInt(i), signer)),
    );
    if (!blocks.every((block) => block !== undefined)) return undefined;

    const chain = this.#chains.get(signer) ?? describeChain(signer.chain);
    this.#chains.set(signer, chain);
    return { blocks, chain };
  }

  #findEntry(index: bigint, signer: ReportSigner): Promise<Uint8Array | undefined> | undefined {
    const block = this.#recent.get(index);
    if (block === undefined) return undefined;
    if (block.signed?.signer !== signer)
      block.signed = { signer, entry: this.#sign(index, block.times, signer) };
    return block.signed.entry;
  }

  async #sign(index: bigint, times: BlockTimes, signer: ReportSigner): Promise<Uint8Array | undefined> {
    const { chainId, provider, log } = this.#options;
    try {
      const [provided] = (await provider.blocks([index])).blocks;
      if (provided === undefined || !isTimestampFinal(provided.timestamp)) return undefined;
      const { block, txOuts, keyImages } = provided;
      const bytes = [...txOuts, ...keyImages].reduce((sum, { length }) => sum + length, 0);
      if (bytes > MAX_CONTENTS.bytes) return undefined;
      const contents = { cumulativeTxOutCount: block.cumulativeTxOutCount, txOuts, keyImages, ...times };
      return signBlockContents({ chainId, index }, contents, signer.privateKey);
    } catch (error) {
      log.warn({ block: index, err: error }, "cannot sign a block's contents, so wallets will query for it");
      return undefined;
    }
  }
}

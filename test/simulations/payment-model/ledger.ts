/** The modelled ledger: its consensus rules, and what a wallet that has synced some of its blocks can learn from it. */
import { equalBytes } from "@mobilecoin-ts/crypto";
import type { BlockIndex, Tx, TxOut } from "@mobilecoin-ts/transaction";
import type { Coverage } from "../../../packages/wallet/sdk/src/account/state/coverage.ts";
import type { SdkError } from "../../../packages/wallet/sdk/src/error.ts";
import { missingBlock } from "../../../packages/wallet/sdk/src/network/call-failure.ts";
import type {
  BlockContents,
  LedgerView,
  OwnedView,
} from "../../../packages/wallet/sdk/src/payments/evidence/ledger-reader.ts";
import { NETWORK } from "./transactions.ts";
import type { Block } from "./world.ts";

/** The blocks that a wallet has synced. */
export interface Synced {
  readonly blocks: readonly Block[];
  /** The wallet's device if it uses Fog. Syncing then finds only the transactions that this device built. */
  readonly fogDevice: number | undefined;
}

export function countBlocks(blocks: readonly Block[]): bigint {
  return (blocks.at(-1)?.index ?? -1n) + 1n;
}

export function findSpend(blocks: readonly Block[], keyImage: Uint8Array): Block | undefined {
  return blocks.find(({ keyImages }) => keyImages.some((spent) => equalBytes(spent, keyImage)));
}

function findCreation(blocks: readonly Block[], publicKey: Uint8Array): Block | undefined {
  return blocks.find((block) => findOutput(block, publicKey) !== undefined);
}

function findOutput(block: Block | undefined, publicKey: Uint8Array): TxOut | undefined {
  return block?.outputs.find((txOut) => equalBytes(txOut.publicKey, publicKey));
}

/** Returns whether consensus accepts a transaction: it has not expired, and its inputs and output keys are unused. */
export function isValid(blocks: readonly Block[], { prefix, signature }: Tx): boolean {
  return (
    countBlocks(blocks) < prefix.tombstoneBlock &&
    signature.ringSignatures.every(({ keyImage }) => findSpend(blocks, keyImage) === undefined) &&
    prefix.outputs.every(({ publicKey }) => findCreation(blocks, publicKey) === undefined)
  );
}

/** Returns the blocks in which syncing finds the account's outputs and spends. */
export function listFound({ blocks, fogDevice }: Synced): readonly Block[] {
  return blocks.filter(({ author, device }) =>
    author === "wallet" ? (fogDevice ?? device) === device : author !== "observer",
  );
}

/** Replaces `LedgerReader` and the account's synced outputs. */
export class SyncedLedger implements LedgerView, OwnedView {
  readonly isRemote: boolean;
  readonly coverage: Coverage;
  readonly blockCount: bigint;
  readonly revision = 0;
  readonly owned = this;
  readonly #blocks: readonly Block[];
  readonly #found: readonly Block[];

  constructor(synced: Synced) {
    this.#blocks = synced.blocks;
    this.#found = listFound(synced);
    this.isRemote = synced.fogDevice !== undefined;
    this.coverage = { kind: this.isRemote ? "fogOnly" : "allBlocks" };
    this.blockCount = countBlocks(synced.blocks);
  }

  async load(): Promise<this> {
    return this;
  }

  blockOf(publicKey: Uint8Array): BlockIndex | undefined {
    const block = findCreation(this.#found, publicKey);
    // The payee's output comes first, and is not the account's.
    const isPayees = block?.author === "wallet" && findOutput(block, publicKey) === block.outputs[0];
    return isPayees ? undefined : block?.index;
  }

  maySpendIn(blockIndex: BlockIndex): boolean {
    return this.#found.some(({ index, keyImages }) => index === blockIndex && keyImages.length > 0);
  }

  /** Returns undefined. Only a gift's evidence reads the account's blocks, and the model has no gifts. */
  async readBlock(): Promise<undefined> {}

  /** Returns no outputs, because the model's wallet tracks all of its subaddresses. */
  listUnclaimedIn(): [] {
    return [];
  }

  /** Returns false, because the model's wallet knows all of its key images. */
  awaitsSpendIn(): boolean {
    return false;
  }

  /** Returns undefined, which turns off the settler's cache. */
  find(): undefined {}

  /** Returns undefined. Only unsigned transactions name their inputs by public key. */
  findByPublicKey(): undefined {}

  changeSpendKeys(): readonly Uint8Array[] {
    return [];
  }

  inconsistent(blockIndex: BlockIndex): SdkError {
    return missingBlock("NodeUnavailable", blockIndex);
  }

  async spentIn(keyImage: Uint8Array): Promise<BlockIndex | undefined> {
    return findSpend(this.#blocks, keyImage)?.index;
  }

  async findOwn(publicKey: Uint8Array, blocks: Iterable<BlockIndex> = []): Promise<BlockIndex | undefined> {
    const createdIn = await this.locate(publicKey);
    return this.blockOf(publicKey) ?? [...blocks].find((index) => index === createdIn);
  }

  async locate(publicKey: Uint8Array): Promise<BlockIndex | undefined> {
    return findCreation(this.#blocks, publicKey)?.index;
  }

  async contentsOf(blockIndex: BlockIndex): Promise<BlockContents> {
    const block = this.#blocks.find(({ index }) => index === blockIndex);
    return async (publicKey) => findOutput(block, publicKey);
  }

  async minimumFee(tokenId: bigint): Promise<bigint> {
    return NETWORK.minimumFees.get(tokenId) ?? 0n;
  }
}

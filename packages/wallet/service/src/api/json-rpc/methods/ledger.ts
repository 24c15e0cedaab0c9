import { equalBytes } from "@mobilecoin-ts/crypto";
import type { Block } from "@mobilecoin-ts/ledger";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { notInLedger } from "../../../engine/ledger/ledger-lookups.ts";
import type { WalletEngine } from "../../../model/engine.ts";
import type { LedgerBlock } from "../../../model/ledger-reads.ts";
import { MAX_MIXINS } from "../../shared/request-limits.ts";
import * as about from "../../shared/values/descriptions.ts";
import { decimal, described, listOf, nullable, object, text } from "../../shared/values/results.ts";
import { RpcError } from "../error.ts";
import { plainText } from "../full-service-errors.ts";
import { method } from "../method.ts";
import { blockContentsModel, blockModel, watcherInfoModel, watcherInfoOf } from "../models/block.ts";
import { networkStatus, networkStatusModel } from "../models/network-status.ts";
import { membershipProofModel, txOutModel, txOutParameter } from "../models/protocol.ts";
import * as take from "../values/parameters.ts";

/** The maximum number of blocks in one response. */
const MAX_BLOCKS = 100;
const RECENT_BLOCKS = 10;

const limit = take.count
  .transform((count) => {
    if (count <= MAX_BLOCKS) return count;
    const message = `Limit must be less than or equal to ${MAX_BLOCKS}`;
    throw new RpcError("InvalidParams", message, { fullService: plainText(message) });
  })
  .meta({ maximum: MAX_BLOCKS });

interface WholeBlock extends LedgerBlock {
  readonly header: Block;
}

/**
 * Returns the block at an index, including its header.
 *
 * @throws WalletServiceError `BlockNotFound`; RpcError `Unavailable` if the ledger has no block headers
 */
async function blockAt(engine: WalletEngine, index: BlockIndex): Promise<WholeBlock> {
  const block = await engine.ledger.block(index);
  const { header } = block;
  if (header !== undefined) return { ...block, header };
  throw noHeaders();
}

function noHeaders(): RpcError {
  return new RpcError(
    "Unavailable",
    "block headers are unavailable because this service reads a remote ledger: run it with a local ledger",
  );
}

async function blocksAt(engine: WalletEngine, indices: readonly BlockIndex[]) {
  const blocks = await Promise.all(indices.map((index) => blockAt(engine, index)));
  return {
    blocks: blocks.map(({ header }) => header),
    blockContents: blocks,
    watcherInfos: blocks.map(watcherInfoOf),
  };
}

const blockList = {
  blocks: described(listOf(blockModel), "The headers of the blocks."),
  blockContents: described(
    listOf(blockContentsModel),
    "The outputs and key images of each block, in the order of `blocks`.",
  ),
  watcherInfos: described(
    listOf(watcherInfoModel),
    "The signing time and signers of each block, in the order of `blocks`. An entry is null if the block has no timestamp.",
  ),
};

async function blockOf(engine: WalletEngine, publicKey: Uint8Array): Promise<BlockIndex> {
  const index = await engine.ledger.blockOfTxOut(publicKey);
  if (index !== undefined) return index;
  throw notInLedger(publicKey);
}

const blockFields = {
  block: described(blockModel, "The block's header."),
  blockContents: described(blockContentsModel, "The block's outputs and key images."),
  watcherInfo: described(
    watcherInfoModel,
    "The block's signing time and signers, or null if it has no timestamp.",
  ),
};

const searchResultModel = object({
  resultType: described(
    text,
    "`TxOut` if the query is an output's public key, or `KeyImage` if it is a key image.",
  ),
  block: blockFields.block,
  blockContents: blockFields.blockContents,
  txOut: described(
    nullable(
      object({
        blockContentsTxOutIndex: described(decimal, "The output's index in `block_contents.outputs`."),
        globalTxOutIndex: described(decimal, about.txoIndex),
      }),
    ),
    "The output's position, or null if a key image matched.",
  ),
  keyImage: described(
    nullable(
      object({
        blockContentsKeyImageIndex: described(
          decimal,
          "The key image's index in `block_contents.key_images`.",
        ),
      }),
    ),
    "The key image's position, or null if an output matched.",
  ),
  watcherInfo: blockFields.watcherInfo,
});

async function search(engine: WalletEngine, query: Uint8Array) {
  if (engine.ledger.verifiesBlocks) throw noHeaders();
  const results = [];
  const [received, spent] = await Promise.all([
    engine.ledger.blockOfTxOut(query),
    engine.ledger.spentIn(query),
  ]);
  if (received !== undefined) {
    const block = await blockAt(engine, received);
    const index = block.outputs.findIndex(({ publicKey }) => equalBytes(publicKey, query));
    const position = {
      blockContentsTxOutIndex: index,
      globalTxOutIndex: block.firstTxOutIndex + BigInt(index),
    };
    results.push({ ...foundIn(block), resultType: "TxOut", txOut: position, keyImage: undefined });
  }
  if (spent !== undefined) {
    const block = await blockAt(engine, spent);
    const index = block.keyImages.findIndex((keyImage) => equalBytes(keyImage, query));
    const position = { blockContentsKeyImageIndex: index };
    results.push({ ...foundIn(block), resultType: "KeyImage", txOut: undefined, keyImage: position });
  }
  return results;
}

const foundIn = (block: WholeBlock) => ({
  block: block.header,
  blockContents: block,
  watcherInfo: watcherInfoOf(block),
});

const NEEDS_LEDGER = ["This method returns block headers, so it needs a local ledger."];

export const ledgerMethods = [
  method("get_block", "read", {
    summary: "Returns a block, by its index or by the public key of one of its outputs.",
    differences: NEEDS_LEDGER,
    params: {
      blockIndex: take
        .optional(take.u64)
        .describe(
          "The block's position in the ledger. Specify exactly one of `block_index` and `txo_public_key`.",
        ),
      txoPublicKey: take
        .optional(take.bytes32)
        .describe("The public key of any output in the block, in hex."),
    },
    result: blockFields,
    async run({ engine }, { blockIndex, txoPublicKey }) {
      if ((blockIndex === undefined) === (txoPublicKey === undefined)) {
        const both = blockIndex === undefined ? "" : ", not both";
        throw new RpcError("InvalidParams", "exactly one of them is required", {
          fullService: plainText(`Must specify either block_index or txo_public_key${both}`),
        });
      }
      const index = txoPublicKey === undefined ? blockIndex! : await blockOf(engine, txoPublicKey);
      return foundIn(await blockAt(engine, index));
    },
  }),
  method("get_blocks", "read", {
    summary: `Returns up to ${MAX_BLOCKS} consecutive blocks.`,
    differences: NEEDS_LEDGER,
    params: {
      firstBlockIndex: take.u64.describe("The first block to return."),
      limit: limit.describe("The maximum number of blocks to return, at most 100."),
    },
    result: blockList,
    run({ engine }, { firstBlockIndex, limit }) {
      const left = engine.heights.local - firstBlockIndex;
      const length = Math.max(0, Math.min(limit, Number(left)));
      return blocksAt(
        engine,
        Array.from({ length }, (_, i) => firstBlockIndex + BigInt(i)),
      );
    },
  }),
  method("get_recent_blocks", "read", {
    summary: "Returns the latest blocks, newest first, and the network status.",
    differences: NEEDS_LEDGER,
    params: {
      limit: take
        .withDefault(limit, RECENT_BLOCKS)
        .describe("The maximum number of blocks to return, at most 100. Default: 10."),
    },
    result: {
      ...blockList,
      networkStatus: described(networkStatusModel, "The network's current heights, fees and limits."),
    },
    async run(context, { limit }) {
      const { local } = context.engine.heights;
      const length = Math.min(limit, Number(local));
      const indices = Array.from({ length }, (_, i) => local - 1n - BigInt(i));
      const [blocks, status] = await Promise.all([blocksAt(context.engine, indices), networkStatus(context)]);
      return { ...blocks, networkStatus: status };
    },
  }),
  method("search_ledger", "read", {
    summary: "Finds the block that contains an output public key or a key image.",
    differences: NEEDS_LEDGER,
    params: {
      query: take.text.describe(
        "An output's public key or a key image, in hex. Any other string has no results.",
      ),
    },
    result: { results: described(listOf(searchResultModel), "One entry for each match, or an empty list.") },
    async run({ engine }, { query }) {
      const key = take.bytes32.safeParse(query);
      return { results: key.success ? await search(engine, key.data) : [] };
    },
  }),
  method("get_txo_block_index", "read", {
    summary: "Returns the index of the block that contains an output.",
    params: { publicKey: take.bytes32.describe(about.outputPublicKey) },
    result: { blockIndex: described(decimal, about.outputBlockIndex) },
    run: async ({ engine }, { publicKey }) => ({ blockIndex: await blockOf(engine, publicKey) }),
  }),
  method("get_txo_membership_proofs", "read", {
    summary: "Returns membership proofs of outputs, for clients that build their own transactions.",
    params: {
      outputs: take
        .listOf(txOutParameter, 1000)
        .describe("Up to 1,000 outputs. Only their `public_key` is read."),
    },
    result: {
      outputs: described(listOf(txOutModel), "The requested outputs, as the ledger stores them."),
      membershipProofs: described(
        listOf(membershipProofModel),
        "One proof for each entry of `outputs`, in the same order.",
      ),
    },
    async run({ engine }, { outputs }) {
      const proven = await engine.ledger.proofs(outputs.map(({ publicKey }) => publicKey));
      return {
        outputs: proven.map(({ txOut }) => txOut),
        membershipProofs: proven.map(({ proof }) => proof),
      };
    },
  }),
  method("sample_mixins", "read", {
    summary: "Samples ring members, for clients that build their own transactions.",
    params: {
      numMixins: take.count.describe("The number of outputs to sample, at most 1,000."),
      excludedOutputs: take
        .listOf(txOutParameter, 1000)
        .describe(
          "Up to 1,000 outputs to leave out, such as the real inputs. Only their `public_key` is read.",
        ),
    },
    result: {
      mixins: described(listOf(txOutModel), "The outputs that were sampled from the ledger."),
      membershipProofs: described(
        listOf(membershipProofModel),
        "One proof for each entry of `mixins`, in the same order.",
      ),
    },
    async run({ engine }, { numMixins, excludedOutputs }) {
      if (numMixins > MAX_MIXINS)
        throw new RpcError("InvalidParams", `num_mixins must be at most ${MAX_MIXINS}`);
      const excluded = excludedOutputs.map(({ publicKey }) => publicKey);
      const proven = await engine.ledger.mixins(numMixins, excluded);
      return { mixins: proven.map(({ txOut }) => txOut), membershipProofs: proven.map(({ proof }) => proof) };
    },
  }),
];

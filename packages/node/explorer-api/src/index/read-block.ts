import { mintOutputs } from "@mobilecoin-ts/consensus";
import { compareBytes } from "@mobilecoin-ts/crypto";
import type { Block, BlockContents } from "@mobilecoin-ts/ledger";
import { blockVersion, type TxOut } from "@mobilecoin-ts/transaction";
import type { IndexedBlock } from "./explorer-index.ts";
import type { BlockRow, OpenedOutput } from "./records.ts";
import type { PublicAmounts } from "./scan-outputs.ts";

/** A block header and its contents. */
export interface WholeBlock {
  readonly block: Block;
  readonly contents: BlockContents;
}

/** Returns the index entries for consecutive blocks, given the result of `scanOutputs` for all their outputs. */
export function readBlocks(
  blocks: readonly WholeBlock[],
  before: BlockRow | undefined,
  { burnt, fees }: PublicAmounts,
): IndexedBlock[] {
  let first = 0;
  let previous = before;
  return blocks.map((whole) => {
    const { block, contents } = whole;
    const minted = new Map(
      mintedOutputs(whole).map((output, i) => {
        const { tokenId, amount } = contents.mintTxs[i]!.prefix;
        return [output, { tokenId, value: amount }] as const;
      }),
    );
    const opened = contents.outputs.flatMap((output, position): OpenedOutput[] => {
      // An output minted to the burn address is both a mint and a burn.
      return [
        ["mint" as const, minted.get(output)] as const,
        ["burn" as const, burnt.get(first + position)] as const,
        ["fee" as const, fees.get(first + position)] as const,
      ].flatMap(([purpose, amount]) => (amount === undefined ? [] : [{ position, purpose, ...amount }]));
    });
    first += contents.outputs.length;
    const indexed = {
      row: rowOf(contents, opened, previous),
      ...locationsAndEvents(block, contents, opened),
    };
    previous = indexed.row;
    return indexed;
  });
}

function rowOf(
  { outputs, keyImages, mintTxs, validatedMintConfigTxs }: BlockContents,
  opened: readonly OpenedOutput[],
  before: BlockRow | undefined,
): BlockRow {
  const hidesFees = keyImages.length > 0 && !opened.some(({ purpose }) => purpose === "fee");
  return {
    outputCount: outputs.length,
    keyImageCount: keyImages.length,
    mintCount: mintTxs.length,
    mintConfigCount: validatedMintConfigTxs.length,
    cumulativeKeyImageCount: (before?.cumulativeKeyImageCount ?? 0n) + BigInt(keyImages.length),
    cumulativeHiddenFeeCount: (before?.cumulativeHiddenFeeCount ?? 0n) + (hidesFees ? 1n : 0n),
    opened,
  };
}

function locationsAndEvents(
  block: Block,
  contents: BlockContents,
  opened: readonly OpenedOutput[],
): Pick<IndexedBlock, "places" | "events"> {
  const firstOutput = block.cumulativeTxOutCount - BigInt(contents.outputs.length);
  return {
    places: [
      { kind: "blockId", hash: block.id, index: block.index },
      { kind: "contentsHash", hash: block.contentsHash, index: block.index },
      ...contents.outputs.map(({ targetKey }, i) => ({
        kind: "targetKey" as const,
        hash: targetKey,
        index: firstOutput + BigInt(i),
      })),
    ],
    events: [
      ...contents.mintTxs.map(({ prefix }) => ({
        kind: "mint" as const,
        tokenId: prefix.tokenId,
        amount: prefix.amount,
      })),
      ...contents.validatedMintConfigTxs.map(({ mintConfigTx }) => ({
        kind: "mintConfig" as const,
        tokenId: mintConfigTx.prefix.tokenId,
        amount: 0n,
      })),
      ...opened.flatMap(({ purpose, tokenId, value }) =>
        purpose === "burn" ? [{ kind: "burn" as const, tokenId, amount: value }] : [],
      ),
    ],
  };
}

/**
 * Returns the output created by each of a block's mints. Anyone can derive these outputs in the same way as the nodes
 * do.
 */
export function mintedOutputs({ block, contents }: WholeBlock): (TxOut | undefined)[] {
  const { mintTxs, outputs } = contents;
  if (mintTxs.length === 0) return [];
  const minted = mintOutputs({
    blockVersion: blockVersion(block.version),
    parentBlockId: block.parentId,
    transactions: mintTxs,
  });
  return minted.map(({ publicKey }) =>
    outputs.find((output) => compareBytes(output.publicKey, publicKey) === 0),
  );
}

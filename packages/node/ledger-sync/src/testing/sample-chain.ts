import { AccountKey } from "@mobilecoin-ts/account";
import { Hc128Rng } from "@mobilecoin-ts/crypto";
import { type BlockContents, type BlockData, makeChildBlock, sampleBlocks } from "@mobilecoin-ts/ledger";
import { type BlockVersion, blockVersion } from "@mobilecoin-ts/transaction";

/** Returns a short chain that starts with an origin block. Different seeds produce different chains. */
export function sampleChain(
  blockCount: number,
  options: { readonly seed?: number; readonly version?: BlockVersion } = {},
): BlockData[] {
  const random = new Hc128Rng(new Uint8Array(32).fill(options.seed ?? 7));
  return [
    ...sampleBlocks({
      blockVersion: options.version ?? blockVersion(0),
      blockCount,
      recipients: [AccountKey.random((length) => random.bytes(length)).defaultSubaddress],
      tokenCount: 1,
      outputsPerRecipient: 1,
      amount: 1000n,
      random,
    }),
  ];
}

/** Returns a valid child block of `parent`, without a signature or metadata. */
export function childOf(parent: BlockData, contents: BlockContents): BlockData {
  const block = makeChildBlock(parent.block, parent.block.version, contents);
  return { block, contents, signature: undefined, metadata: undefined };
}

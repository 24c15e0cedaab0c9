import { AccountKey } from "@mobilecoin-ts/account";
import { type BlockData, MerkleTree, makeBlock, sampleLedger, signBlock } from "@mobilecoin-ts/ledger";
import { txOutMerkleLeaf } from "@mobilecoin-ts/transaction";

/** Returns four linked and signed blocks, starting with an origin block. */
export function sampleChain(): BlockData[] {
  const recipients = [AccountKey.random().defaultSubaddress];
  const tree = new MerkleTree();
  let parentId: Uint8Array = new Uint8Array(32);
  return [...sampleLedger({ recipients, outputsPerRecipient: 4, blockCount: 4 })].map(
    ({ block, contents }) => {
      const rootElement = tree.leafCount === 0n ? block.rootElement : tree.rootElement();
      const linked = makeBlock({ ...block, parentId, rootElement }, contents);
      for (const output of contents.outputs) tree.push(txOutMerkleLeaf(output));
      parentId = linked.id;
      const signature =
        block.index === 0n ? undefined : signBlock(linked, new Uint8Array(32).fill(1), 1_700_000_000n);
      return { block: linked, contents, signature, metadata: undefined };
    },
  );
}

import { bytesToHex } from "@mobilecoin-ts/crypto";
import {
  archiveBlockPath,
  type BlockContents,
  blockContentsHash,
  blockIdOf,
  blockSigningDigest,
  decodeArchiveBlock,
  encodeArchiveBlock,
  isBlockIdValid,
  isBlockSignatureValid,
} from "@mobilecoin-ts/ledger";
import { txOutHash, txOutMerkleLeaf } from "@mobilecoin-ts/transaction";
import { expect, test } from "vitest";
import {
  blockOf,
  type ContentsRow,
  contentsOf,
  type HeaderRow,
  type PublishedBlockRow,
  publishedBlockOf,
} from "../apps/cli/src/commands/demo/vector-blocks.ts";
import { describeBothSets, describeVectors, loadVectors } from "./vectors.ts";

interface HashedContentsRow extends ContentsRow {
  readonly contents_hash: string;
  readonly outputs: readonly (ContentsRow["outputs"][number] & {
    readonly tx_out_hash: string;
    readonly merkle_leaf: string;
  })[];
}

interface RealBlockRow extends PublishedBlockRow, HashedContentsRow {
  readonly outputs: HashedContentsRow["outputs"];
  readonly contents_hash: string;
  readonly signature_digest: string;
}

function expectOutputs(row: HashedContentsRow, contents: BlockContents): void {
  expect(contents.outputs.map((output) => bytesToHex(txOutHash(output)))).toEqual(
    row.outputs.map(({ tx_out_hash }) => tx_out_hash),
  );
  expect(contents.outputs.map((output) => bytesToHex(txOutMerkleLeaf(output)))).toEqual(
    row.outputs.map(({ merkle_leaf }) => merkle_leaf),
  );
}

describeVectors("blocks: real blocks", () => {
  test.each(loadVectors<RealBlockRow>("blocks/blocks.jsonl"))("$name", (row) => {
    const { block, contents, signatures } = publishedBlockOf(row);
    expectOutputs(row, contents);
    expect(bytesToHex(blockContentsHash(contents))).toBe(row.contents_hash);
    expect(bytesToHex(blockIdOf(block))).toBe(row.id);
    expect(bytesToHex(blockSigningDigest(block))).toBe(row.signature_digest);
    for (const signature of signatures) {
      expect(isBlockSignatureValid(block, signature)).toBe(true);
      const data = { block, contents, signature, metadata: undefined };
      expect(decodeArchiveBlock(encodeArchiveBlock(data))).toEqual(data);
    }
  });
});

describeVectors("blocks: seeded blocks", () => {
  test.each(loadVectors<HashedContentsRow & HeaderRow>("blocks/seeded_blocks.jsonl"))("$name", (row) => {
    const contents = contentsOf(row);
    expectOutputs(row, contents);
    expect(bytesToHex(blockContentsHash(contents))).toBe(row.contents_hash);
    expect(bytesToHex(blockIdOf(blockOf(row)))).toBe(row.id);
  });
});

describeVectors("blocks: block ids", () => {
  test.each(loadVectors<HeaderRow & { readonly signature_digest: string }>("blocks/block_ids.jsonl"))(
    "$name",
    (row) => {
      const block = blockOf(row);
      expect(isBlockIdValid(block)).toBe(true);
      expect(isBlockIdValid({ ...block, index: block.index ^ 1n })).toBe(false);
      expect(bytesToHex(blockSigningDigest(block))).toBe(row.signature_digest);
    },
  );
});

describeBothSets("blocks: archive paths", (vectors) => {
  test.each(
    vectors.rows<{ readonly name: string; readonly block_index: string; readonly path: string }>(
      "blocks/archive_paths.jsonl",
    ),
  )("$name", (row) => {
    expect(archiveBlockPath(BigInt(row.block_index))).toBe(row.path);
  });
});

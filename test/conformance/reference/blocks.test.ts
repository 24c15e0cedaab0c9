import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import {
  blockContentsHash,
  blockDataCodec,
  blockIdOf,
  blockMetadataDigest,
  blockSigningDigest,
  decodeArchiveBlock,
  encodeArchiveBlock,
  isBlockMetadataSignatureValid,
  isBlockSignatureValid,
  requireBlockMetadata,
} from "@mobilecoin-ts/ledger";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "../vector-sets.ts";

interface BlockRow {
  readonly name: string;
  readonly block_version: number;
  readonly mint_config_txs: number;
  readonly mint_txs: number;
  readonly block_data: string;
  readonly archive_block: string;
  readonly contents_hash: string;
  readonly id: string;
  readonly signing_digest: string;
  readonly signature_valid: boolean | null;
  readonly metadata_digest: string | null;
  readonly metadata_valid: boolean | null;
}

describe("reference: blocks", () => {
  test.each(referenceVectors.rows<BlockRow>("blocks/reference_blocks.jsonl"))("$name", (row) => {
    const data = blockDataCodec.decode(hexToBytes(row.block_data));
    expect(bytesToHex(blockDataCodec.encode(data))).toBe(row.block_data);
    expect(decodeArchiveBlock(hexToBytes(row.archive_block))).toEqual(data);
    expect(bytesToHex(encodeArchiveBlock(data))).toBe(row.archive_block);

    const { block, contents, signature, metadata } = data;
    expect({
      block_version: block.version,
      mint_config_txs: contents.validatedMintConfigTxs.length,
      mint_txs: contents.mintTxs.length,
      contents_hash: bytesToHex(blockContentsHash(contents)),
      id: bytesToHex(blockIdOf(block)),
      signing_digest: bytesToHex(blockSigningDigest(block)),
      signature_valid: signature === undefined ? null : isBlockSignatureValid(block, signature),
      metadata_digest: metadata === undefined ? null : bytesToHex(blockMetadataDigest(metadata.contents)),
      metadata_valid: metadata === undefined ? null : isBlockMetadataSignatureValid(metadata),
    }).toEqual({
      block_version: row.block_version,
      mint_config_txs: row.mint_config_txs,
      mint_txs: row.mint_txs,
      contents_hash: row.contents_hash,
      id: row.id,
      signing_digest: row.signing_digest,
      signature_valid: row.signature_valid,
      metadata_digest: row.metadata_digest,
      metadata_valid: row.metadata_valid,
    });
    if (metadata !== undefined) requireBlockMetadata(metadata);
  });
});

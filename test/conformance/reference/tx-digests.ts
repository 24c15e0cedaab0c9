import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import {
  blockVersion,
  extendedMessageDigest,
  keyImagesOf,
  ringSigningMessage,
  summarizeTx,
  supports,
  type Tx,
  txCodec,
  txHash,
  txOutHash,
  txPrefixHash,
  txSummaryCodec,
} from "@mobilecoin-ts/transaction";
import { expect } from "vitest";

/** The values that the reference computes for a transaction. */
export interface DigestsRow {
  readonly block_version: number;
  readonly tx: string;
  readonly prefix_hash: string;
  readonly tx_hash: string;
  readonly extended_message: string;
  readonly signing_digest: string;
  readonly tx_summary: string;
  readonly key_images: readonly string[];
  readonly output_hashes: readonly string[];
}

/** Decodes a row's transaction, checks it against every value in the row, and returns it. */
export function expectDigests(row: DigestsRow): Tx {
  const tx = txCodec.decode(hexToBytes(row.tx));
  const version = blockVersion(row.block_version);
  const { prefix, signature } = tx;
  expect(bytesToHex(txCodec.encode(tx))).toBe(row.tx);
  expect(bytesToHex(txPrefixHash(prefix))).toBe(row.prefix_hash);
  expect(bytesToHex(txHash(tx))).toBe(row.tx_hash);
  expect(keyImagesOf(signature).map(bytesToHex)).toEqual(row.key_images);
  expect(prefix.outputs.map((output) => bytesToHex(txOutHash(output)))).toEqual(row.output_hashes);

  const message = ringSigningMessage(version, prefix, signature);
  const extended = supports(version, "extendedMessageDigest")
    ? extendedMessageDigest(txPrefixHash(prefix), signature)
    : message;
  expect(bytesToHex(extended)).toBe(row.extended_message);
  expect(bytesToHex(message)).toBe(row.signing_digest);

  const summary = summarizeTx(prefix, signature.pseudoOutputCommitments);
  expect(bytesToHex(txSummaryCodec.encode(summary))).toBe(row.tx_summary);
  expect(txSummaryCodec.decode(hexToBytes(row.tx_summary))).toEqual(summary);
  return tx;
}

import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import {
  blockVersion,
  mintConfigCodec,
  mintConfigTxCodec,
  mintConfigTxFromApi,
  mintConfigTxPrefixHash,
  mintTxCodec,
  mintTxFromApi,
  mintTxPrefixHash,
  signerSetCodec,
  validateMintConfigTx,
  validateMintTx,
} from "@mobilecoin-ts/transaction";
import { decodeApiMessage } from "@mobilecoin-ts/wire";
import { MintConfigTxSchema, MintTxSchema } from "@mobilecoin-ts/wire/gen/external_pb";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "../vector-sets.ts";
import { expectVerdict, type VerdictRow } from "./verdict.ts";

interface JudgedRow extends VerdictRow {
  readonly name: string;
  readonly block_version: number;
  readonly block_index: string;
  readonly prefix_hash: string;
  readonly api_bytes: string;
  readonly valid: boolean;
}

const contextOf = (row: JudgedRow) => ({
  blockVersion: blockVersion(row.block_version),
  blockIndex: BigInt(row.block_index),
});

describe("reference: minting", () => {
  describe("mint transactions", () => {
    test.each(
      referenceVectors.rows<JudgedRow & { readonly mint_tx: string; readonly mint_config: string }>(
        "minting/reference_mint_txs.jsonl",
      ),
    )("$name", (row) => {
      const tx = mintTxCodec.decode(hexToBytes(row.mint_tx));
      expect(bytesToHex(mintTxCodec.encode(tx))).toBe(row.mint_tx);
      expect(bytesToHex(mintTxCodec.encode(tx, "wire"))).toBe(row.api_bytes);
      expect(mintTxFromApi(decodeApiMessage(MintTxSchema, hexToBytes(row.api_bytes)))).toEqual(tx);
      expect(bytesToHex(mintTxPrefixHash(tx.prefix))).toBe(row.prefix_hash);
      const config = mintConfigCodec.decode(hexToBytes(row.mint_config));
      expect(bytesToHex(mintConfigCodec.encode(config))).toBe(row.mint_config);
      expect(row.errors === null).toBe(row.valid);
      expectVerdict(row, () => validateMintTx(tx, config, contextOf(row)));
    });
  });

  describe("mint configuration transactions", () => {
    test.each(
      referenceVectors.rows<JudgedRow & { readonly mint_config_tx: string; readonly governors: string }>(
        "minting/reference_mint_config_txs.jsonl",
      ),
    )("$name", (row) => {
      const tx = mintConfigTxCodec.decode(hexToBytes(row.mint_config_tx));
      expect(bytesToHex(mintConfigTxCodec.encode(tx))).toBe(row.mint_config_tx);
      expect(bytesToHex(mintConfigTxCodec.encode(tx, "wire"))).toBe(row.api_bytes);
      expect(mintConfigTxFromApi(decodeApiMessage(MintConfigTxSchema, hexToBytes(row.api_bytes)))).toEqual(
        tx,
      );
      expect(bytesToHex(mintConfigTxPrefixHash(tx.prefix))).toBe(row.prefix_hash);
      const governors = signerSetCodec.decode(hexToBytes(row.governors));
      expect(bytesToHex(signerSetCodec.encode(governors))).toBe(row.governors);
      expect(row.errors === null).toBe(row.valid);
      expectVerdict(row, () => validateMintConfigTx(tx, governors, contextOf(row)));
    });
  });
});

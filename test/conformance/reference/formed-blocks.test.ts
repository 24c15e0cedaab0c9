import { publicAddressCodec } from "@mobilecoin-ts/account";
import { formBlock } from "@mobilecoin-ts/consensus";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { blockCodec, blockContentsCodec } from "@mobilecoin-ts/ledger";
import {
  blockVersion,
  membershipElementCodec,
  mintConfigCodec,
  mintConfigTxCodec,
  mintTxCodec,
  signerSetCodec,
  txCodec,
} from "@mobilecoin-ts/transaction";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "../vector-sets.ts";
import { rootProofsOf } from "./judged-tx.ts";

interface FormedRow {
  readonly name: string;
  readonly block_version: number;
  readonly parent_block: string;
  readonly root_element: string;
  readonly transactions: readonly string[];
  readonly root_proofs: readonly string[];
  readonly mint_config_txs: readonly string[];
  readonly mint_txs: readonly {
    readonly mint_tx: string;
    readonly mint_config_tx: string;
    readonly mint_config: string;
  }[];
  readonly minimum_fees: readonly { readonly token_id: string; readonly minimum_fee: string }[];
  readonly governors: readonly { readonly token_id: string; readonly signer_set: string }[];
  readonly fee_recipient: string;
  readonly block: string;
  readonly block_contents: string;
}

describe("reference: block formation", () => {
  test.each(referenceVectors.rows<FormedRow>("blocks/formed_blocks.jsonl"))("$name", (row) => {
    const transactions = row.transactions.map((bytes) => {
      const tx = txCodec.decode(hexToBytes(bytes));
      return { tx, rootProofs: rootProofsOf(tx, row) };
    });
    const { block, contents } = formBlock(
      blockCodec.decode(hexToBytes(row.parent_block)),
      {
        transactions,
        mintConfigTxs: row.mint_config_txs.map((bytes) => mintConfigTxCodec.decode(hexToBytes(bytes))),
        mintTxs: row.mint_txs.map(({ mint_tx, mint_config_tx, mint_config }) => ({
          mintTx: mintTxCodec.decode(hexToBytes(mint_tx)),
          mintConfigTx: mintConfigTxCodec.decode(hexToBytes(mint_config_tx)),
          mintConfig: mintConfigCodec.decode(hexToBytes(mint_config)),
        })),
      },
      membershipElementCodec.decode(hexToBytes(row.root_element)),
      {
        blockVersion: blockVersion(row.block_version),
        fees: new Map(row.minimum_fees.map((fee) => [BigInt(fee.token_id), BigInt(fee.minimum_fee)])),
        governors: new Map(
          row.governors.map(({ token_id, signer_set }) => [
            BigInt(token_id),
            signerSetCodec.decode(hexToBytes(signer_set)),
          ]),
        ),
        feeRecipient: publicAddressCodec.decode(hexToBytes(row.fee_recipient)),
      },
    );
    expect(bytesToHex(blockContentsCodec.encode(contents))).toBe(row.block_contents);
    expect(bytesToHex(blockCodec.encode(block))).toBe(row.block);
  });
});

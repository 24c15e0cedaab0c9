import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { blockDataCodec } from "@mobilecoin-ts/ledger";
import {
  blockVersion,
  mintConfigCodec,
  mintConfigTxCodec,
  mintTxCodec,
  signerSetCodec,
} from "@mobilecoin-ts/transaction";
import { describe, expect, test } from "vitest";
import type { WellFormedTxContext } from "../../../packages/node/consensus/src/enclave-api/index.ts";
import type { ConsensusValue } from "../../../packages/node/consensus/src/messages/index.ts";
import { MintManager } from "../../../packages/node/consensus/src/node/mint-manager.ts";
import { TestStore } from "../../../packages/node/consensus/src/node/testing/test-store.ts";
import { TxManager } from "../../../packages/node/consensus/src/node/tx-manager.ts";
import { combineNodeValues } from "../../../packages/node/consensus/src/node/value-rules.ts";
import { referenceVectors } from "../vector-sets.ts";

interface TxRow {
  readonly tx_hash: string;
  readonly priority: string;
  readonly tombstone_block: string;
  readonly key_images: readonly string[];
  readonly output_public_keys: readonly string[];
  readonly error: string | null;
}

interface ProposalsRow {
  readonly name: string;
  readonly block_version: number;
  readonly blocks: readonly string[];
  readonly governors: readonly { readonly token_id: string; readonly signer_set: string }[];
  readonly mint_config_txs: readonly { readonly tx: string; readonly error: string | null }[];
  readonly mint_txs: readonly {
    readonly tx: string;
    readonly error: string | null;
    /** The configuration that the mint would be charged to. */
    readonly mint_config: string | null;
  }[];
  readonly txs: readonly TxRow[];
  readonly combined_tx_hashes: readonly string[];
  readonly combined_mint_config_txs: readonly string[];
  readonly combined_mint_txs: readonly string[];
}

const contextOf = (row: TxRow): WellFormedTxContext => ({
  txHash: hexToBytes(row.tx_hash),
  priority: BigInt(row.priority),
  tombstoneBlock: BigInt(row.tombstone_block),
  keyImages: row.key_images.map(hexToBytes),
  outputPublicKeys: row.output_public_keys.map(hexToBytes),
  highestIndices: [],
});

/** A fake enclave that accepts every transaction as well-formed and returns the row's data for it. */
function enclaveOf(rows: readonly TxRow[]): ConstructorParameters<typeof TxManager>[0] {
  return {
    txsAreWellFormed: async ({ txs }) =>
      txs.map(({ locallyEncryptedTx }) => {
        const row = rows.find(({ tx_hash }) => tx_hash === bytesToHex(locallyEncryptedTx));
        if (row === undefined) throw new Error("no such transaction");
        return { kind: "wellFormed", wellFormedEncryptedTx: locallyEncryptedTx, context: contextOf(row) };
      }),
    txsForPeer: () => Promise.reject(new Error("there are no peers")),
  };
}

describe("reference: transaction proposals", () => {
  test.each(referenceVectors.rows<ProposalsRow>("consensus/reference_proposals.jsonl"))(
    "$name",
    async (row) => {
      const blocks = row.blocks.map((bytes) => blockDataCodec.decode(hexToBytes(bytes)));
      await using ledger = new TestStore(blocks);
      const { store } = ledger;
      const governors = new Map(
        row.governors.map(({ token_id, signer_set }) => [
          BigInt(token_id),
          signerSetCodec.decode(hexToBytes(signer_set)),
        ]),
      );
      const mintManager = new MintManager(store, governors, blockVersion(row.block_version));
      const values: ConsensusValue[] = [];

      for (const { tx: bytes, error } of row.mint_config_txs) {
        const tx = mintConfigTxCodec.decode(hexToBytes(bytes));
        expect(mintManager.refusalOfMintConfigTx(tx)?.code ?? null).toBe(error);
        values.push({ kind: "mintConfigTx", tx });
      }
      for (const { tx: bytes, error, mint_config } of row.mint_txs) {
        const tx = mintTxCodec.decode(hexToBytes(bytes));
        expect(mintManager.refusalOfMintTx(tx)?.code ?? null).toBe(error);
        const charged = mintManager.configured(tx)?.mintConfig;
        expect(charged === undefined ? null : bytesToHex(mintConfigCodec.encode(charged))).toBe(mint_config);
        values.push({ kind: "mintTx", tx });
      }
      const txManager = new TxManager(enclaveOf(row.txs), store);
      await Promise.all(
        row.txs
          .map(contextOf)
          .map((context) => txManager.insert({ ...context, locallyEncryptedTx: context.txHash })),
      );
      for (const tx of row.txs) {
        const hash = hexToBytes(tx.tx_hash);
        expect(txManager.refusalOf(hash) ?? null).toBe(tx.error);
        values.push({ kind: "txHash", hash });
      }

      const combined = combineNodeValues(values, txManager, mintManager) ?? [];
      expect(
        combined.map((value) =>
          value.kind === "txHash"
            ? bytesToHex(value.hash)
            : bytesToHex(
                value.kind === "mintTx" ? mintTxCodec.encode(value.tx) : mintConfigTxCodec.encode(value.tx),
              ),
        ),
      ).toEqual([...row.combined_tx_hashes, ...row.combined_mint_config_txs, ...row.combined_mint_txs]);
    },
  );
});

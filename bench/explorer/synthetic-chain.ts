import { ed25519PublicKey, u64le } from "@mobilecoin-ts/crypto";
import { type Block, blockCodec, blockSignatureCodec } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { type TxOut, txOutCodec } from "@mobilecoin-ts/transaction";
import {
  ExplorerIndex,
  type IndexedBlock,
} from "../../packages/node/explorer-api/src/index/explorer-index.ts";
import { subjectOf } from "../../packages/node/explorer-api/src/index/indexer.ts";
import { BLOCK_COUNT_KEY, TX_OUT_COUNT_KEY } from "../../packages/node/ledger-store/src/count-keys.ts";
import {
  keyImageListCodec,
  txOutsByBlockCodec,
} from "../../packages/node/ledger-store/src/stored-records.ts";
import { integerKey, LedgerTables } from "../../packages/node/ledger-store/src/tables.ts";
import { scatteredKey } from "../../test/testkit/ledger/scattered-key.ts";

/** The only signature source of a synthetic chain. */
const SOURCE = "ledger";

/** The number of blocks per database transaction. */
const BATCH = 10_000;
/** In every group of this many blocks, one mints a token and another pays a fee whose amount is visible. */
const EVENTS = 4;
const SIGNER = ed25519PublicKey(new Uint8Array(32));
const FEE = { position: 0, purpose: "fee", tokenId: 0n, value: 400_000_000n } as const;
const GENESIS_TIME = 1_600_000_000n;

const NAMED = ["contentsHash", "id", "keyImage", "publicKey", "targetKey"] as const;

/** Returns the 32-byte search key of the given kind for the block at `index`. */
export function keyOf(what: (typeof NAMED)[number], index: number): Uint8Array {
  return scatteredKey(NAMED.indexOf(what), index);
}

/**
 * Writes a ledger with one payment per block, and its index, directly into their tables. The data would not pass
 * verification, but it fills every table that the explorer reads.
 */
export async function writeChain(
  { ledger, index }: { readonly ledger: string; readonly index: string },
  blockCount: number,
): Promise<void> {
  await LedgerStore.open(ledger, { create: true }).close();
  const tables = new LedgerTables(ledger, false);
  for (let from = 0; from < blockCount; from += BATCH) {
    tables.write(() => {
      for (let i = from; i < Math.min(from + BATCH, blockCount); i++) writeBlock(tables, i);
    });
  }
  tables.write(() => {
    tables.put("counts", BLOCK_COUNT_KEY, integerKey(BigInt(blockCount)));
    tables.put("txOutCounts", TX_OUT_COUNT_KEY, integerKey(BigInt(blockCount)));
  });
  await tables.close();

  await using store = LedgerStore.open(ledger, { readOnly: true });
  await using explorerIndex = await ExplorerIndex.open(index, subjectOf(store, undefined));
  for (let from = 0; from < blockCount; from += BATCH) {
    const length = Math.min(BATCH, blockCount - from);
    explorerIndex.append(
      BigInt(from),
      Array.from({ length }, (_, i) => indexedBlock(from + i)),
    );
  }
  // A signer has a single row, regardless of how many blocks it signed.
  const signed = [{ signer: SIGNER, lastBlock: BigInt(blockCount - 1) }];
  explorerIndex.addSigned([{ source: SOURCE, from: 0n, next: BigInt(blockCount), signed }]);
}

function writeBlock(tables: LedgerTables, i: number): void {
  const key = new Uint8Array(8);
  new DataView(key.buffer).setUint32(4, i);
  const keyImage = keyOf("keyImage", i);
  const publicKey = keyOf("publicKey", i);
  const block: Block = {
    id: keyOf("id", i),
    version: 4,
    parentId: new Uint8Array(32),
    index: BigInt(i),
    cumulativeTxOutCount: BigInt(i + 1),
    rootElement: { range: { from: 0n, to: 0n }, hash: new Uint8Array(32) },
    contentsHash: keyOf("contentsHash", i),
  };
  const output: TxOut = {
    maskedAmount: {
      version: 2,
      commitment: publicKey,
      maskedValue: BigInt(i),
      maskedTokenId: new Uint8Array(8),
    },
    targetKey: keyOf("targetKey", i),
    publicKey,
    eFogHint: new Uint8Array(84),
    eMemo: new Uint8Array(66),
  };
  const signedAt = GENESIS_TIME + BigInt(i);
  tables.put("blocks", key, blockCodec.encode(block));
  tables.put(
    "blockSignatures",
    key,
    blockSignatureCodec.encode({ signer: SIGNER, signature: new Uint8Array(64), signedAt }),
  );
  tables.put("txOutsByBlock", key, txOutsByBlockCodec.encode({ firstTxOutIndex: BigInt(i), txOutCount: 1n }));
  tables.put("txOutByIndex", key, txOutCodec.encode(output));
  tables.put("txOutIndexByPublicKey", publicKey, key);
  tables.put("blockNumberByTxOutIndex", key, key);
  tables.put("keyImages", keyImage, u64le(BigInt(i)));
  tables.put("keyImagesByBlock", key, keyImageListCodec.encode({ keyImages: [keyImage] }));
}

function indexedBlock(i: number): IndexedBlock {
  const index = BigInt(i);
  const isMint = i % EVENTS === 0;
  return {
    row: {
      outputCount: 1,
      keyImageCount: 1,
      mintCount: isMint ? 1 : 0,
      mintConfigCount: 0,
      cumulativeKeyImageCount: index + 1n,
      cumulativeHiddenFeeCount: 0n,
      opened: i % EVENTS === 1 ? [FEE] : [],
    },
    places: [
      { kind: "blockId", hash: keyOf("id", i), index },
      { kind: "contentsHash", hash: keyOf("contentsHash", i), index },
      { kind: "targetKey", hash: keyOf("targetKey", i), index },
    ],
    events: isMint ? [{ kind: "mint", tokenId: 1n, amount: 1_000_000n }] : [],
  };
}

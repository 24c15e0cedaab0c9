import { createPrivateKey, sign } from "node:crypto";
import { ed25519PublicKey, encodeEd25519PrivateDer, u64le } from "@mobilecoin-ts/crypto";
import {
  type Block,
  type BlockContents,
  type BlockData,
  type BlockSignature,
  blockCodec,
  blockIdOf,
  blockSignatureCodec,
  blockSigningDigest,
  DEFAULT_ROOT_ELEMENT,
  MerkleFrontier,
  type MerkleNode,
  makeChildBlock,
  NO_PARENT_ID,
} from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { merkleLeafOfHash, txOutCodec } from "@mobilecoin-ts/transaction";
import { BLOCK_COUNT_KEY, TX_OUT_COUNT_KEY } from "../../../packages/node/ledger-store/src/count-keys.ts";
import {
  keyImageListCodec,
  mintConfigTxListCodec,
  mintTxListCodec,
  txOutsByBlockCodec,
} from "../../../packages/node/ledger-store/src/stored-records.ts";
import { integerKey } from "../../../packages/node/ledger-store/src/tables.ts";
import { rangeKey } from "../../../packages/node/ledger-store/src/tx-out-store.ts";
import { BulkTables } from "./bulk-tables.ts";
import { madeParts } from "./generate-parts.ts";
import { ScatteredEntries } from "./scattered-entries.ts";
import { type ChainShape, contentsOf, type MadePart, TEMPLATE } from "./synthetic-outputs.ts";

/** The version of every block after the origin block. It is the last version that does not require metadata. */
const BLOCK_VERSION = 2;
const GENESIS_TIME = 1_600_000_000n;

/**
 * The ledger benchmark's shape. In smaller blocks, signatures and headers dominate the cost of generation. The scannable
 * outputs cover the range that the scan benchmark reads.
 */
const LARGE_BLOCKS: ChainShape = { outputsPerBlock: 50, scannableOutputs: 60_000, secondsPerBlock: 1n };

const seed = new Uint8Array(32).fill(4);
const signer = ed25519PublicKey(seed);
const signingKey = createPrivateKey({
  key: Buffer.from(encodeEd25519PrivateDer(seed)),
  format: "der",
  type: "pkcs8",
});

/**
 * Creates or extends the ledger in a directory until it has `outputs` outputs, using valid blocks of
 * the given shape. Writes directly into one table at a time, so hashing dominates the cost.
 *
 * @param outputs The target count. It must exceed the current count by a multiple of `shape.outputsPerBlock`.
 * @returns The resulting output count, which is above the target if the ledger was already larger.
 */
export async function growLedger(
  directory: string,
  outputs: number,
  onProgress: (line: string) => void = () => {},
  shape = LARGE_BLOCKS,
): Promise<number> {
  const end = await endOf(directory);
  const from = Number(end.tree.leafCount);
  if (from >= outputs) return from;
  const firstBlock = end.latest === undefined ? 0 : Number(end.latest.index) + 1;
  const tables = new BulkTables(directory);
  const scattered = {
    keyImages: new ScatteredEntries(outputs - from),
    txOutIndexByHash: new ScatteredEntries(outputs - from),
    txOutIndexByPublicKey: new ScatteredEntries(outputs - from),
  };
  for await (const part of madeParts(from, outputs, shape)) {
    tables.write(() => writePart(tables, end, part, shape));
    scattered.keyImages.add(part.keyImages);
    scattered.txOutIndexByHash.add(part.outputHashes);
    scattered.txOutIndexByPublicKey.add(part.publicKeys);
    onProgress(`generated ${end.tree.leafCount} outputs`);
  }
  // The origin block spends nothing.
  const firstSpending = Math.max(firstBlock, 1);
  onProgress("writing the key image index ...");
  scattered.keyImages.writeTo(tables, "keyImages", (i) =>
    u64le(BigInt(firstSpending + Math.floor(i / shape.outputsPerBlock))),
  );
  for (const table of ["txOutIndexByHash", "txOutIndexByPublicKey"] as const) {
    onProgress("writing an output index ...");
    scattered[table].writeTo(tables, table, (i) => integerKey(BigInt(from + i)));
  }
  tables.write(() => {
    writeNodes(tables, end.tree.growingNodes());
    tables.put("counts", BLOCK_COUNT_KEY, integerKey((end.latest?.index ?? 0n) + 1n));
    tables.put("txOutCounts", TX_OUT_COUNT_KEY, integerKey(end.tree.leafCount));
  });
  await tables.close();
  return outputs;
}

/** Builds the next block for a ledger created by `growLedger`. */
export function nextBlock(store: LedgerStore, outputCount: number): BlockData {
  return nextBlockWith(store, contentsOf(Number(store.txOutCount()), outputCount), LARGE_BLOCKS);
}

/** Builds the next block from the given contents. */
export function nextBlockWith(store: LedgerStore, contents: BlockContents, shape: ChainShape): BlockData {
  const block = makeChildBlock(store.latestBlock(), BLOCK_VERSION, contents, store.rootElement());
  return { block, contents, signature: signatureOf(block, shape), metadata: undefined };
}

/** The state of the chain's tip, which new blocks extend. */
interface ChainEnd {
  latest: Block | undefined;
  readonly tree: MerkleFrontier;
}

async function endOf(directory: string): Promise<ChainEnd> {
  await using store = LedgerStore.open(directory, { create: true });
  return {
    latest: store.blockCount() === 0n ? undefined : store.latestBlock(),
    tree: MerkleFrontier.at(store.txOutCount(), (level, position) => store.merkleNode(level, position)),
  };
}

function writePart(tables: BulkTables, end: ChainEnd, part: MadePart, shape: ChainShape): void {
  const firstBlock = end.latest === undefined ? 0 : Number(end.latest.index) + 1;
  const keys = hashesIn(part.publicKeys).map((_, i) => integerKey(BigInt(part.first + i)));
  const output = Buffer.from(txOutCodec.encode(TEMPLATE));
  const keyOffset = output.indexOf(TEMPLATE.publicKey);
  for (const [i, publicKey] of hashesIn(part.publicKeys).entries()) {
    output.set(publicKey, keyOffset);
    tables.put("txOutByIndex", keys[i]!, output);
  }
  for (const [i, key] of keys.entries()) {
    const block = integerKey(BigInt(firstBlock + Math.floor(i / shape.outputsPerBlock)));
    tables.put("blockNumberByTxOutIndex", key, block);
  }
  const hashes = hashesIn(part.outputHashes);
  const keyImages = hashesIn(part.keyImages);
  for (const contentsHash of hashesIn(part.contentsHashes)) {
    const spent = end.latest === undefined ? [] : keyImages.splice(0, shape.outputsPerBlock);
    writeBlock(tables, end, contentsHash, spent, shape);
    for (const hash of hashes.splice(0, shape.outputsPerBlock))
      writeNodes(tables, end.tree.push(merkleLeafOfHash(hash)));
  }
}

/** Writes a block. Call it before adding the block's outputs to the Merkle tree. */
function writeBlock(
  tables: BulkTables,
  end: ChainEnd,
  contentsHash: Uint8Array,
  keyImages: readonly Uint8Array[],
  shape: ChainShape,
): void {
  const index = end.latest === undefined ? 0n : end.latest.index + 1n;
  const firstTxOutIndex = end.tree.leafCount;
  const txOutCount = BigInt(shape.outputsPerBlock);
  const header = {
    version: index === 0n ? 0 : BLOCK_VERSION,
    parentId: end.latest?.id ?? NO_PARENT_ID,
    index,
    cumulativeTxOutCount: firstTxOutIndex + txOutCount,
    rootElement: index === 0n ? DEFAULT_ROOT_ELEMENT : end.tree.rootElement(),
    contentsHash,
  };
  const block: Block = { ...header, id: blockIdOf(header) };
  end.latest = block;
  const key = integerKey(index);
  tables.put("keyImagesByBlock", key, keyImageListCodec.encode({ keyImages }));
  tables.put("txOutsByBlock", key, txOutsByBlockCodec.encode({ firstTxOutIndex, txOutCount }));
  tables.put("mintTxsByBlock", key, mintTxListCodec.encode({ txs: [] }));
  tables.put("mintConfigTxsByBlock", key, mintConfigTxListCodec.encode({ txs: [] }));
  tables.put("blocks", key, blockCodec.encode(block));
  tables.put("blockSignatures", key, blockSignatureCodec.encode(signatureOf(block, shape)));
}

function writeNodes(tables: BulkTables, nodes: readonly MerkleNode[]): void {
  for (const { level, position, hash } of nodes)
    tables.put("merkleHashByRange", rangeKey(level, position), hash);
}

function hashesIn(bytes: Uint8Array): Uint8Array[] {
  return Array.from({ length: bytes.length / 32 }, (_, i) => bytes.subarray(32 * i, 32 * (i + 1)));
}

/** Signs a block like `signBlock`, but without parsing the key on every call. */
function signatureOf(block: Block, shape: ChainShape): BlockSignature {
  const signature = new Uint8Array(sign(null, blockSigningDigest(block), signingKey));
  return { signature, signer, signedAt: GENESIS_TIME + block.index * shape.secondsPerBlock };
}

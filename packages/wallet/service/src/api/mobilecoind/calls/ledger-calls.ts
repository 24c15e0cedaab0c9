import { fromBinary } from "@bufbuild/protobuf";
import { Code, ConnectError } from "@connectrpc/connect";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { blockSignatureCodec, encodeArchiveBlock } from "@mobilecoin-ts/ledger";
import { txOutEquals, txOutFromApi } from "@mobilecoin-ts/transaction";
import { ArchiveBlockSchema, BlockSignatureSchema } from "@mobilecoin-ts/wire/gen/blockchain_pb";
import type { TxOut } from "@mobilecoin-ts/wire/gen/external_pb";
import { TxOutResultCode } from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { TimestampResultCode } from "@mobilecoin-ts/wire/gen/watcher_pb";
import { outputsNeeded } from "../../../engine/ledger/choose-outputs.ts";
import type { WalletEngine } from "../../../model/engine.ts";
import type { BlockOutputs, LedgerBlock, LedgerReads } from "../../../model/ledger-reads.ts";
import { failed, invalidArgument, notFound } from "../../shared/grpc-errors.ts";
import { paced } from "../../shared/pacer.ts";
import { blockToApi, provenTxOutToApi, txOutToApi } from "../../shared/proposals/api-messages.ts";
import { MAX_LEDGER_ITEMS, MAX_MIXINS } from "../../shared/request-limits.ts";
import { call, rpc } from "./calls.ts";

/** The value that represents an unknown timestamp. */
const NO_TIMESTAMP = (1n << 64n) - 1n;

/** Fog ledger repeats blocks if a client's ranges overlap. Without a limit, one large block could fill the memory. */
const MAX_REPEATED_OUTPUTS = 10_000;

/** The limit of the size of the blocks in a response, unless the request has at most `MAX_LEDGER_ITEMS` of them. */
const MAX_BLOCKS_MIB = 64;

let hasLongQuery = false;

/** Admits one query of more than `MAX_LEDGER_ITEMS` blocks at a time, which bounds their memory. */
function startLongQuery(): Disposable {
  if (hasLongQuery) {
    const advice = `retry later, or request at most ${MAX_LEDGER_ITEMS} blocks`;
    throw new ConnectError(`another long query is running; ${advice}`, Code.ResourceExhausted);
  }
  hasLongQuery = true;
  return {
    [Symbol.dispose]() {
      hasLongQuery = false;
    },
  };
}

const NEEDS_LEDGER = ["This method needs a local ledger."];

const BLOCKS_DATA_NOTES = [
  ...NEEDS_LEDGER,
  `A query of more than ${MAX_LEDGER_ITEMS} blocks must fit into ${MAX_BLOCKS_MIB} MiB, and only one such query runs at a time. The blocks that a query lists more than once can have ${MAX_REPEATED_OUTPUTS} outputs in total.`,
];

/** The methods that query any block or output in the ledger. */
export const ledgerCalls = [
  call(rpc.getLedgerInfo, "read", async (_, daemon) => {
    const block = await readLatest(daemon.requireEngine());
    return { blockCount: block.index + 1n, txoCount: block.firstTxOutIndex + BigInt(block.outputs.length) };
  }),
  call(rpc.getBlockInfo, { scope: "read", notes: NEEDS_LEDGER }, async ({ block: index }, daemon) => {
    const { keyImages, outputs } = await daemon.requireEngine().ledger.block(index);
    return { keyImageCount: BigInt(keyImages.length), txoCount: BigInt(outputs.length) };
  }),
  call(rpc.getBlock, { scope: "read", notes: NEEDS_LEDGER }, async ({ block }, daemon) =>
    blockResponse(await daemon.requireEngine().ledger.block(block)),
  ),
  call(rpc.getLatestBlock, { scope: "read", notes: NEEDS_LEDGER }, async (_, daemon) => {
    const from = daemon.requireEngine();
    return blockResponse(await from.ledger.block(findLatestIndex(from)));
  }),
  call(rpc.getBlocksData, { scope: "read", notes: BLOCKS_DATA_NOTES }, async ({ blocks }, daemon) => {
    const isLong = blocks.length > MAX_LEDGER_ITEMS;
    using _turn = isLong ? startLongQuery() : undefined;
    const from = daemon.requireEngine();
    const latest = await from.ledger.block(findLatestIndex(from));
    const results = [];
    const seen = new Set<bigint>();
    let repeatedOutputs = 0;
    let size = 0;
    for await (const blockIndex of paced(blocks)) {
      if (blockIndex > latest.index) {
        results.push({ blockIndex, found: false });
        continue;
      }
      const block = await from.ledger.block(blockIndex);
      if (seen.has(blockIndex)) repeatedOutputs += block.outputs.length;
      seen.add(blockIndex);
      if (repeatedOutputs > MAX_REPEATED_OUTPUTS)
        throw invalidArgument(
          "blocks",
          `repeats more than ${MAX_REPEATED_OUTPUTS} outputs; list each block once`,
        );
      if (block.data === undefined) throw blocksUnavailable();
      const bytes = encodeArchiveBlock(block.data);
      size += bytes.length;
      if (isLong && size > MAX_BLOCKS_MIB * 2 ** 20)
        throw invalidArgument(
          "blocks",
          `exceed ${MAX_BLOCKS_MIB} MiB; request at most ${MAX_LEDGER_ITEMS} at a time`,
        );
      results.push({
        blockIndex,
        found: true,
        blockData: fromBinary(ArchiveBlockSchema, bytes),
        ...timestampOf(block),
      });
    }
    return { results, latestBlock: blockToApi(headerOf(latest)) };
  }),
  call(rpc.getBlockIndexByTxPubKey, "read", async ({ txPublicKey }, daemon) => {
    const publicKey = txPublicKey?.data ?? new Uint8Array(0);
    const block = await daemon.requireEngine().ledger.blockOfTxOut(publicKey);
    if (block === undefined) throw failed("NotFound", "the ledger has no output with this public key");
    return { block };
  }),
  call(rpc.getTxOutResultsByPubKey, "read", async ({ txOutPublicKeys }, daemon) => {
    const from = daemon.requireEngine();
    const { ledger } = from;
    if (txOutPublicKeys.some(({ data }) => data.length !== 32)) {
      throw invalidArgument("tx_out_public_keys", "each key must be 32 bytes");
    }
    const results = [];
    for await (const txOutPubkey of paced(txOutPublicKeys)) {
      const blockIndex = await ledger.blockOfTxOut(txOutPubkey.data);
      if (blockIndex === undefined) {
        results.push({ txOutPubkey, resultCode: TxOutResultCode.NotFound });
        continue;
      }
      const block = await ledger.blockOutputs(blockIndex);
      const index = block.outputs.findIndex(({ publicKey }) => equalBytes(publicKey, txOutPubkey.data));
      results.push({
        txOutPubkey,
        resultCode: TxOutResultCode.Found,
        txOutGlobalIndex: block.firstTxOutIndex + BigInt(index),
        blockIndex,
        ...timestampOf(block),
      });
    }
    const { header } = await readLatest(from);
    return { results, latestBlock: header && blockToApi(header) };
  }),
  call(rpc.getMixins, "read", async ({ numMixins, excluded }, daemon) => {
    if (numMixins > MAX_MIXINS)
      throw invalidArgument("num_mixins", `must be at most ${MAX_MIXINS}, got ${numMixins}`);
    const { ledger } = daemon.requireEngine();
    const mixins = await ledger.mixins(
      Number(numMixins),
      await requireInLedger(ledger, excluded, "excluded"),
    );
    return { mixins: mixins.map(provenTxOutToApi) };
  }),
  call(rpc.getMembershipProofs, "read", async ({ outputs, indices }, daemon) => {
    const { ledger, network } = daemon.requireEngine();
    if (outputs.length > 0 && indices.length > 0) {
      throw invalidArgument("request", "cannot provide both outputs and indices");
    }
    if (indices.length > 0) {
      const { txOutCount } = await network.networkState({ minTxOutCount: outputsNeeded(0, indices) });
      const beyond = indices.find((index) => index >= txOutCount);
      if (beyond !== undefined) throw notFound(`tx_out ${beyond} not found`);
      return { outputList: (await ledger.proofsAt(indices)).map(provenTxOutToApi) };
    }
    const proven = await ledger.proofs(await requireInLedger(ledger, outputs, "outputs"));
    return { outputList: proven.map(provenTxOutToApi) };
  }),
];

function findLatestIndex({ heights }: WalletEngine): bigint {
  if (heights.local === 0n) throw failed("NotFound", "the ledger has no blocks yet");
  return heights.local - 1n;
}

function readLatest(engine: WalletEngine): Promise<BlockOutputs> {
  return engine.ledger.blockOutputs(findLatestIndex(engine));
}

function headerOf({ header }: LedgerBlock) {
  if (header === undefined) throw blocksUnavailable();
  return header;
}

function blocksUnavailable() {
  return failed(
    "NotFound",
    "complete blocks are unavailable because this service reads a remote ledger; run it with a local ledger",
  );
}

function blockResponse(block: LedgerBlock) {
  return {
    block: blockToApi(headerOf(block)),
    // As in the reference, only signatures from the watcher are returned. The ledger's own has no source.
    signatures: (block.signatures ?? [])
      .filter(({ sourceUrl }) => sourceUrl !== "")
      .map(({ sourceUrl, archiveFilename, signature }) => ({
        srcUrl: sourceUrl,
        filename: archiveFilename,
        signature: fromBinary(BlockSignatureSchema, blockSignatureCodec.encode(signature)),
      })),
    keyImages: block.keyImages.map((data) => ({ data })),
    txos: block.outputs.map(txOutToApi),
    ...timestampOf(block),
  };
}

/** Returns a block's timestamp. Fog depends on the watcher's result code to tell a delay from a failure. */
function timestampOf({ signedAt, watchedTimestamp: watched }: BlockOutputs) {
  if (watched !== undefined) {
    return { timestampResultCode: TimestampResultCode[watched.result], timestamp: watched.timestamp };
  }
  return signedAt === undefined
    ? { timestampResultCode: TimestampResultCode.WatcherDatabaseError, timestamp: NO_TIMESTAMP }
    : { timestampResultCode: TimestampResultCode.TimestampFound, timestamp: signedAt };
}

/** Checks that all of a request's outputs are in the ledger, and returns their public keys. @throws ConnectError NOT_FOUND */
async function requireInLedger(ledger: LedgerReads, messages: readonly TxOut[], field: string) {
  const txOuts = messages.map((message, i) => txOutFromApi(message, `${field}[${i}]`));
  for await (const [i, txOut] of paced(txOuts.entries())) {
    const exists = (await ledger.blockOfTxOut(txOut.publicKey)) !== undefined;
    const [found] = exists ? await ledger.proofs([txOut.publicKey]) : [];
    // Fog does not store Fog hints, so the outputs that the service lists over Fog have a blank one.
    const hasHint = !ledger.isOverFog || txOut.eFogHint.some((byte) => byte !== 0);
    const expected = found && (hasHint ? found.txOut : { ...found.txOut, eFogHint: txOut.eFogHint });
    if (expected === undefined || !txOutEquals(expected, txOut)) throw notFound(`tx_out ${i} not found`);
  }
  return txOuts.map(({ publicKey }) => publicKey);
}

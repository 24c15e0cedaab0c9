import { setImmediate } from "node:timers/promises";
import { fromBinary, type MessageInitShape } from "@bufbuild/protobuf";
import { Code, ConnectError, type ConnectRouter } from "@connectrpc/connect";
import type { BlockProvider, ProvidedBlock } from "@mobilecoin-ts/fog-blocks";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { Logger } from "@mobilecoin-ts/service";
import type { BlockCount } from "@mobilecoin-ts/transaction";
import { TxOutSchema } from "@mobilecoin-ts/wire/gen/external_pb";
import type { BlockRange } from "@mobilecoin-ts/wire/gen/fog_common_pb";
import { type BlockDataSchema, FogBlockAPI } from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import type { Admit } from "./admission.ts";
import { readingLedger } from "./ledger-failure.ts";

/**
 * The maximum total size of the outputs in a response. It is four times the default client limit, which leaves room for
 * clients that configure a higher limit. A single block is served whatever its size, because a client cannot request less.
 */
const MAX_ANSWER_BYTES = 16 * 1024 * 1024;

/** The number of blocks to read per batch. */
const BLOCKS_AT_ONCE = 20;

/** A response above this share of the maximum size waits for its turn, because each MiB takes about 0.1 s of CPU time. */
const LARGE_SHARE = 1 / 16;

/** The maximum number of large responses that are being built or are waiting. */
const MAX_LARGE_ANSWERS = 32;

/** The approximate size of an encoded output. */
const OUTPUT_BYTES = 256;

/** The number of outputs after which other calls can run. */
const OUTPUTS_PER_TURN = 1000;

export interface BlockServiceOptions {
  readonly provider: BlockProvider;
  readonly admit: Admit;
  readonly log: Logger;
  readonly maxAnswerBytes?: number;
}

/**
 * Registers `fog_ledger.FogBlockAPI`, which serves whole blocks so that wallets can scan the ones Fog missed (07
 * section 2.10.2).
 */
export function addBlockService(router: ConnectRouter, options: BlockServiceOptions): void {
  const { provider, admit, log, maxAnswerBytes = MAX_ANSWER_BYTES } = options;
  const largeBytes = maxAnswerBytes * LARGE_SHARE;
  const turns = new TaskQueue();
  let largeCount = 0;

  /** Waits until no other large response is being built. Otherwise, a few requests would stall every user's calls. */
  async function takeTurn(): Promise<Disposable> {
    if (largeCount >= MAX_LARGE_ANSWERS) throw tooBusy();
    largeCount++;
    const [started, ended] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    void turns.run(async () => {
      started.resolve();
      await ended.promise;
      largeCount--;
    });
    await started.promise;
    return { [Symbol.dispose]: () => ended.resolve() };
  }

  router.service(FogBlockAPI, {
    getBlocks({ ranges }, context) {
      admit(context);
      return readingLedger(log, async () => {
        const latest = await provider.latestBlock();
        const blocks: MessageInitShape<typeof BlockDataSchema>[] = [];
        let bytes = 0;
        let turn: Disposable | undefined;
        try {
          for (const batch of together(blocksIn(ranges, latest.index + 1n))) {
            // Reading the blocks is a large part of the work, so their size is estimated first if the provider can.
            const expected = ((await provider.countTxOuts?.(batch)) ?? 0) * OUTPUT_BYTES;
            if (bytes + expected > largeBytes) turn ??= await takeTurn();
            for (const indices of expected > largeBytes ? batch.map((index) => [index]) : [batch]) {
              if (turn !== undefined) await setImmediate();
              context.signal.throwIfAborted();
              for (const provided of (await provider.blocks(indices)).blocks) {
                if (provided === undefined) continue;
                bytes += provided.txOuts.reduce((sum, { length }) => sum + length, 0);
                if (bytes > maxAnswerBytes && blocks.length > 0) throw tooMuch(maxAnswerBytes);
                if (bytes > largeBytes) turn ??= await takeTurn();
                blocks.push(await blockToApi(provided));
              }
            }
          }
        } finally {
          turn?.[Symbol.dispose]();
        }
        return { blocks, numBlocks: latest.index + 1n, globalTxoCount: latest.cumulativeTxOutCount };
      });
    },
  });
}

function tooBusy(): ConnectError {
  return new ConnectError(
    "too many large requests for blocks are waiting; request fewer at a time, or retry later",
    Code.ResourceExhausted,
  );
}

function tooMuch(limit: number): ConnectError {
  return new ConnectError(
    `the requested blocks exceed ${limit} bytes; request fewer at a time`,
    Code.ResourceExhausted,
  );
}

/** Yields the block indices in the given ranges, in order, skipping those beyond the end of the ledger. */
function* blocksIn(ranges: readonly BlockRange[], blockCount: BlockCount): Generator<bigint> {
  for (const { startBlock, endBlock } of ranges) {
    const end = endBlock < blockCount ? endBlock : blockCount;
    for (let index = startBlock; index < end; index++) yield index;
  }
}

/** Yields batches without repeated blocks, so that a request cannot multiply the cost of one large block in a single read. */
function* together(indices: Iterable<bigint>): Generator<readonly bigint[]> {
  let some: bigint[] = [];
  for (const index of indices) {
    if (some.length === BLOCKS_AT_ONCE || some.includes(index)) {
      yield some;
      some = [];
    }
    some.push(index);
  }
  if (some.length > 0) yield some;
}

async function blockToApi({
  block,
  txOuts,
  timestamp,
}: ProvidedBlock): Promise<MessageInitShape<typeof BlockDataSchema>> {
  const outputs = [];
  for (const txOut of txOuts) {
    if (outputs.push(fromBinary(TxOutSchema, txOut)) % OUTPUTS_PER_TURN === 0) await setImmediate();
  }
  return {
    index: block.index,
    globalTxoCount: block.cumulativeTxOutCount,
    outputs,
    timestamp: timestamp.timestamp,
    timestampResultCode: timestamp.code,
  };
}

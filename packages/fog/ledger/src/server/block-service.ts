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

/** A response above this share of the maximum size is queued, because each MiB takes about 0.1 s of CPU time. */
const LARGE_SHARE = 1 / 16;

/** The maximum number of large responses that are being built or are waiting. */
const MAX_LARGE_RESPONSES = 32;

/** The approximate size of an encoded output. */
const OUTPUT_BYTES = 256;

/** The number of outputs after which other calls can run. */
const OUTPUTS_PER_PAUSE = 1000;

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
  const queue = new LargeResponseQueue();
  router.service(FogBlockAPI, {
    getBlocks({ ranges }, context) {
      admit(context);
      return readingLedger(log, async () => {
        const latest = await provider.latestBlock();
        const indices = blocksIn(ranges, latest.index + 1n);
        const blocks: MessageInitShape<typeof BlockDataSchema>[] = [];
        for await (const provided of readBlocks(provider, indices, maxAnswerBytes, queue, context.signal)) {
          blocks.push(await blockToApi(provided));
        }
        return { blocks, numBlocks: latest.index + 1n, globalTxoCount: latest.cumulativeTxOutCount };
      });
    },
  });
}

/** Lets one large response be built at a time. Otherwise, a few requests would stall every user's calls. */
class LargeResponseQueue {
  readonly #tasks = new TaskQueue();
  #length = 0;

  /** Waits for the earlier responses. The next one waits until the result is disposed of. */
  async enter(): Promise<Disposable> {
    if (this.#length >= MAX_LARGE_RESPONSES) throw tooBusy();
    this.#length++;
    const [started, ended] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    void this.#tasks.run(async () => {
      started.resolve();
      await ended.promise;
      this.#length--;
    });
    await started.promise;
    return { [Symbol.dispose]: () => ended.resolve() };
  }
}

/** Yields the blocks of one response, and enters the queue once that response is large. */
async function* readBlocks(
  provider: BlockProvider,
  indices: Iterable<bigint>,
  maxBytes: number,
  queue: LargeResponseQueue,
  signal: AbortSignal,
): AsyncGenerator<ProvidedBlock> {
  const largeBytes = maxBytes * LARGE_SHARE;
  using cleanup = new DisposableStack();
  let place: Disposable | undefined;
  let bytes = 0;
  let count = 0;
  for (const batch of together(indices)) {
    // Reading the blocks is a large part of the work, so their size is estimated first if the provider can.
    const expected = ((await provider.countTxOuts?.(batch)) ?? 0) * OUTPUT_BYTES;
    if (bytes + expected > largeBytes) place ??= cleanup.use(await queue.enter());
    for (const part of expected > largeBytes ? batch.map((index) => [index]) : [batch]) {
      if (place !== undefined) await setImmediate();
      signal.throwIfAborted();
      for (const provided of (await provider.blocks(part)).blocks.filter((block) => block !== undefined)) {
        bytes += provided.txOuts.reduce((sum, { length }) => sum + length, 0);
        if (count++ > 0 && bytes > maxBytes) throw tooMuch(maxBytes);
        if (bytes > largeBytes) place ??= cleanup.use(await queue.enter());
        yield provided;
      }
    }
  }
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
    if (outputs.push(fromBinary(TxOutSchema, txOut)) % OUTPUTS_PER_PAUSE === 0) await setImmediate();
  }
  return {
    index: block.index,
    globalTxoCount: block.cumulativeTxOutCount,
    outputs,
    timestamp: timestamp.timestamp,
    timestampResultCode: timestamp.code,
  };
}

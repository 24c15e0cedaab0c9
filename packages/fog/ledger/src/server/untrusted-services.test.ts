import {
  Code,
  ConnectError,
  type ConnectRouter,
  createClient,
  createRouterTransport,
} from "@connectrpc/connect";
import { type BlockProvider, ledgerBlocks, signatureTimestamps } from "@mobilecoin-ts/fog-blocks";
import { requestChecks, silentLogger } from "@mobilecoin-ts/service";
import { txOutFromApi } from "@mobilecoin-ts/transaction";
import { FogBlockAPI, FogUntrustedTxOutApi, TxOutResultCode } from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { TimestampResultCode } from "@mobilecoin-ts/wire/gen/watcher_pb";
import { afterAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { TestLedger } from "../testing/test-ledger.ts";
import { admission } from "./admission.ts";
import { addBlockService } from "./block-service.ts";
import { addTxOutService } from "./tx-out-service.ts";

const ledger = new TestLedger(5);
afterAll(() => ledger[Symbol.asyncDispose]());

const provider = ledgerBlocks({ ledger: ledger.store, timestamps: signatureTimestamps(ledger.store) });
const options = { provider, admit: admission(requestChecks({ chainId: "test" })), log: silentLogger };
const serving = (routes: (router: ConnectRouter) => void) => createRouterTransport(routes);

const KEY = new Uint8Array(32).fill(1);
const wrongChain = { headers: { "chain-id": "other" } };

describe("blocks", () => {
  const client = createClient(
    FogBlockAPI,
    serving((router) => addBlockService(router, { ...options, maxAnswerBytes: 2500 })),
  );

  test("include outputs and timestamps, and are omitted if they do not exist", async () => {
    const answer = await client.getBlocks({
      ranges: [
        { startBlock: 3n, endBlock: 2n ** 64n - 1n },
        { startBlock: 0n, endBlock: 1n },
        { startBlock: 4n, endBlock: 2n },
      ],
    });
    expect(answer).toMatchObject({ numBlocks: 5n, globalTxoCount: 15n });
    expect(
      answer.blocks.map(({ index, globalTxoCount, timestamp }) => [index, globalTxoCount, timestamp]),
    ).toEqual([
      [3n, 12n, 3n],
      [4n, 15n, 4n],
      [0n, 3n, 2n ** 64n - 1n],
    ]);
    expect(answer.blocks.map(({ timestampResultCode }) => timestampResultCode)).toEqual([
      TimestampResultCode.TimestampFound,
      TimestampResultCode.TimestampFound,
      TimestampResultCode.BlockIndexOutOfBounds,
    ]);
    const { outputs } = answer.blocks[0]!;
    expect(outputs.map((output) => txOutFromApi(output))).toEqual(ledger.store.blockContents(3n).outputs);
  });

  test("are served one at a time, however large they are", async () => {
    const strict = createClient(
      FogBlockAPI,
      serving((router) => addBlockService(router, { ...options, maxAnswerBytes: 1 })),
    );
    const request = (endBlock: bigint) => strict.getBlocks({ ranges: [{ startBlock: 1n, endBlock }] });
    expect((await request(2n)).blocks).toHaveLength(1);
    await expect(request(3n)).rejects.toMatchObject({ code: Code.ResourceExhausted });
  });

  test("are built one large response at a time, while small requests pass and a long queue is rejected", async () => {
    const blocks: BlockProvider["blocks"] = async (indices) => {
      const read = await provider.blocks(indices);
      const enlarged = read.blocks.map((one) =>
        one?.block.index === 0n ? { ...one, txOuts: Array(334).fill(one.txOuts).flat() } : one,
      );
      return { ...read, blocks: enlarged };
    };
    const latestBlock = () => provider.latestBlock();
    const busy = createClient(
      FogBlockAPI,
      serving((router) =>
        addBlockService(router, {
          ...options,
          maxAnswerBytes: 32_000,
          provider: { ...provider, blocks, latestBlock },
        }),
      ),
    );
    const order: string[] = [];
    const request = (startBlock: bigint, name: string) =>
      busy.getBlocks({ ranges: [{ startBlock, endBlock: startBlock + 1n }] }).then(
        () => order.push(name),
        (error: unknown) => order.push(Code[ConnectError.from(error).code]),
      );
    await Promise.all([...Array.from({ length: 34 }, () => request(0n, "large")), request(1n, "small")]);
    expect(order.slice(0, 3).sort()).toEqual(["ResourceExhausted", "ResourceExhausted", "small"]);
    expect(order.slice(3)).toEqual(Array(32).fill("large"));
    await request(0n, "later");
    expect(order.at(-1)).toBe("later");
  });

  test("of a large request are read singly, and not at all if the queue is full", async () => {
    const reads = vi.spyOn(provider, "blocks");
    onTestFinished(() => reads.mockRestore());
    const busy = createClient(
      FogBlockAPI,
      serving((router) => addBlockService(router, { ...options, maxAnswerBytes: 16_000 })),
    );
    const request = () => busy.getBlocks({ ranges: [{ startBlock: 0n, endBlock: 3n }] });
    const results = await Promise.allSettled(Array.from({ length: 40 }, request));
    const served = results.filter(({ status }) => status === "fulfilled").length;
    expect(served).toBeLessThan(40);
    expect(reads.mock.calls).toEqual(
      Array(served)
        .fill([[[0n]], [[1n]], [[2n]]])
        .flat(),
    );

    reads.mockClear();
    await busy.getBlocks({ ranges: Array(2).fill({ startBlock: 1n, endBlock: 2n }) });
    expect(reads.mock.calls).toEqual([[[1n]], [[1n]]]);
  });

  test("cannot be fetched with an oversized request or the wrong chain id", async () => {
    const all = { ranges: [{ startBlock: 0n, endBlock: 5n }] };
    await expect(client.getBlocks(all)).rejects.toMatchObject({ code: Code.ResourceExhausted });
    await expect(client.getBlocks({}, wrongChain)).rejects.toMatchObject({ code: Code.FailedPrecondition });
  });
});

describe("outputs by public key", () => {
  const client = (from: Pick<BlockProvider, "txOutLocations"> = provider) =>
    createClient(
      FogUntrustedTxOutApi,
      serving((router) => addTxOutService(router, { ...options, provider: from })),
    );

  test("are returned with their locations, in request order", async () => {
    const { publicKey } = ledger.store.txOut(7n);
    const answer = await client().getTxOuts({ txOutPubkeys: [{ data: KEY }, { data: publicKey }] });
    expect(answer).toMatchObject({
      numBlocks: 5n,
      globalTxoCount: 15n,
      results: [
        { txOutPubkey: { data: KEY }, resultCode: TxOutResultCode.NotFound, blockIndex: 0n },
        {
          txOutPubkey: { data: publicKey },
          resultCode: TxOutResultCode.Found,
          txOutGlobalIndex: 7n,
          blockIndex: 2n,
          timestamp: 2n,
          timestampResultCode: TimestampResultCode.TimestampFound,
        },
      ],
    });
  });

  test("cannot be fetched with wrong-length keys, too many keys or the wrong chain id", async () => {
    const invalid = { code: Code.InvalidArgument };
    const short = { txOutPubkeys: [{ data: KEY }, { data: KEY.subarray(1) }] };
    await expect(client().getTxOuts(short)).rejects.toMatchObject(invalid);
    const many = { txOutPubkeys: Array.from({ length: 2001 }, () => ({ data: KEY })) };
    await expect(client().getTxOuts(many)).rejects.toMatchObject(invalid);
    await expect(client().getTxOuts({}, wrongChain)).rejects.toMatchObject({ code: Code.FailedPrecondition });
  });

  test("fail with a generic error if the ledger cannot be read", async () => {
    await using empty = new TestLedger(0);
    const unread = client(ledgerBlocks({ ledger: empty.store }));
    await expect(unread.getTxOuts({})).rejects.toMatchObject({
      code: Code.Internal,
      rawMessage: "Database Error",
    });
  });
});

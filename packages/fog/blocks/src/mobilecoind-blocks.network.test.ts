import { create, fromBinary } from "@bufbuild/protobuf";
import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { blockCodec, encodeArchiveBlock } from "@mobilecoin-ts/ledger";
import { sampleChain } from "@mobilecoin-ts/ledger/testing";
import { startServer } from "@mobilecoin-ts/service";
import { ArchiveBlockSchema, BlockSchema } from "@mobilecoin-ts/wire/gen/blockchain_pb";
import { BlockDataWithTimestampSchema, MobilecoindAPI } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { TimestampResultCode } from "@mobilecoin-ts/wire/gen/watcher_pb";
import { expect, onTestFinished, test } from "vitest";
import { mobilecoindBlocks } from "./mobilecoind-blocks.ts";

const chain = sampleChain({ blockCount: 4, outputsPerBlock: 1 });
const TIME = { timestampResultCode: TimestampResultCode.TimestampFound, timestamp: 7n };

/** Returns a provider whose mobilecoind pads its blocks to these sizes in MiB, and the requests that it receives. */
async function serveBlocks(sizes: readonly number[]) {
  const pad = (index: bigint) => new Uint8Array(sizes[Number(index)]! * 2 ** 20);
  const latestIndex = BigInt(sizes.length - 1);
  const latestBlock = fromBinary(BlockSchema, blockCodec.encode(chain[sizes.length - 1]!.block));
  const describe = (blockIndex: bigint) => {
    if (blockIndex > latestIndex) return { blockIndex, found: false };
    const blockData = fromBinary(ArchiveBlockSchema, encodeArchiveBlock(chain[Number(blockIndex)]!));
    const result = create(BlockDataWithTimestampSchema, { ...TIME, blockIndex, found: true, blockData });
    const data = new BinaryWriter().bytes(pad(blockIndex)).finish();
    result.$unknown = [{ no: 15, wireType: WireType.LengthDelimited, data }];
    return result;
  };
  const requests: string[] = [];
  const server = await startServer({
    listen: { host: "127.0.0.1", port: 0, kind: "mobilecoind" },
    routes: (router) =>
      router.service(MobilecoindAPI, {
        getLedgerInfo: () => ({ blockCount: latestIndex + 1n }),
        getLatestBlock: () => ({ block: latestBlock, keyImages: [{ data: pad(latestIndex) }] }),
        getBlock: ({ block }) => ({ ...TIME, keyImages: [{ data: pad(block) }] }),
        getBlocksData({ blocks }) {
          requests.push(blocks.join());
          return { latestBlock, results: blocks.map(describe) };
        },
      }),
  });
  const provider = mobilecoindBlocks(server.uri);
  onTestFinished(async () => {
    await provider.close();
    await server.close({ graceMs: 0 });
  });
  return { provider, requests };
}

test("a request is split if its blocks together exceed the limit of a response", async () => {
  const { provider, requests } = await serveBlocks([0, 17, 17, 0]);
  const { blocks, latestBlock } = await provider.blocks([1n, 2n, 3n, 4n]);
  expect(blocks.map((found) => found?.block.index)).toEqual([1n, 2n, 3n, undefined]);
  expect(latestBlock.index).toBe(3n);
  expect(requests).toEqual(["1,2,3,4", "1,2", "1", "2", "3,4"]);
});

test("an origin block may be larger than a full block", async () => {
  const { provider } = await serveBlocks([33]);
  expect((await provider.blocks([0n])).blocks[0]?.block).toEqual(chain[0]!.block);
  expect(await provider.latestBlock()).toEqual(chain[0]!.block);
  expect((await provider.timestamp(0n)).timestamp).toBe(7n);
});

test("any other block may not", async () => {
  const { provider } = await serveBlocks([0, 33]);
  for (const read of [
    () => provider.blocks([1n]),
    () => provider.latestBlock(),
    () => provider.timestamp(1n),
  ])
    await expect(read()).rejects.toThrow("resource_exhausted");
});

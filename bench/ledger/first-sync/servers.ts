import { once } from "node:events";
import { createReadStream } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import { pipeline } from "node:stream/promises";
import { create } from "@bufbuild/protobuf";
import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { archiveBlockPath, DEFAULT_MERGE_BUCKETS, mergedArchivePath } from "@mobilecoin-ts/ledger";
import { MAX_BLOCKS_PER_ANSWER } from "@mobilecoin-ts/ledger-sync";
import { silentLogger, startServer } from "@mobilecoin-ts/service";
import { BlockchainAPI, BlocksResponseSchema } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import type { Chain } from "./chain.ts";
import { NODE_COUNT, QUORUM_SIZE } from "./nodes.ts";

/** The archives and the nodes of a chain, on loopback. */
export interface ChainServers extends AsyncDisposable {
  /** The first of `archives`. */
  readonly archive: string;
  /** One archive per node. All have the same files. */
  readonly archives: readonly string[];
  readonly peers: readonly string[];
  readonly quorumSet: string;
  /** The bytes that the archives have sent so far. */
  readonly sentBytes: () => number;
}

/** A chain, or only its headers, for which the archives have no files. */
type ServedChain = Chain | Pick<Chain, "first" | "end" | "headers">;

const FEE = 400_000_000n;

/** Serves a chain. The responses are encoded in advance, because the servers share the cores with the measured program. */
export async function serveChain(chain: ServedChain): Promise<ChainServers> {
  await using servers = new AsyncDisposableStack();
  let sentBytes = 0;
  const serveFile: RequestListener = ({ url = "" }, response) => {
    if (!("file" in chain)) return void response.writeHead(404).end();
    const range = locateFile(chain, url.slice(1));
    if (range === undefined) return void response.writeHead(404).end();
    const file = createReadStream(chain.file, { ...range, highWaterMark: 1 << 20 });
    file.on("data", ({ length }) => {
      sentBytes += length;
    });
    // A client may cancel a download.
    pipeline(file, response.writeHead(200, { "content-length": range.end + 1 - range.start })).catch(
      () => {},
    );
  };
  const archives = await Array.fromAsync({ length: NODE_COUNT }, async () => {
    const web = createServer(serveFile);
    await once(web.listen(0, "127.0.0.1"), "listening");
    servers.defer(() => web.close().closeAllConnections());
    const address = web.address();
    return `http://127.0.0.1:${typeof address === "object" ? address?.port : address}/`;
  });

  const { number: no } = BlocksResponseSchema.field.blocks;
  const wireType = WireType.LengthDelimited;
  const fields = chain.headers.map((header) => new BinaryWriter().tag(no, wireType).bytes(header).finish());
  const peers = await Array.fromAsync({ length: NODE_COUNT }, async () => {
    const node = await startServer({
      listen: { host: "127.0.0.1", port: 0 },
      logger: silentLogger,
      routes: (router) =>
        router.service(BlockchainAPI, {
          getLastBlockInfo: () => ({
            index: BigInt(chain.end - 1),
            mobMinimumFee: FEE,
            minimumFees: { 0: FEE },
            networkBlockVersion: 4,
          }),
          getBlocks({ offset, limit }) {
            const start = Number(offset) - chain.first;
            const wanted =
              start < 0 ? [] : fields.slice(start, start + Math.min(limit, MAX_BLOCKS_PER_ANSWER));
            // An unknown field is written as a tag and raw data, so one field can carry all the encoded headers.
            const $unknown =
              wanted.length === 0 ? [] : [{ no, wireType, data: Buffer.concat(wanted).subarray(1) }];
            return { ...create(BlocksResponseSchema), $unknown };
          },
        }),
    });
    servers.defer(() => node.close());
    return `127.0.0.1:${node.port}`;
  });
  const running = servers.move();
  return {
    archive: archives[0]!,
    archives,
    peers: peers.map((peer) => `insecure-mc://${peer}/`),
    quorumSet: JSON.stringify({
      threshold: QUORUM_SIZE,
      members: peers.map((args) => ({ type: "Node", args })),
    }),
    sentBytes: () => sentBytes,
    [Symbol.asyncDispose]: () => running.disposeAsync(),
  };
}

/** Returns the positions of an archive file's first and last byte in the chain's file, or undefined if it does not exist. */
function locateFile(
  { first, end, offsets }: Chain,
  path: string,
): { start: number; end: number } | undefined {
  const index = BigInt(`0x${/([0-9a-f]{16})\.pb$/.exec(path)?.[1] ?? 0}`);
  const isSingle = path === archiveBlockPath(index);
  const size = isSingle
    ? 1n
    : DEFAULT_MERGE_BUCKETS.find((size) => index % size === 0n && path === mergedArchivePath(size, index));
  if (size === undefined || index < first || index + size > end) return undefined;
  const position = Number(index) - first;
  const [start = 0, stop = 0] = [offsets[position], offsets[position + Number(size)]];
  return { start: isSingle ? start + countPrefixBytes(stop - start) : start, end: stop - 1 };
}

/** Returns the size of the tag and the varint length that precede a block in a merged file, but not in a single file. */
function countPrefixBytes(fieldLength: number): number {
  let lengthBytes = 1;
  while (fieldLength - 1 - lengthBytes >= 128 ** lengthBytes) lengthBytes++;
  return 1 + lengthBytes;
}

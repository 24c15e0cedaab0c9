import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { gzipSync } from "node:zlib";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { encodeArchiveBlock, encodeArchiveBlocks } from "./archive-block.ts";
import { ArchiveFetcher, type ArchiveFetcherOptions } from "./archive-fetcher.ts";
import { openOverHttp } from "./archive-http.ts";
import { archiveBlockPath, mergedArchivePath } from "./archive-path.ts";
import { sampleChain } from "./testing/sample-chain.ts";

const chain = sampleChain({ blockCount: 6, outputsPerBlock: 1 });
const files = new Map(chain.map((data) => [archiveBlockPath(data.block.index), encodeArchiveBlock(data)]));

type Handler = (response: ServerResponse, file: Uint8Array | undefined, request: IncomingMessage) => unknown;

const honest: Handler = (response, file) =>
  file === undefined ? response.writeHead(404).end("<html>not found</html>") : response.end(file);

let handler: Handler;
let requested: string[];
let base: string;
let pauses: number[];
const server = createServer((request, response) => {
  const path = new URL(request.url ?? "", base).pathname.slice("/blocks/".length);
  requested.push(path);
  handler(response, files.get(path), request);
});

beforeEach(async () => {
  [handler, requested, pauses] = [honest, [], []];
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const address = server.address();
  base = `http://127.0.0.1:${typeof address === "object" && address !== null ? address.port : 0}/blocks`;
});

afterEach(async () => {
  server.closeAllConnections();
  await new Promise((resolve) => server.close(resolve));
});

const fetcher = (options: Partial<ArchiveFetcherOptions> = {}) =>
  new ArchiveFetcher({
    urls: [base],
    mergeBuckets: [],
    pause: async (delayMs) => void pauses.push(delayMs),
    ...options,
  });
const read = (options?: Partial<ArchiveFetcherOptions>) => Array.fromAsync(fetcher(options).blocks());

describe("an archive over HTTP", () => {
  const [third] = [archiveBlockPath(3n)];
  const failing = (times: number, fault: Handler): Handler => {
    let left = times;
    return (response, file, request) =>
      request.url?.endsWith(third) === true && left-- > 0
        ? fault(response, file, request)
        : honest(response, file, request);
  };

  test.each<[string, Handler]>([
    ["busy", (response) => response.writeHead(503).end()],
    ["overrun", (response) => response.writeHead(429, { "retry-after": "2" }).end()],
    ["cut off before the response", (response) => response.destroy()],
    [
      "cut off during the response",
      (response, file) => {
        response.writeHead(200, { "content-length": file!.length });
        response.write(file!.subarray(0, 9), () => response.destroy());
      },
    ],
  ])("that is temporarily %s is retried", async (_, fault) => {
    handler = failing(3, fault);
    expect(await read()).toEqual(chain);
    expect(pauses).toHaveLength(3);
    expect(pauses).toEqual(pauses.toSorted((a, b) => a - b));
  });

  test.each<[string, Handler, RegExp]>([
    ["is always busy", (response) => response.writeHead(503).end(), /0003\.pb cannot .* busy \(503\)/],
    [
      "requests a long retry delay",
      (response) => response.writeHead(503, { "retry-after": "900" }).end(),
      /retry after 900 seconds/,
    ],
    ["always drops the connection", (response) => response.destroy(), /0003\.pb cannot be fetched/],
    ["requires a sign-in", (response) => response.end("<!doctype html><title>Sign in"), /web page/],
    ["sends undeclared gzip", (response, file) => response.end(gzipSync(file!)), /gzip/],
    ["has moved", (response) => response.writeHead(301).end(), /moved/],
  ])("that %s causes an error rather than a missing block", async (_, fault, reason) => {
    handler = (response, file, request) =>
      file === files.get(third) || file === undefined
        ? fault(response, file, request)
        : honest(response, file, request);
    const blocks: bigint[] = [];
    const reading = (async () => {
      for await (const { block } of fetcher().blocks()) blocks.push(block.index);
    })();
    await expect(reading).rejects.toMatchObject({ area: "archive", message: expect.stringMatching(reason) });
    expect(blocks).toEqual([0n, 1n, 2n]);
  });

  test("may compress, redirect and require a password", async () => {
    handler = (response, file, request) => {
      if (request.headers.authorization !== `Basic ${btoa("reader:geheim")}`)
        return response.writeHead(401).end();
      if (request.url?.includes("?token=1") !== true) return response.writeHead(403).end();
      if (request.url.startsWith("/blocks")) {
        return response.writeHead(302, { location: request.url.replace("/blocks", "/moved1") }).end();
      }
      if (file === undefined) return honest(response, file, request);
      return response.writeHead(200, { "content-encoding": "gzip" }).end(gzipSync(file));
    };
    const urls = [`${base.replace("://", "://reader:geheim@")}?token=1`];
    expect(await read({ urls })).toEqual(chain);
  });

  test("that forbids listing ends at the first denied file after a readable one", async () => {
    handler = (response, file) => (file === undefined ? response.writeHead(403).end() : response.end(file));
    expect(await read()).toEqual(chain);
    handler = (response) => response.writeHead(403).end();
    await expect(fetcher().block(6n)).rejects.toMatchObject({ data: { status: 403 } });
  });

  test("that stops sending times out", async () => {
    handler = (response, file) => void response.write(file!.subarray(0, 5));
    const url = new URL(`${base}/${third}`);
    const parts = (await openOverHttp(url, { idleLimitMs: 400 })) ?? [];
    await expect(Array.fromAsync(parts)).rejects.toThrow(/no data received for 0.4 seconds/);
  });
});

describe("several archives", () => {
  test("are all tried before the fetcher gives up", async () => {
    handler = (response, file, request) =>
      request.url?.startsWith("/gap") === true && file === files.get(archiveBlockPath(2n))
        ? response.writeHead(404).end()
        : honest(response, file, request);
    const gap = base.replace("/blocks", "/gap123");
    expect(await read({ urls: [gap, base] })).toEqual(chain);
    await expect(read({ urls: [gap] })).rejects.toMatchObject({
      code: "BlockMissing",
      data: { index: 2n, next: 3n },
    });
  });

  test("return their blocks despite a dead archive, which leaves the end unknown", async () => {
    const archives = fetcher({ urls: ["http://127.0.0.1:1/", base], attempts: 1 });
    for (const data of chain) expect(await archives.block(data.block.index)).toEqual(data);
    await expect(archives.block(6n)).rejects.toMatchObject({ code: "ReqwestError" });
  });

  test("that grow while being read do not report a gap", async () => {
    let published = 3;
    handler = (response, file, request) => {
      const index = Number(`0x${request.url!.slice(-19, -3)}`);
      const isPublished = index < published;
      // Publish the next two blocks as soon as the first of them is requested.
      if (index === 3) published = 5;
      honest(response, isPublished ? file : undefined, request);
    };
    expect(await read()).toEqual(chain.slice(0, 3));
  });

  test("cause an error if they are all empty", async () => {
    handler = (response) => response.writeHead(404).end();
    await expect(read()).rejects.toMatchObject({ code: "NoBlocks" });
  });
});

describe("a merged file", () => {
  const merged = mergedArchivePath(6n, 0n);
  const bytes = encodeArchiveBlocks(chain);

  test("yields its first blocks while the rest is still downloading", async () => {
    const rest = Promise.withResolvers<void>();
    handler = async (response, file, request) => {
      if (request.url?.endsWith(merged) !== true) return honest(response, file, request);
      for (let sent = 0; sent < bytes.length; sent += 100) {
        if (sent >= bytes.length / 2 && sent < bytes.length / 2 + 100) await rest.promise;
        response.write(bytes.subarray(sent, sent + 100));
      }
      response.end();
    };
    const blocks = fetcher({ mergeBuckets: [6n] }).blocks();
    expect((await blocks.next()).value).toEqual(chain[0]);
    expect((await blocks.next()).value).toEqual(chain[1]);
    // This would never be reached if the whole file were required first.
    rest.resolve();
    expect(await Array.fromAsync(blocks)).toEqual(chain.slice(2));
    for (const { block } of chain.slice(0, 5)) expect(requested).not.toContain(archiveBlockPath(block.index));
  });

  test.each<[string, Handler]>([
    [
      "is truncated",
      (response) => void response.write(bytes.subarray(0, bytes.length / 2), () => response.destroy()),
    ],
    ["is a web page", (response) => response.end("<html>")],
    ["fails to load", (response) => response.writeHead(500).end()],
    ["is empty", (response) => response.end()],
  ])("that %s falls back to single files", async (_, fault) => {
    handler = (response, file, request) =>
      request.url?.endsWith(merged) === true
        ? fault(response, file, request)
        : honest(response, file, request);
    expect(await read({ mergeBuckets: [6n] })).toEqual(chain);
    expect(pauses).toEqual([]);
  });
});

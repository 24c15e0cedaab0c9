import { describe, expect, test } from "vitest";
import { encodeArchiveBlock, encodeArchiveBlocks } from "./archive-block.ts";
import { ArchiveFetcher } from "./archive-fetcher.ts";
import { archiveBlockPath, mergedArchivePath } from "./archive-path.ts";
import { rebuilt, sampleChain } from "./testing/sample-chain.ts";

const chain = sampleChain({ blockCount: 5, outputsPerBlock: 1 });
const base = "https://archive.example/blocks";

/** Returns an in-memory archive that records its requests. */
function archive(files: Readonly<Record<string, Uint8Array>>) {
  const requested: string[] = [];
  return {
    asked: requested,
    fetchBytes: async (url: URL) => {
      requested.push(url.href);
      return files[url.href];
    },
  };
}

const single = (index: number, data = chain[index]!) => ({
  [`${base}/${archiveBlockPath(BigInt(index))}`]: encodeArchiveBlock(data),
});
const merged = (size: number, first: number) => ({
  [`${base}/${mergedArchivePath(BigInt(size), BigInt(first))}`]: encodeArchiveBlocks(
    chain.slice(first, first + size),
  ),
});

describe("archive fetcher", () => {
  test("reads many blocks in one request at the start of a merged file", async () => {
    const { asked: requested, fetchBytes } = archive({ ...merged(4, 0), ...single(4) });
    const fetcher = new ArchiveFetcher({ urls: [base], fetchBytes, mergeBuckets: [2n, 4n] });
    for (const [i, data] of chain.entries()) expect(await fetcher.block(BigInt(i))).toEqual(data);
    expect(requested).toEqual([
      `${base}/${mergedArchivePath(4n, 0n)}`,
      `${base}/${mergedArchivePath(4n, 4n)}`,
      `${base}/${mergedArchivePath(2n, 4n)}`,
      `${base}/${archiveBlockPath(4n)}`,
    ]);
    expect(await fetcher.block(5n)).toBeUndefined();
    const whole = new ArchiveFetcher({ urls: [base], fetchBytes, mergeBuckets: [4n] });
    expect(await Array.fromAsync(whole.blocks())).toEqual(chain);
    expect(await Array.fromAsync(whole.blocks(4n))).toEqual(chain.slice(4));
  });

  test("rotates through its sources and tries them all before giving up", async () => {
    const { asked: requested, fetchBytes } = archive({});
    const fetcher = new ArchiveFetcher({ urls: ["https://a.example/", "https://b.example"], fetchBytes });
    for (const index of [1n, 2n, 3n]) await fetcher.block(index);
    const [a, b] = ["a.example", "b.example"];
    expect(requested.map((url) => new URL(url).host)).toEqual([a, b, b, a, a, b]);
  });

  test("falls back to single files if a merged file is invalid", async () => {
    const { fetchBytes } = archive({
      [`${base}/${mergedArchivePath(2n, 0n)}`]: Uint8Array.of(1, 2, 3),
      ...single(0),
    });
    const fetcher = new ArchiveFetcher({ urls: [base], fetchBytes, mergeBuckets: [2n] });
    expect(await fetcher.block(0n)).toEqual(chain[0]);
  });

  test.each([
    ["another block", single(1, chain[2])],
    ["no archive block", { [`${base}/${archiveBlockPath(1n)}`]: Uint8Array.of(60, 104, 116) }],
    ["an empty file", { [`${base}/${archiveBlockPath(1n)}`]: new Uint8Array(0) }],
  ])("rejects %s", async (_, files) => {
    const fetcher = new ArchiveFetcher({ urls: [base], ...archive(files) });
    await expect(fetcher.block(1n)).rejects.toMatchObject({ code: "InvalidBlockReceived" });
  });

  test("rejects a block other than the expected one, cached or not", async () => {
    const expected = rebuilt(chain[1]!, { cumulativeTxOutCount: 9n }).block;
    const files = { ...merged(2, 0), ...single(1) };
    const fetcher = new ArchiveFetcher({ urls: [base], ...archive(files), mergeBuckets: [2n] });
    await fetcher.block(0n);
    await expect(fetcher.block(1n, { expected })).rejects.toMatchObject({ code: "InvalidBlockReceived" });
    expect(await fetcher.block(1n, { expected: chain[1]!.block })).toEqual(chain[1]);
  });

  test("reports invalid sources", () => {
    expect(() => new ArchiveFetcher({ urls: [] })).toThrow(
      expect.objectContaining({ code: "NoUrlsConfigured" }),
    );
    expect(() => new ArchiveFetcher({ urls: ["no url"] })).toThrow(
      expect.objectContaining({ code: "UrlParse" }),
    );
  });
});

test.each([1n, 4_097n, 4_321_987n])(
  "estimates that an archive has %i blocks, although another is down",
  async (count) => {
    const fetchBytes = async ({ host, pathname }: URL) => {
      if (host === "down.example") throw new Error("no connection");
      return BigInt(`0x${pathname.slice(-19, -3)}`) < count ? new Uint8Array(1) : undefined;
    };
    const fetcher = new ArchiveFetcher({ urls: [base, "https://down.example/"], fetchBytes });
    expect(await fetcher.estimateBlockCount(1n, new AbortController().signal)).toBe(count);
  },
);

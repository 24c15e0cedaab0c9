import { type BlockData, signBlock } from "@mobilecoin-ts/ledger";
import { VirtualClock } from "@mobilecoin-ts/service/internal/virtual-clock";
import { describe, expect, test } from "vitest";
import { networkOfPeers } from "../network/quorum-set-json.ts";
import { fakeArchive, fakePeer, never } from "../testing/fake-sources.ts";
import { sampleChain } from "../testing/sample-chain.ts";
import { VerifiedChain } from "./verified-chain.ts";

const real = sampleChain(6);
const fork = sampleChain(8, { seed: 9 });

function open(nodes: readonly BlockData[][], archives: readonly BlockData[][]) {
  const clock = VirtualClock.automatic();
  const peers = nodes.map((blocks, i) => fakePeer(`node:${i}`, blocks));
  const chain = new VerifiedChain({
    network: networkOfPeers(peers.map(({ name }) => name)),
    peers,
    archives: archives.map((blocks, i) => fakeArchive(`archive ${i}`, blocks)),
    clock,
    signal: new AbortController().signal,
  });
  const read = (from: bigint, to: bigint) => Array.fromAsync(chain.blocks(from, to));
  return { chain, peers, read, readHeights: () => chain.readHeights() };
}

test("a range in the middle is the quorum's, despite a false node and a false archive", async () => {
  const { read, readHeights } = open([fork, real, real], [fork, real]);
  expect(await readHeights()).toEqual({ blockCount: 6n, txOutCount: 6n });
  expect(await read(3n, 5n)).toMatchObject(
    [3, 4].map((i) => ({ firstTxOutIndex: BigInt(i), outputs: real[i]!.contents.outputs })),
  );
});

test("a node cannot attach the agreed id to a false first header", async () => {
  const altered = real.map((data) => ({ ...data, block: { ...data.block, cumulativeTxOutCount: 99n } }));
  expect(await open([altered, real, real], [real]).read(3n, 4n)).toMatchObject([{ firstTxOutIndex: 3n }]);
  await expect(open([altered, real, fork], [real]).read(3n, 4n)).rejects.toThrow("too few peers");
});

test("a missing block fails the read, and is reported until it arrives", async () => {
  const archive = real.slice(0, 4);
  const { chain, read } = open([real], [archive]);
  await expect(read(2n, 6n)).rejects.toThrow("no archive has the contents of block 4");
  expect(chain.stall?.cause).toBe("archivesUnreadable");
  archive.push(...real.slice(4));
  expect(await read(4n, 6n)).toHaveLength(2);
  expect(chain.stall).toBeUndefined();
});

test("an earlier poll does not confirm the height", async () => {
  const { chain, peers, readHeights } = open([real, real, real], [real]);
  await readHeights();
  for (const peer of peers.slice(1)) peer.lastBlockInfo = never;
  await expect(readHeights()).rejects.toThrow("node:1 does not respond");
  expect(chain.stall?.cause).toBe("noQuorum");
});

const TIME = 1_700_000_000n;

/** Returns the chain with these times, starting at block 1. */
function sign(...times: readonly (bigint | undefined)[]): BlockData[] {
  return real.map((data, i) => {
    const time = times[i - 1];
    return { ...data, signature: time ? signBlock(data.block, new Uint8Array(32), time) : undefined };
  });
}

test.for([undefined, 1n, 2n ** 40n])(
  "the time %s is replaced by another archive's, or omitted",
  async (time) => {
    const readTimes = async (...archives: BlockData[][]) => {
      const { read } = open([real], archives);
      return [...(await read(0n, 2n)), ...(await read(2n, 3n))].map(({ signedAt }) => signedAt);
    };
    expect(await readTimes(sign(TIME, time), sign(TIME, TIME + 5n))).toEqual([undefined, TIME, TIME + 5n]);
    expect(await readTimes(sign(TIME, time))).toEqual([undefined, TIME, undefined]);
  },
);

test("a time in the near future is replaced with the local time", async () => {
  const [block] = await open([real], [sign(BigInt(Date.now()) / 1000n + 500n)]).read(1n, 2n);
  expect(block?.signedAt).toBeLessThanOrEqual(Date.now() / 1000);
});

describe("with one slow archive", () => {
  const DELAY_MS = 4_000;
  /** The time after which a download from the slow archive gets a second request. */
  const RACE_MS = 2_000;
  const long = sampleChain(21);
  const now = BigInt(Math.floor(Date.now() / 1_000));
  /** Returns a time that is old enough for a new block to need a vote. */
  const recent = (index: number) => now - 300n + BigInt(index);

  interface Archive {
    /** Returns a block's time, or undefined if the block is unsigned. */
    readonly time?: (index: number) => bigint | undefined;
    readonly isSlow?: boolean;
    readonly lacksBlocks?: boolean;
    /** Whether the archive responds only to requests for times, which have no expected header. */
    readonly onlyVotes?: boolean;
  }

  /** Reads the ten newest blocks, and returns their times and the duration of the read. */
  async function readNewest(archives: readonly Archive[]) {
    const clock = VirtualClock.automatic();
    let hasStarted = false;
    const chain = new VerifiedChain({
      network: networkOfPeers(["node:1"]),
      peers: [fakePeer("node:1", long)],
      archives: archives.map(({ time = recent, isSlow, lacksBlocks, onlyVotes }, i) => ({
        name: `archive ${i}`,
        async fetchBlock(index, expected, signal) {
          if (onlyVotes && expected !== undefined) return undefined;
          if (hasStarted && isSlow) await clock.sleep(DELAY_MS, signal);
          const data = long[Number(index)];
          if (data === undefined || (hasStarted && lacksBlocks)) return undefined;
          const signedAt = time(Number(index));
          return {
            ...data,
            signature: signedAt ? signBlock(data.block, new Uint8Array(32), signedAt) : undefined,
          };
        },
      })),
      clock,
      signal: new AbortController().signal,
    });
    await chain.readHeights();
    await Array.fromAsync(chain.blocks(10n, 11n));

    hasStarted = true;
    const startedAt = clock.now();
    const times = await Array.fromAsync(chain.blocks(11n, 21n), ({ signedAt }) => signedAt);
    return { times, waitedMs: clock.now() - startedAt };
  }

  const listTimes = (time: (index: number) => bigint) => Array.from({ length: 10 }, (_, i) => time(11 + i));
  const slow = { isSlow: true };
  const daily = (index: number) => TIME + 86_400n * BigInt(index);
  const unsigned = { time: () => undefined };

  test.for<[string, readonly Archive[], number]>([
    ["it is the last of three", [{}, {}, slow], RACE_MS],
    ["it is the second of three", [{}, slow, {}], RACE_MS],
    ["it is the first of three", [slow, {}, {}], RACE_MS],
    ["it is one of two", [{}, slow], RACE_MS + DELAY_MS],
    ["the third archive is unsigned", [{}, slow, unsigned], RACE_MS + DELAY_MS],
    ["it also lacks the blocks", [{}, { ...slow, lacksBlocks: true }, {}], RACE_MS],
    ["it is one of two, and lacks the blocks", [{}, { ...slow, lacksBlocks: true }], 20_000],
    ["the downloads are unsigned", [unsigned, slow, {}, {}], DELAY_MS],
  ])("new blocks are delayed at most once if %s", async ([, archives, limitMs]) => {
    const { times, waitedMs } = await readNewest(archives);
    expect(times).toEqual(listTimes(recent));
    expect(waitedMs).toBeLessThanOrEqual(limitMs);
  });

  test.for([0, 1, 2])(
    "blocks after pauses are delayed at most once if it is archive %i",
    async (position) => {
      const { times, waitedMs } = await readNewest(
        [0, 1, 2].map((i) => ({ time: daily, isSlow: i === position })),
      );
      expect(times).toEqual(listTimes(daily));
      expect(waitedMs).toBeLessThanOrEqual(DELAY_MS);
    },
  );

  test.for<[string, readonly Archive[]]>([
    [
      "breaks a tie with an archive that claims later times",
      [{}, { time: (i) => recent(i) + 200n, onlyVotes: true }, slow],
    ],
    ["outvotes the slow clock of the only other archive", [{ time: (i) => recent(i) - 1_800n }, slow]],
  ])("it still %s", async ([, archives]) => {
    expect((await readNewest(archives)).times).toEqual(listTimes(recent));
  });
});

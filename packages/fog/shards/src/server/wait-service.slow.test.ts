import { create } from "@bufbuild/protobuf";
import { createConnectRouter, createHandlerContext, type MethodImpl } from "@connectrpc/connect";
import { requestChecks } from "@mobilecoin-ts/service";
import { FogViewWaitAPI } from "@mobilecoin-ts/wire/gen/block_wait_pb";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { describeChain } from "./held-contents.ts";
import { addWaitService } from "./wait-service.ts";

const method = FogViewWaitAPI.method.waitForBlock;
/** The pace of one second, and the initial burst. */
const MAX_SYNCS_PER_SECOND = 550;
const SYNC_MS = 600;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const createContext = () =>
  createHandlerContext({
    service: FogViewWaitAPI,
    method,
    protocolName: "grpc",
    requestMethod: "POST",
    url: "/",
  });

/** Returns simulated wallets of one server, which call its handler without a transport. */
function simulate(readCount: (now: number) => number) {
  const startedAt = performance.now();
  const now = () => performance.now() - startedAt;
  const served = () => BigInt(readCount(now()));
  const router = createConnectRouter();
  const register = vi.spyOn(router, "rpc");
  addWaitService(router, FogViewWaitAPI, requestChecks({}), () => ({ servedBlocks: served() }));
  const handler = register.mock.calls[0]![1] as MethodImpl<typeof method>;
  const syncsBySecond: number[] = [];
  // Wallets share timers, because the fake clock is slow with thousands of them.
  const timers = new Map<number, Promise<void>>();
  const sleepUntil = (at: number): Promise<void> => {
    const timer = timers.get(at) ?? new Promise((resolve) => setTimeout(resolve, at - now()));
    timers.set(at, timer);
    return timer;
  };

  return {
    /** Starts wallets that sync after each announcement and then wait again. Returns the times of each one's syncs. */
    addWallets(count: number, { syncMs = SYNC_MS, claim = (synced: bigint) => synced } = {}): number[][] {
      const run = async (syncs: number[]): Promise<never> => {
        const context = createContext();
        for (let synced = served(); ;) {
          const request = create(method.input, { blockCount: claim(synced) });
          const { blockCount = 0n } = await handler(request, context);
          if (blockCount <= request.blockCount) continue;
          syncs.push(now());
          const second = Math.floor(now() / 1_000);
          syncsBySecond[second] = (syncsBySecond[second] ?? 0) + 1;
          synced = served();
          await sleepUntil(now() + syncMs);
        }
      };
      const wallets = Array.from({ length: count }, (): number[] => []);
      for (const syncs of wallets) void run(syncs);
      return wallets;
    },
    readPeak: () => Math.max(...Object.values(syncsBySecond)),
    /** Returns the longest time that any of the wallets has spent without a sync. */
    findLongestGap: (wallets: readonly number[][]) =>
      Math.max(...wallets.flatMap((syncs) => [...syncs, now()].map((at, i) => at - (syncs[i - 1] ?? 0)))),
  };
}

const busyChain = (now: number) => 1 + Math.floor(now / 500);

test.each([
  { count: 10_000, longestGapMs: 22_000 },
  { count: 15_000, longestGapMs: 45_000 },
])(
  "$count wallets on a busy chain sync at the server's pace, and each gets its turn",
  async ({ count, longestGapMs }) => {
    const fog = simulate(busyChain);
    const wallets = fog.addWallets(count);
    await vi.advanceTimersByTimeAsync(60_000);
    expect(fog.readPeak()).toBeLessThanOrEqual(MAX_SYNCS_PER_SECOND);
    expect(fog.findLongestGap(wallets)).toBeLessThan(longestGapMs);
  },
);

test("a block just before the time limit of 10,000 requests is announced at the same pace", async () => {
  const fog = simulate((now) => (now < 24_000 ? 1 : 2));
  const wallets = fog.addWallets(10_000);
  await vi.advanceTimersByTimeAsync(45_000);
  expect(fog.readPeak()).toBeLessThanOrEqual(MAX_SYNCS_PER_SECOND);
  expect(wallets.filter((syncs) => syncs.length !== 1)).toEqual([]);
});

test("clients that always claim to have no blocks do not starve wallets", async () => {
  const fog = simulate(busyChain);
  fog.addWallets(1_000, { syncMs: 1, claim: () => 0n });
  const wallets = fog.addWallets(1_000);
  await vi.advanceTimersByTimeAsync(20_000);
  expect(fog.readPeak()).toBeLessThanOrEqual(MAX_SYNCS_PER_SECOND);
  expect(fog.findLongestGap(wallets)).toBeLessThan(8_000);
});

test("a request that reaches its time limit without a turn learns neither the count nor the contents", async () => {
  let servedBlocks = 1n;
  const signed = { blocks: [Uint8Array.of(1)], chain: describeChain([Uint8Array.of(2)]) };
  const router = createConnectRouter();
  const register = vi.spyOn(router, "rpc");
  addWaitService(router, FogViewWaitAPI, requestChecks({}), () => ({ servedBlocks }), {
    readContents: () => ({ hasContents: true, find: async () => signed }),
  });
  const handler = register.mock.calls[0]![1] as MethodImpl<typeof method>;
  const request = create(method.input, { blockCount: 1n, wantsContents: true });
  const responses = Array.from({ length: 200 }, () => handler(request, createContext()));
  await vi.advanceTimersByTimeAsync(24_950);
  servedBlocks = 2n;
  await vi.advanceTimersByTimeAsync(100);

  expect(await responses[0]).toEqual({
    blockCount: 2n,
    hasContents: true,
    blocks: signed.blocks,
    chain: signed.chain.certificates,
  });
  expect(await responses.at(-1)).toEqual({ blockCount: 1n, hasContents: true });
});

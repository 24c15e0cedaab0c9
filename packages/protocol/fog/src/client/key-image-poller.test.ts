import { bytesToHex } from "@mobilecoin-ts/crypto";
import { systemRandom } from "@mobilecoin-ts/curve";
import { RandomnessAudit } from "@mobilecoin-ts/curve/internal";
import { expect, test } from "vitest";
import { type KeyImageLedger, KeyImagePoller } from "./key-image-poller.ts";
import type { KeyImageReply } from "./ledger-client.ts";

/** Returns a poller, and a function that polls for `count` key images and returns the size of each request. */
function setUp() {
  const sizes: number[] = [];
  const sent: (readonly Uint8Array[])[] = [];
  const server = {
    /** Returns the block count for a request of this size. */
    blockCount: (_size: number) => 5n,
    failedLookups: 0,
    /** Returns the limits of the servers that a request tries, in order. */
    limits: (): readonly (number | undefined)[] => [60_000],
    async checkKeyImages(
      ...[given, options]: Parameters<KeyImageLedger["checkKeyImages"]>
    ): Promise<KeyImageReply> {
      const keyImages =
        server
          .limits()
          .map((limit) => options?.fitBatch?.(limit))
          .at(-1) ?? given;
      sent.push(keyImages);
      sizes.push(keyImages.length);
      const found = keyImages.slice(server.failedLookups);
      const spendings = new Map(found.map((keyImage) => [bytesToHex(keyImage), undefined]));
      const blockCount = server.blockCount(keyImages.length);
      return { blockCount, spendings, txOutCount: 0n, latestBlockVersion: 4, maxBlockVersion: 4 };
    },
  };
  const poller = new KeyImagePoller(server);
  const keyImage = systemRandom(32);
  const poll = async (count = 1) => {
    sizes.length = 0;
    for await (const _ of poller.poll(() => Array.from({ length: count }, () => keyImage)));
    return [...sizes];
  };
  return { server, poller, poll, sent };
}

test("the size class grows when it is exceeded, and shrinks when it is a quarter full", async () => {
  const { poller, poll } = setUp();
  const steps = [
    [0, [32]],
    [32, [32]],
    [33, [64]],
    [17, [64]],
    [16, [32]],
    [1024, [1024]],
    [1025, [2000]],
    [2001, [2000, 2000]],
    [1001, [2000, 2000]],
    [1000, [2000]],
    [40, [128]],
  ] as const;
  for (const [count, sizes] of steps) {
    poller.invalidateFrom(0n);
    expect(await poll(count)).toEqual([0, ...sizes]);
  }
});

const DEFAULT_SIZES = [...Array<number>(7).fill(256), 208];

test.each([
  { limits: [], sizes: DEFAULT_SIZES },
  { limits: [undefined], sizes: DEFAULT_SIZES },
  { limits: [31], sizes: DEFAULT_SIZES },
  { limits: [32], sizes: [...Array<number>(62).fill(32), 16] },
  { limits: [1500], sizes: [1500, 500] },
  { limits: [60_000, undefined], sizes: DEFAULT_SIZES },
  { limits: [undefined, 60_000], sizes: [2000] },
])("requests fit the last of the limits $limits, for any count in a class", async ({ limits, sizes }) => {
  for (const count of [1025, 2000]) {
    const { server, poller, poll } = setUp();
    server.limits = () => limits;
    expect(await poll(count)).toEqual([0, ...sizes]);
    expect(poller.checkedBlockCount).toBe(5n);
  }
});

test("sends each key image once if the limit changes during a query", async () => {
  const { server, poller, sent } = setUp();
  const limits = [[500], [2000, undefined], [2000]];
  server.limits = () => limits.shift() ?? [];
  const keyImages = Array.from({ length: 1024 }, () => systemRandom(32));
  for await (const _ of poller.query(keyImages));
  expect(sent.map(({ length }) => length)).toEqual([500, 256, 268]);
  expect(sent.flat()).toEqual(keyImages);
});

test("queries again until one replica has answered for the latest block", async () => {
  const { server, poll } = setUp();
  server.blockCount = (size) => (size === 0 ? 5n : 4n);
  expect([await poll(), await poll()]).toEqual([
    [0, 32],
    [0, 32],
  ]);
  server.blockCount = () => 5n;
  expect([await poll(), await poll()]).toEqual([[0, 32], [0]]);
  server.blockCount = () => 3n;
  expect(await poll()).toEqual([0]);
});

test("queries again after a failed lookup, even if only padding was queried", async () => {
  const { server, poll } = setUp();
  server.failedLookups = 1;
  await poll(0);
  server.failedLookups = 0;
  expect([await poll(0), await poll(0)]).toEqual([[0, 32], [0]]);
});

test("queries again if outputs were added while a query was pending", async () => {
  const { poller, poll } = setUp();
  for await (const _ of poller.query([])) poller.invalidateFrom(2n);
  expect(await poll()).toEqual([0, 32]);
});

test.each([1, 1025])("every key image that pads a query for %i is fresh", async (count) => {
  const { poller, poll, sent } = setUp();
  using audit = new RandomnessAudit();
  for (let i = 0; i < 2; i++) {
    poller.invalidateFrom(0n);
    await poll(count);
    const padding = sent.at(-1)!.slice(count);
    expect(padding).not.toEqual([]);
    for (const keyImage of padding) audit.claim("the padding", 32, keyImage);
  }
});

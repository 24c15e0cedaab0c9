import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { prepareBlock } from "@mobilecoin-ts/ledger-store/internal";
import { MetricsRegistry } from "@mobilecoin-ts/service";
import { VirtualClock } from "@mobilecoin-ts/service/internal/virtual-clock";
import { describe, expect, onTestFinished, test } from "vitest";
import { networkOfPeers } from "../network/quorum-set-json.ts";
import type { PolledBlockSource } from "../sources/block-source.ts";
import { archiveSource, type ContentsSource } from "../sources/contents-source.ts";
import { fakeArchive, fakePeer, never } from "../testing/fake-sources.ts";
import { childOf, sampleChain } from "../testing/sample-chain.ts";
import { catchUp, followLedger } from "./follow-ledger.ts";
import type { SyncStall } from "./sync-stall.ts";

const chain = sampleChain(4);
const fork = [chain[0]!, childOf(chain[0]!, chain[2]!.contents)];
const NAMES = ["a:1", "b:1", "c:1"];

const honest = fakePeer("", chain);
const lagging = fakePeer("", chain.slice(0, 1));
const lying = fakePeer("", fork);
const refuse = () => Promise.reject(new Error("connection refused"));
const down = { name: "", fetchBlocks: refuse, lastBlockInfo: refuse };
const hung: PolledBlockSource = { name: "", fetchBlocks: never, lastBlockInfo: never };

/** Follows three peers with the default quorum. A test may replace the elements of `peers` and `archives` at any time. */
function follow(peers: PolledBlockSource[], archives: ContentsSource[] = [fakeArchive("honest", chain)]) {
  const directory = mkdtempSync(join(tmpdir(), "follow-ledger-"));
  const store = LedgerStore.open(directory, { create: true });
  store.appendBlock(chain[0]!);
  const stop = new AbortController();
  const [clock, metrics] = [VirtualClock.automatic(), new MetricsRegistry()];
  const stalls: (SyncStall | undefined)[] = [];
  const following = followLedger({
    ...{ store, clock, metrics, signal: stop.signal, network: networkOfPeers(NAMES) },
    peers: NAMES.map((name, i) => ({
      name,
      fetchBlocks: (...call) => peers[i]!.fetchBlocks(...call),
      lastBlockInfo: (signal) => peers[i]!.lastBlockInfo(signal),
    })),
    archives: archives.map(({ name }, i) => ({
      name,
      fetchBlock: (...call) => archives[i]!.fetchBlock(...call),
    })),
    onStall: (stall) => stalls.push(stall),
  });
  onTestFinished(async () => {
    stop.abort();
    await following;
    await store.close();
    rmSync(directory, { recursive: true });
  });
  return { store, clock, metrics, stalls, wait: (seconds: number) => clock.sleep(seconds * 1_000) };
}

test.each(Object.entries({ down, hung, lagging, lying }))(
  "follows promptly and stays healthy while one of three peers is %s",
  async (_, faulty) => {
    const { store, stalls, wait } = follow(
      [faulty, honest, honest],
      [fakeArchive("fork", fork), fakeArchive("honest", chain)],
    );
    await wait(3);
    expect(store.latestBlock()).toEqual(chain[3]!.block);
    await wait(60);
    expect(stalls).toEqual([]);
  },
);

test.each(Object.entries({ down, hung }))(
  "names the peers if two of three are %s, and recovers",
  async (_, faulty) => {
    const peers = [honest, faulty, faulty];
    const { store, metrics, stalls, wait } = follow(peers);
    await wait(20);
    const reason = "too few peers respond to form a quorum (1 of 3); no response from b:1, c:1";
    expect([store.blockCount(), stalls]).toEqual([1n, [{ cause: "noQuorum", reason }]]);
    expect((await metrics.text()).match(/^chain_.*/gm)).toEqual([
      'chain_served_blocks{role="ledger-sync"} 1',
      'chain_source_blocks{role="ledger-sync"} 1',
      'chain_waiting{role="ledger-sync",component="validators"} 1',
      'chain_not_ready{role="ledger-sync",reason="noQuorum"} 1',
    ]);
    expect((await metrics.text()).match(/^(ledger_sync_stalled.* 1|ledger_sync_peer_up.* 0)$/gm)).toEqual([
      'ledger_sync_stalled{cause="noQuorum"} 1',
      'ledger_sync_peer_up{peer="b:1"} 0',
      'ledger_sync_peer_up{peer="c:1"} 0',
    ]);
    peers[1] = honest;
    await wait(20);
    expect([store.blockCount(), stalls.slice(1)]).toEqual([4n, [undefined]]);
  },
);

test("does not report an outage of a few seconds", async () => {
  const peers = [honest, down, down];
  const { stalls, wait } = follow(peers);
  await wait(3);
  peers[1] = honest;
  await wait(20);
  expect(stalls).toEqual([]);
});

test.each(Object.entries({ honest, lagging }))(
  "accepts no block from a lying peer if one peer is down and the other is %s",
  async (_, other) => {
    const { store, stalls, wait } = follow([lying, other, down], [fakeArchive("fork", fork)]);
    await wait(20);
    expect(store.blockCount()).toBe(1n);
    expect(stalls).toEqual([
      {
        cause: "noAgreement",
        reason: expect.stringMatching(/a:1 is at block 1, b:1 .* c:1 does not respond/),
      },
    ]);
  },
);

test("names unreadable archives without their credentials, and recovers", async () => {
  const fetch = async () => new Response(null, { status: 500 });
  const archives = [archiveSource("https://ann:secret@archive.test/?token=secret", { fetch, attempts: 1 })];
  const { store, stalls, wait } = follow([honest, honest, honest], archives);
  await wait(40);
  expect(stalls).toEqual([
    { cause: "archivesUnreadable", reason: expect.stringContaining("https://archive.test/") },
  ]);
  expect(JSON.stringify(stalls)).not.toContain("secret");
  archives[0] = fakeArchive("honest", chain);
  await wait(40);
  expect([store.blockCount(), stalls.slice(1)]).toEqual([4n, [undefined]]);
});

test.each([1, 6])(
  "names a ledger of another chain, whose network has %i blocks, and recovers",
  async (count) => {
    const other = fakePeer("", sampleChain(count, { seed: 9 }));
    const peers = [other, other, other];
    const { store, stalls, wait } = follow(peers);
    await wait(3);
    expect(stalls).toEqual([{ cause: "ledgerMismatch", reason: expect.stringContaining("block 0 is") }]);
    const once = catchUp({
      store,
      network: networkOfPeers(NAMES),
      peers: NAMES.map((name) => ({ ...other, name })),
      archives: [],
      signal: new AbortController().signal,
    });
    await expect(once).rejects.toMatchObject({ code: "LedgerMismatch" });
    peers.fill(fakePeer("", sampleChain(6)));
    await wait(20);
    expect(stalls.at(-1)).toBeUndefined();
  },
);

const defer = (store: LedgerStore) =>
  store.appendPrepared(chain.slice(1).map(prepareBlock), () => {}, undefined, true);

test.each(Object.entries({ down, hung }))(
  "indexes an interrupted download after ten minutes if all peers are %s",
  async (_, faulty) => {
    const { store, wait } = follow([faulty, faulty, faulty]);
    await defer(store);
    await wait(590);
    expect(store.blockCount()).toBe(1n);
    await wait(20);
    await expect.poll(() => store.blockCount()).toBe(4n);
  },
);

test("indexes an interrupted download if the peers have no newer block", async () => {
  const { store, wait } = follow([lagging, lagging, lagging]);
  await defer(store);
  await wait(3);
  await expect.poll(() => store.blockCount()).toBe(4n);
});

test("a single catch-up indexes an interrupted download although no peer responds", async () => {
  const directory = mkdtempSync(join(tmpdir(), "catch-up-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  await using store = LedgerStore.open(directory, { create: true });
  store.appendBlock(chain[0]!);
  await defer(store);
  const peers = NAMES.map((name) => ({ ...down, name }));
  const { signal } = new AbortController();
  await expect(
    catchUp({
      store,
      peers,
      network: networkOfPeers(NAMES),
      archives: [fakeArchive("honest", chain)],
      signal,
    }),
  ).rejects.toMatchObject({ code: "NoSafeBlocks" });
  expect(store.blockCount()).toBe(4n);
});

test("records the height of a distant network before it has stored a block, until it has caught up", async () => {
  const long = sampleChain(120);
  const archives: ContentsSource[] = [fakeArchive("archive", [])];
  const { store, wait } = follow(
    NAMES.map(() => fakePeer("", long)),
    archives,
  );
  await wait(3);
  expect([store.blockCount(), store.syncTarget.read()]).toEqual([1n, 120n]);
  archives[0] = fakeArchive("archive", long);
  await wait(60);
  await expect.poll(() => [store.blockCount(), store.syncTarget.read()]).toEqual([120n, 0n]);
});

test("does not record the height of another chain", async () => {
  const other = [childOf(chain[1]!, chain[2]!.contents)];
  while (other.length < 120) other.push(childOf(other.at(-1)!, chain[2]!.contents));
  const peers: PolledBlockSource[] = [down, down, down];
  const { store, wait } = follow(peers);
  store.appendBlock(fork[1]!);
  peers.fill(fakePeer("", [chain[0]!, chain[1]!, ...other]));
  await wait(20);
  expect([store.blockCount(), store.syncTarget.read()]).toEqual([2n, 0n]);
});

describe("at the tip", () => {
  /** Returns a node that has the first `readCount()` blocks, and the times of its polls. */
  function createNode(readCount: () => number, readTime: () => number) {
    const polls: number[] = [];
    const node: PolledBlockSource = {
      name: "",
      fetchBlocks: (...call) => fakePeer("", chain.slice(0, readCount())).fetchBlocks(...call),
      async lastBlockInfo(signal) {
        polls.push(readTime());
        return { ...(await honest.lastBlockInfo(signal)), index: BigInt(readCount() - 1) };
      },
    };
    return Object.assign(node, { polls });
  }

  /** Follows nodes whose block counts are functions of the time. */
  function followCounts(counts: readonly ((now: number) => number)[], archives?: ContentsSource[]) {
    let now = () => 0;
    const nodes = counts.map((count) =>
      createNode(
        () => count(now()),
        () => now(),
      ),
    );
    const peers: PolledBlockSource[] = [...nodes];
    const following = follow(peers, archives);
    now = () => following.clock.now();
    return { ...following, nodes, peers };
  }

  const idle = () => 1;
  const growsAt = (time: number) => (now: number) => (now < time ? 1 : 2);

  test("polls each node once a second, at evenly spaced times", async () => {
    const { nodes, wait } = followCounts([idle, idle, idle]);
    await wait(2.1);
    expect(nodes.map(({ polls }) => polls.filter((at) => at > 0).map(Math.round))).toEqual([
      [333, 1_333],
      [667, 1_667],
      [1_000, 2_000],
    ]);
  });

  test.each<[string, (now: number) => number]>([
    ["stays ahead", () => 2],
    ["reports ever more blocks", (now) => 2 + Math.floor(now)],
    ["alternates between heights", (now) => 1 + (Math.floor(now / 1_000) % 2)],
  ])("polls no more often if one node %s", async (_, count) => {
    const { nodes, wait } = followCounts([count, idle, idle]);
    await wait(30.1);
    for (const { polls } of nodes) expect(polls.filter((at) => at > 10_100)).toHaveLength(20);
  });

  test("keeps its pace if a quorum was ahead and has stopped responding", async () => {
    const { nodes, peers, wait } = followCounts([idle, () => 2, () => 2], [fakeArchive("empty", [])]);
    await wait(1);
    peers.fill(down, 1);
    await wait(60.1);
    expect(nodes[0]!.polls.filter((at) => at > 51_100)).toHaveLength(10);
  });

  const ahead = { ...lagging, lastBlockInfo: honest.lastBlockInfo };
  test.each(Object.entries({ healthy: undefined, down, hung }))(
    "requests a block at the first poll after it, if the last node is %s",
    async (_, last) => {
      const requests: number[] = [];
      const archive = fakeArchive("archive", chain, async (data) => {
        requests.push(clock.now());
        return data;
      });
      const { clock, peers, wait } = followCounts(Array(3).fill(growsAt(5_100)), [archive]);
      if (last !== undefined) peers[2] = last;
      await wait(8);
      expect(requests.map(Math.round)).toEqual([5_333]);
    },
  );

  test("still polls the others early while one node stays ahead", async () => {
    const { nodes, peers, wait } = followCounts([idle, growsAt(5_500), growsAt(5_500)]);
    peers[0] = ahead;
    await wait(8);
    expect(nodes[2]!.polls.find((at) => at > 5_500)).toBeLessThan(5_700);
  });

  test("retries a late archive after 50 ms, and then less and less often", async () => {
    const requests: number[] = [];
    const archive = fakeArchive("archive", [], async () => void requests.push(clock.now()));
    const { clock, wait } = follow(
      NAMES.map(() => fakePeer("", chain.slice(0, 2))),
      [archive],
    );
    await wait(25);
    expect(requests.slice(0, 4)).toEqual([0, 50, 125, 237.5]);
    expect(requests).toHaveLength(14);
  });
});

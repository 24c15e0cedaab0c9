import { once } from "node:events";
import type { BlockData } from "@mobilecoin-ts/ledger";
import { afterEach, beforeAll, describe, expect, test, vi } from "vitest";
import type { ConsensusValue } from "../../messages/index.ts";
import { NodeError } from "../error.ts";
import { requirePossibleHalt } from "../start/require-possible-halt.ts";
import { mintConfigTx } from "../testing/test-mints.ts";
import { nomination, reliesOn, statement, testNode } from "../testing/test-nodes.ts";
import { sampleChain } from "../testing/test-store.ts";
import { TestWorker, type TestWorkerOptions } from "../testing/test-worker.ts";
import { txContext } from "../testing/tx-context.ts";
import { ReplayBuffer } from "./replay-buffer.ts";

const b = testNode("b");
const LAST = 5;
const chain: BlockData[] = [...sampleChain(1)];

const listValues = (slot: number): ConsensusValue[] => [
  { kind: "txHash", hash: txContext(slot).txHash },
  { kind: "mintConfigTx", tx: mintConfigTx(slot) },
];

function externalize(slot: number, issuer = b, parent = chain[slot - 1]!, values = listValues(slot)) {
  return statement(
    issuer,
    BigInt(slot),
    { kind: "externalize", c: { counter: 1, values }, hn: 1 },
    parent.block.id,
  );
}

let node: TestWorker;
/** The index of the archive's last block. An attempt waits for a later block until it is interrupted. */
let archived: number;
/** The slots whose transactions the peers no longer have. */
let forgotten: number[];

function begin(options: TestWorkerOptions = {}, quorumSet = reliesOn(b)): void {
  node = new TestWorker(chain.slice(0, 1), quorumSet, options);
  archived = 0;
  forgotten = [];
  node.fetchTxs.mockImplementation(async (_from, txHashes, _signal, onTxs) => {
    const slots = txHashes.map((hash) => new DataView(hash.buffer, hash.byteOffset).getUint32(0));
    if (slots.some((slot) => forgotten.includes(slot))) throw new NodeError("NotInCache", "", { txHashes });
    onTxs(slots.map(txContext));
  });
  node.catchUp.mockImplementation(async (limit, signal) => {
    const { store } = node.ledger;
    for (const block of chain.slice(Number(store.blockCount()), archived + 1).slice(0, limit))
      store.appendBlock(block);
    if (!signal?.aborted) await once(signal!, "abort");
    throw signal?.reason;
  });
  node.worker.start();
}

const reaches = (index: number) =>
  node.advanceUntil(() => expect(node.ledger.store.latestBlock()).toEqual(chain[index]!.block));
const listVotedSlots = () => [
  ...new Set(
    node.broadcast.mock.calls.flatMap(([{ message }, from]) =>
      from === testNode("a").responderId ? Number(message.slotIndex) : [],
    ),
  ),
];

async function waitSeconds(seconds: number): Promise<void> {
  const end = node.clock.now() + 1000 * seconds;
  await node.advanceUntil(() => expect(node.clock.now()).toBeGreaterThan(end));
}

beforeAll(async () => {
  begin();
  for (let slot = 1; slot <= LAST; slot++) {
    node.receive(externalize(slot));
    await node.advanceUntil(() => expect(node.onBlock).toHaveBeenCalledTimes(slot));
    chain.push(node.ledger.store.blockData(BigInt(slot)));
  }
  await node[Symbol.asyncDispose]();
});
afterEach(async () => {
  await node[Symbol.asyncDispose]();
  expect(node.onFatal).not.toHaveBeenCalled();
});

describe("a node that is behind", () => {
  test("replays the slots that the archive lacks, although its peers have since forgotten their transactions", async () => {
    begin();
    archived = 2;
    const live = nomination(b, 6n, [], chain[LAST]!.block.id);
    for (const message of [externalize(3), externalize(4), externalize(5), live]) node.receive(message);
    await expect.poll(() => node.fetchTxs).toHaveResolvedTimes(3);
    forgotten = [3, 4, 5];
    node.onBlock.mockImplementation(() => expect(node.worker.acceptsTransactions).toBe(false));
    await reaches(LAST);
    await node.advanceUntil(() => expect([node.worker.isServing, node.hasTaken(live)]).toEqual([true, true]));
    expect(listVotedSlots()).toEqual([3, 4, 5]);
    expect(node.votes.read().map(({ slotIndex }) => slotIndex)).toEqual([4n, 5n]);
    expect(node.onBlock.mock.calls.map(([{ index }]) => Number(index))).toEqual([1, 2, 3, 4, 5]);
  });

  test.each([
    ["a missing message", () => {}],
    ["lost transactions", () => forgotten.push(3) && node.receive(externalize(3))],
    ["another parent", () => node.receive(externalize(3, b, chain[0]))],
    ["an unknown key", () => node.receive(externalize(3, { ...testNode("B"), responderId: b.responderId }))],
  ])("returns to the archive at a slot with %s", async (_name, deliver) => {
    begin();
    archived = 1;
    node.onBlock.mockImplementation(({ index }) => {
      if (index === 2n) archived = 3;
    });
    deliver();
    for (const slot of [2, 4, 5]) node.receive(externalize(slot));
    await reaches(LAST);
    expect(listVotedSlots()).toEqual([2, 4, 5]);
  });

  test("fetches a slot's transactions from the next peer if the first one hangs", async () => {
    const c = testNode("c");
    begin({}, reliesOn(b, c));
    archived = 1;
    node.fetchTxs.mockReturnValueOnce(new Promise(() => {}));
    node.receive(externalize(2));
    node.receive(externalize(2, c), "c");
    await reaches(2);
    expect(node.fetchTxs.mock.calls.map(([from]) => from)).toEqual([b.responderId, c.responderId]);
  });

  test("replays no slot until its interrupted download has stopped appending blocks", async () => {
    begin();
    using replayStart = vi.spyOn(ReplayBuffer.prototype, "validate");
    const lastWrite = Promise.withResolvers<void>();
    node.catchUp.mockImplementationOnce(async (_limit, signal) => {
      // The worker also validates a slot when its transactions arrive, which is before the interruption.
      signal?.addEventListener("abort", () => replayStart.mockClear());
      await lastWrite.promise;
      node.ledger.store.appendBlock(chain[1]!);
      throw signal?.reason;
    });
    node.receive(externalize(2));
    await node.advanceUntil(() => expect(node.catchUp).toHaveBeenCalled());
    node.receive(externalize(1));
    await node.advanceUntil(() => expect(node.catchUp.mock.calls[0]?.[1]?.aborted).toBe(true));
    const earlyReplays = [...replayStart.mock.calls];

    lastWrite.resolve();
    expect(earlyReplays).toEqual([]);
    await reaches(2);
    expect(listVotedSlots()).toEqual([2]);
  });

  test("replays nothing that too few peers agree on", async () => {
    const c = testNode("c");
    begin({}, { ...reliesOn(b, c), threshold: 1 });
    archived = 1;
    node.receive(externalize(2));
    node.receive(externalize(2, c, chain[1], listValues(9)), "c");
    await reaches(1);
    await waitSeconds(3);
    expect([listVotedSlots(), node.fetchTxs.mock.calls]).toEqual([[], []]);
  });

  test("replays no slot in which it may have voted before its ledger was replaced", async () => {
    begin();
    for (const slot of [1, 2, 3, 4]) node.receive(externalize(slot));
    await reaches(4);
    const stored = node.votes.read();
    await node[Symbol.asyncDispose]();
    vi.spyOn(Object.getPrototypeOf(node.votes), "read").mockReturnValueOnce(stored);
    begin();
    for (const slot of [1, 2, 3, 4, 5]) node.receive(externalize(slot));
    await waitSeconds(15);
    expect([listVotedSlots(), node.ledger.store.blockCount()]).toEqual([[], 1n]);
  });

  test("keeps only the newest transactions that fit in its buffer", async () => {
    begin();
    const locallyEncryptedTx = new Uint8Array(100 * 2 ** 20);
    node.fetchTxs.mockImplementation(async (_from, [txHash], _signal, onTxs) =>
      onTxs([{ ...txContext(0), txHash: txHash!, locallyEncryptedTx }]),
    );
    for (const slot of [2, 3, 4, 5]) node.receive(externalize(slot));
    await waitSeconds(2);
    expect(node.fetchTxs.mock.calls.map(([, , signal]) => signal.aborted)).toEqual([
      true,
      true,
      false,
      false,
    ]);
    expect(await node.metrics.text()).toMatch(new RegExp(`replay_buffer_bytes.* ${200 * 2 ** 20}$`, "m"));
  });
});

describe("a node that has lost its votes", () => {
  test("sends and stores nothing in the open slot until its wait ends", async () => {
    const lostVotes: { reason: string | undefined } = { reason: "lost" };
    begin({ lostVotes });
    node.worker.submit([{ kind: "mintConfigTx", tx: mintConfigTx(9) }]);
    node.receive(statement(b, 1n, { kind: "nominate", x: [], y: listValues(1) }, chain[0]!.block.id));
    await waitSeconds(15);
    expect([listVotedSlots(), node.votes.read()]).toEqual([[], []]);
    expect(node.worker).toMatchObject({
      waitReason: "lost",
      acceptsTransactions: false,
      highestIssuedMessage: undefined,
    });

    lostVotes.reason = undefined;
    await node.advanceUntil(() => expect(listVotedSlots()).toEqual([1]));
  });

  test("downloads blocks, but replays no slot until its wait ends", async () => {
    const lostVotes: { reason: string | undefined } = { reason: "lost" };
    begin({ lostVotes });
    archived = 1;
    for (const slot of [1, 2, 3]) node.receive(externalize(slot));
    await waitSeconds(15);
    expect([listVotedSlots(), node.ledger.store.blockCount()]).toEqual([[], 2n]);

    lostVotes.reason = undefined;
    await reaches(3);
    expect(listVotedSlots()).toEqual([2, 3]);
  });
});

describe("a node with a halt block", () => {
  test.each([
    ["votes", [1, 2, 3, 4], 0, [1, 2]],
    ["replays", [2, 3, 4], 1, [2]],
    ["downloads", [5], 4, []],
  ])("%s up to that block, and then rejects transactions", async (_name, heard, lastArchived, voted) => {
    begin({ haltAtBlock: 2n });
    archived = lastArchived;
    for (const slot of heard) node.receive(externalize(slot));
    await reaches(2);
    node.worker.submit([{ kind: "mintConfigTx", tx: mintConfigTx(9) }]);
    await waitSeconds(35);
    expect([listVotedSlots(), node.ledger.store.blockCount()]).toEqual([voted, 3n]);
    expect(node.worker).toMatchObject({
      isHalted: true,
      isBehind: false,
      acceptsTransactions: false,
      pendingValues: 0,
    });
    expect(node.worker.highestIssuedMessage?.message.topic.kind).toBe(
      voted.length > 0 ? "externalize" : undefined,
    );
  });

  test("can do so at its current block, unless it has voted on the next", async () => {
    begin();
    node.receive(externalize(1));
    await reaches(1);
    const haltAt = (haltAtBlock: bigint) => () =>
      requirePossibleHalt({ store: node.ledger.store, haltAtBlock }, node.votes);
    expect(haltAt(0n)).toThrow("the ledger already has block 1");
    expect(haltAt(1n)).not.toThrow();
    node.receive(statement(b, 2n, { kind: "nominate", x: [], y: listValues(2) }, chain[1]!.block.id));
    await node.advanceUntil(() => expect(haltAt(1n)).toThrow("has already voted on block 2"));
  });
});

import { silentLogger } from "@mobilecoin-ts/service";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { mintConfigTx } from "../testing/test-mints.ts";
import { nomination, reliesOn, type TestNode, testNode } from "../testing/test-nodes.ts";
import { sampleChain } from "../testing/test-store.ts";
import { TestWorker } from "../testing/test-worker.ts";
import { ForkCheck } from "./fork-check.ts";

const [b, c, d] = [testNode("b"), testNode("c"), testNode("d")];
const chain = sampleChain(4);
const OTHER_ID = new Uint8Array(32).fill(0xab);

let node: TestWorker;
beforeEach(() => {
  node = new TestWorker(chain, { ...reliesOn(b, c, d), threshold: 2 });
});
afterEach(() => node[Symbol.asyncDispose]());

/** Returns a peer's message that names a block by its index and id. */
const naming = (peer: TestNode, index: number, id = chain[index]!.block.id) =>
  nomination(peer, BigInt(index + 1), [], id);
const createCheck = (quorumSet: ReturnType<typeof reliesOn>, log = silentLogger) =>
  new ForkCheck({ store: node.ledger.store, quorumSet, log, metrics: { forked: () => undefined } });

test("a node stops voting and serving while a blocking set has other blocks, at any height", async () => {
  node.worker.start();
  node.receive(naming(b, 1, OTHER_ID));
  node.receive(naming(testNode("x"), 3, OTHER_ID));
  expect(node.worker.isServing).toBe(true);
  node.receive(naming(c, 3, OTHER_ID));
  expect(node.worker).toMatchObject({ isServing: false, acceptsTransactions: false });
  expect(await node.metrics.text()).toMatch(/^consensus_forked\S* 1$/m);

  const vote = nomination(d, 4n, [{ kind: "mintConfigTx", tx: mintConfigTx(1) }], chain[3]!.block.id);
  node.receive(vote);
  await node.idle();
  expect(node.broadcast).not.toHaveBeenCalled();

  node.receive(naming(c, 3));
  node.receive(vote);
  await expect.poll(() => node.hasTaken(vote)).toBe(true);
  expect(node.worker.isServing).toBe(true);
});

test("logs both ids", () => {
  const error = vi.spyOn(silentLogger, "error");
  const check = createCheck(reliesOn(b, c));
  for (const peer of [b, c]) check.hear(naming(peer, 2, OTHER_ID));
  const ids = { blockId: Buffer.from(chain[2]!.block.id).toString("hex"), peerBlockId: "ab".repeat(32) };
  expect(error.mock.calls).toEqual([
    [{ conflicts: [expect.objectContaining(ids), expect.anything()] }, expect.any(String)],
  ]);
  error.mockRestore();
});

test.each([
  ["one peer that is a blocking set", reliesOn(b, c), [b]],
  ["two peers that are not a blocking set", { ...reliesOn(b, c, d), threshold: 1 }, [b, c]],
])("%s cannot stop a node", (_, quorumSet, peers) => {
  const check = createCheck(quorumSet);
  for (const peer of peers) check.hear(naming(peer, 3, OTHER_ID));
  expect([check.isForked, check.conflicts.length]).toEqual([false, peers.length]);
});

test("a replayed message neither raises nor clears a conflict", () => {
  const check = createCheck(reliesOn(b, c));
  for (const message of [naming(b, 3), naming(b, 2, OTHER_ID), naming(c, 3, OTHER_ID), naming(c, 1)])
    check.hear(message);
  expect(check.conflicts.map(({ peer }) => peer)).toEqual([c.responderId]);
});

test("a poll compares the latest block that both ledgers have", async () => {
  const check = createCheck(reliesOn(b, c));
  await check.poll(b.responderId, 9n, async (index) => ({ ...chain[Number(index)]!.block, id: OTHER_ID }));
  expect(check.conflicts).toMatchObject([{ peer: b.responderId, blockIndex: 3n }]);
  await check.poll(b.responderId, 1n, async (index) => chain[Number(index)]?.block);
  expect(check.conflicts).toEqual([]);
});

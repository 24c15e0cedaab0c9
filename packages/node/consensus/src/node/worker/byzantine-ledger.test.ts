import { EnclaveError } from "@mobilecoin-ts/enclave";
import { assertInvariant } from "@mobilecoin-ts/runtime/internal";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import type { ConsensusMessage, ConsensusValue } from "../../messages/index.ts";
import { mintConfigTx } from "../testing/test-mints.ts";
import { nomination, reliesOn, statement, type TestNode, testNode } from "../testing/test-nodes.ts";
import { sampleChain } from "../testing/test-store.ts";
import { TestWorker } from "../testing/test-worker.ts";

const MIB = 2 ** 20;
const b = testNode("b");
const chain = sampleChain(8);
const idOf = (index: number) => chain[index]!.block.id;

/** Returns node `b`'s vote in a slot of the chain. */
const vote = (slot: number, ...values: readonly ConsensusValue[]) =>
  nomination(b, BigInt(slot), values, idOf(slot - 1));

let node: TestWorker;
/** Starts node `a` with the specified number of blocks. */
function begin(blockCount: number): void {
  node = new TestWorker(chain.slice(0, blockCount));
  node.worker.start();
}
afterEach(() => node[Symbol.asyncDispose]());

const taken = (message: ConsensusMessage) => expect.poll(() => node.hasTaken(message)).toBe(true);

describe("messages", () => {
  beforeEach(() => begin(4));

  test("are processed only for the current and previous slots of this chain", async () => {
    const late = vote(3);
    const tooLate = vote(2);
    const elsewhere = nomination(b, 4n, [], idOf(2));
    for (const message of [tooLate, elsewhere, late]) node.receive(message);
    await taken(late);
    expect([tooLate, elsewhere].map((message) => node.hasTaken(message))).toEqual([false, false]);
  });

  test("for the next slot are held until it starts", async () => {
    const early = vote(5);
    const present = vote(4);
    node.receive(early);
    node.receive(present);
    await taken(present);
    expect(node.hasTaken(early)).toBe(false);
    node.ledger.store.appendBlock(chain[4]!);
    await node.advanceUntil(() => expect(node.hasTaken(early)).toBe(true));
  });

  test("are accepted up to a per-issuer size limit, and again once the worker has processed them", async () => {
    const takeFrom = (issuer: TestNode) => () =>
      node.worker.receive(nomination(issuer, 5n), b.responderId, 4 * MIB);
    await node.idle();
    const eight = [...new Array(8).fill(true), false];
    // Nodes outside the quorum set share a single quota.
    expect(Array.from({ length: 9 }, takeFrom(testNode("x")))).toEqual(eight);
    expect(takeFrom(testNode("y"))()).toBe(false);
    expect(Array.from({ length: 9 }, takeFrom(b))).toEqual(eight);
    await expect.poll(() => takeFrom(b)()).toBe(true);
  });
});

describe("an externalized value", () => {
  const value: ConsensusValue = { kind: "mintConfigTx", tx: mintConfigTx(1) };
  const decided = statement(
    b,
    1n,
    { kind: "externalize", c: { counter: 1, values: [value] }, hn: 1 },
    idOf(0),
  );
  beforeEach(() => begin(1));

  test("is in the next block, which is timestamped, and is no longer pending", async () => {
    node.worker.submit([value]);
    await expect.poll(() => node.worker.pendingValues).toBe(1);
    node.receive(decided);
    await expect.poll(() => node.onBlock).toHaveBeenCalled();
    const { store } = node.ledger;
    expect(store.blockContents(1n).validatedMintConfigTxs.map(({ mintConfigTx: tx }) => tx)).toEqual([
      value.tx,
    ]);
    expect(store.blockSignature(1n)?.signedAt).toBe(BigInt(Math.floor(node.clock.now() / 1000)));
    await expect.poll(() => node.worker.pendingValues).toBe(0);
    expect(node.worker.highestIssuedMessage?.message.topic.kind).toBe("externalize");
  });

  test("is formed into a block during balloting, and appended only afterwards", async () => {
    const ballot = { counter: 1, values: [value] };
    node.receive(statement(b, 1n, { kind: "nominate", x: [], y: [value] }, idOf(0)));
    node.receive(
      statement(b, 1n, { kind: "prepare", b: ballot, p: ballot, pp: undefined, cn: 0, hn: 0 }, idOf(0)),
    );
    await expect.poll(() => node.formBlock).toHaveResolved();
    expect(node.ledger.store.blockCount()).toBe(1n);
    node.receive(decided);
    await expect.poll(() => node.onBlock).toHaveBeenCalled();
    expect(node.formBlock).toHaveBeenCalledTimes(1);
  });

  test("stops the node if its block cannot be formed", async () => {
    const failure = new Error("the enclave fails");
    node.formBlock.mockRejectedValue(failure);
    node.receive(decided);
    await expect.poll(() => node.onFatal.mock.calls).toEqual([[failure]]);
    expect(node.ledger.store.blockCount()).toBe(1n);
  });

  test("is fetched from peers if it is too large for the enclave, and the node then continues", async () => {
    node.formBlock.mockRejectedValue(new EnclaveError("TooLarge", "the input of formBlock is too large"));
    node.catchUp
      .mockRejectedValueOnce(new Error("no peer has the block yet"))
      .mockImplementation(async () => {
        expect(node.worker.status).toMatchObject({ behind: true, serving: false });
        node.ledger.store.appendBlock(chain[1]!);
        return { appended: 1, targetBlockIndex: 1n };
      });
    const next = vote(2);
    node.receive(decided);
    node.receive(next);
    await node.advanceUntil(() => expect(node.hasTaken(next)).toBe(true));
    expect(node.onBlock.mock.calls).toEqual([[chain[1]!.block]]);
    expect(node.worker.isServing).toBe(true);
    expect(node.onFatal).not.toHaveBeenCalled();
  });
});

describe("a node with an empty quorum set", () => {
  const value: ConsensusValue = { kind: "mintConfigTx", tx: mintConfigTx(1) };
  beforeEach(() => {
    node = new TestWorker(chain.slice(0, 1), reliesOn());
    node.worker.start();
  });

  test("forms a block immediately if no other transactions are being validated", async () => {
    node.worker.submit([value]);
    await expect.poll(() => node.onBlock).toHaveBeenCalled();
  });

  test("waits briefly for transactions that are being validated", async () => {
    vi.spyOn(node.txManager, "checking", "get").mockReturnValue(1);
    node.worker.submit([value]);
    await expect.poll(() => node.worker.pendingValues).toBe(1);
    expect(node.onBlock).not.toHaveBeenCalled();
    await node.advanceUntil(() => expect(node.onBlock).toHaveBeenCalled());
  });
});

test("a node stops if an assertion fails while it catches up", async () => {
  begin(4);
  node.catchUp.mockImplementation(async () => {
    assertInvariant(false, "no bug is planted");
  });
  node.receive(vote(7));
  await node.advanceUntil(() => expect(node.onFatal).toHaveBeenCalled());
  expect(String(node.onFatal.mock.calls[0])).toContain("no bug is planted");
  expect(node.catchUp).toHaveBeenCalledOnce();
  node.onFatal.mockClear();
});

test("a node that falls behind waits ten seconds, catches up, and rejoins consensus", async () => {
  begin(4);
  const value: ConsensusValue = { kind: "mintConfigTx", tx: mintConfigTx(1) };
  const externalize = { kind: "externalize" as const, c: { counter: 1, values: [value] }, hn: 1 };
  const start = node.clock.now();
  const attempts: number[] = [];
  node.catchUp.mockImplementation(async () => {
    expect(node.worker.isBehind).toBe(true);
    attempts.push(node.clock.now() - start);
    if (attempts.length < 3) throw new Error("no archive is responding");
    for (const block of chain.slice(4, 7)) node.ledger.store.appendBlock(block);
    return { appended: 3, targetBlockIndex: 6n };
  });
  const next = vote(7);
  node.worker.submit([value]);
  node.receive(statement(b, 6n, externalize, idOf(5)));
  node.receive(next);
  const referencedSlot = () => node.worker.highestIssuedMessage?.message.slotIndex;
  await node.advanceUntil(() => expect(referencedSlot()).toBe(7n));

  const [first, second, third] = attempts as [number, number, number];
  expect(first).toBeGreaterThan(10_000);
  expect(first).toBeLessThanOrEqual(11_001);
  expect([second - first, third - second]).toEqual([1_000, 2_000]);
  expect(node.worker.isBehind).toBe(false);
  expect(node.onBlock.mock.calls.map(([{ index }]) => index)).toEqual([4n, 5n, 6n]);
  expect(referencedSlot()).toBe(7n);
  expect(node.hasTaken(next)).toBe(true);
});

test("a node that cannot confirm its quorum set's decision fetches the block, even if no later slot starts", async () => {
  begin(4);
  const value: ConsensusValue = { kind: "mintConfigTx", tx: mintConfigTx(1) };
  const externalize = { kind: "externalize" as const, c: { counter: 1, values: [value] }, hn: 1 };
  node.catchUp.mockImplementation(async () => {
    for (const block of chain.slice(4, 5)) node.ledger.store.appendBlock(block);
    return { appended: 1, targetBlockIndex: 4n };
  });
  const start = node.clock.now();
  // Node `b` relies on node `c`, whose statements never arrive.
  node.receive(statement(b, 4n, externalize, idOf(3), reliesOn(testNode("c"))));
  await node.advanceUntil(() => expect(node.ledger.store.blockCount()).toBe(5n));

  expect(node.catchUp).toHaveBeenCalledOnce();
  expect(node.clock.now() - start).toBeGreaterThan(10_000);
});

test("a node that hears the network only under an unknown key does not serve", async () => {
  begin(4);
  const stranger = { ...testNode("B"), responderId: b.responderId };
  const { message } = nomination(stranger, 8n);
  node.signerCheck.hear(b.responderId, message);
  await node.advanceUntil(() => expect(node.worker.isServing).toBe(false));
  expect(node.worker.status).toMatchObject({ behind: false, serving: false });
  expect(node.catchUp).not.toHaveBeenCalled();
});

describe("a node that appends no block for 30 seconds", () => {
  async function expectStallUntilNextBlock(): Promise<void> {
    const start = node.clock.now();
    await node.advanceUntil(() => expect(node.worker.isServing).toBe(false));
    expect(node.clock.now() - start).toBeGreaterThanOrEqual(30_000);
    expect(node.worker).toMatchObject({ isBehind: false, acceptsTransactions: true });
    node.ledger.store.appendBlock(chain[4]!);
    await node.advanceUntil(() => expect(node.worker.isServing).toBe(true));
  }

  test("does not serve if values are pending", async () => {
    begin(4);
    node.worker.submit([{ kind: "mintConfigTx", tx: mintConfigTx(1) }]);
    await expectStallUntilNextBlock();
  });

  test("does not serve if its quorum is ahead, but too small to catch up from", async () => {
    node = new TestWorker(chain.slice(0, 4), { ...reliesOn(b, testNode("c")), threshold: 1 });
    node.worker.start();
    node.receive(vote(5));
    await expectStallUntilNextBlock();
  });
});

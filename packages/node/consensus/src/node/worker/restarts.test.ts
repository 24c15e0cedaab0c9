import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { BlockData } from "@mobilecoin-ts/ledger";
import type { Topic } from "@mobilecoin-ts/scp";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import type { ConsensusValue } from "../../messages/index.ts";
import { endOfTurn } from "../end-of-turn.ts";
import { NodeError } from "../error.ts";
import { mintConfigTx } from "../testing/test-mints.ts";
import { reliesOn, statement, testNode } from "../testing/test-nodes.ts";
import { sampleChain } from "../testing/test-store.ts";
import { TestWorker, type TestWorkerOptions } from "../testing/test-worker.ts";
import { txContext } from "../testing/tx-context.ts";
import { NodeVotes } from "../votes/node-votes.ts";

const b = testNode("b");
const chain = sampleChain(4);

/** Returns values whose transaction is lost in a restart. The mint configuration gives their block some content. */
const valuesOf = (number: number): ConsensusValue[] => [
  { kind: "txHash", hash: txContext(number).txHash },
  { kind: "mintConfigTx", tx: mintConfigTx(number) },
];
const ballot = { counter: 1, values: valuesOf(1) };
const PREPARE = { kind: "prepare", b: ballot, p: ballot, pp: undefined, cn: 1, hn: 1 } as const;
const COMMIT = { kind: "commit", b: ballot, pn: 1, cn: 1, hn: 1 } as const;

let directory: string;
let node: TestWorker;

/** Starts node `a`, whose only peer has lost all transactions. */
function begin(blocks: readonly BlockData[], options: TestWorkerOptions = {}, quorumSet = reliesOn(b)): void {
  node = new TestWorker(blocks, quorumSet, { votes: join(directory, "votes"), ...options });
  node.fetchTxs.mockImplementation(async (_from, txHashes) => {
    throw new NodeError("NotInCache", "", { txHashes });
  });
  node.worker.start();
}

async function restart(...options: Parameters<typeof begin>): Promise<void> {
  await node[Symbol.asyncDispose]();
  begin(...options);
}

const say = (topic: Topic<ConsensusValue>): void => {
  const { store } = node.ledger;
  node.receive(statement(b, store.blockCount(), topic, store.latestBlock().id));
};
const listSent = () =>
  node.broadcast.mock.calls.filter(([, from]) => from !== b.responderId).map(([{ message }]) => message);
const listBlocks = (): BlockData[] => {
  const { store } = node.ledger;
  return Array.from({ length: Number(store.blockCount()) }, (_, index) => store.blockData(BigInt(index)));
};

/** Makes the node accept the ballot as committed. */
async function acceptCommit(): Promise<void> {
  await node.txManager.insert(txContext(1));
  say({ kind: "nominate", x: [], y: ballot.values });
  await expect.poll(() => listSent().at(-1)?.topic.kind).toBe("nominatePrepare");
  say(PREPARE);
  await expect.poll(() => listSent().at(-1)?.topic.kind).toBe("commit");
}

async function externalize(): Promise<void> {
  await acceptCommit();
  say(COMMIT);
  await expect.poll(() => node.onBlock).toHaveBeenCalled();
}

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "consensus-votes-"));
  begin(chain.slice(0, 3));
});
afterEach(async () => {
  await node[Symbol.asyncDispose]();
  rmSync(directory, { recursive: true });
});

describe("a restarted node", () => {
  test("repeats its vote, and appends the stored block without its transactions", async () => {
    await acceptCommit();
    const formed = node.formBlock.mock.settledResults[0]?.value;
    await restart(chain.slice(0, 3));
    await expect.poll(() => listSent().map(({ topic }) => topic)).toEqual([COMMIT]);
    say(COMMIT);
    await node.advanceUntil(() => expect(node.onBlock.mock.calls).toEqual([[formed.block]]));
    expect(node.formBlock).not.toHaveBeenCalled();
  });

  test("keeps its vote if its peer decides other values, and reports that it is waiting", async () => {
    await acceptCommit();
    await restart(chain.slice(0, 3));
    await node.txManager.insert(txContext(2));
    say({ ...PREPARE, b: { counter: 2, values: valuesOf(2) }, p: { counter: 2, values: valuesOf(2) } });
    await node.advanceUntil(() => expect(node.worker.isStalled).toBe(true));
    expect(await node.metrics.text()).toMatch(/consensus_stalled\{cause="storedVotes".* 1$/m);
    expect(listSent().at(-1)?.topic).toMatchObject({ kind: "commit", b: { values: ballot.values } });
    expect(node.onBlock).not.toHaveBeenCalled();
  });

  test("repeats its last Externalize, unless the rules have changed", async () => {
    await externalize();
    const blocks = listBlocks();
    await restart(blocks, { blockRules: "other" });
    await node.idle();
    expect([node.worker.highestIssuedMessage, node.worker.acceptsTransactions]).toEqual([undefined, true]);
    await restart(blocks);
    await expect.poll(() => listSent()).toMatchObject([{ slotIndex: 3n, topic: { kind: "externalize" } }]);
  });

  test("waits for its peers if it voted under other rules", async () => {
    await acceptCommit();
    await restart(chain.slice(0, 3), { blockRules: "other" });
    await node.idle();
    expect(node.worker).toMatchObject({
      acceptsTransactions: false,
      waitReason: expect.stringContaining("settings"),
    });
    node.catchUp.mockImplementation(async () => {
      node.ledger.store.appendBlock(chain[3]!);
      return { appended: 1, targetBlockIndex: 3n };
    });
    say(COMMIT);
    await node.advanceUntil(() => expect(node.worker.acceptsTransactions).toBe(true));
    expect([listSent(), node.worker.waitReason]).toEqual([[], undefined]);
  });

  test("does not vote in earlier slots on a replaced ledger, and then appends the block that it had decided", async () => {
    await externalize();
    const decided = node.ledger.store.latestBlock();
    await restart(chain.slice(0, 1));
    say({ kind: "nominate", x: [], y: [{ kind: "mintConfigTx", tx: mintConfigTx(2) }] });
    await node.idle();
    expect(node.worker).toMatchObject({
      acceptsTransactions: false,
      waitReason: expect.stringContaining("ledger"),
    });
    node.catchUp.mockImplementation(async () => {
      for (const block of chain.slice(1, 3)) node.ledger.store.appendBlock(block);
      return { appended: 2, targetBlockIndex: 2n };
    });
    await node.advanceUntil(() => expect(node.ledger.store.latestBlock()).toEqual(decided));
    expect(listSent().map(({ slotIndex }) => slotIndex)).toEqual([3n]);
  });

  test("fetches a block that its peer has decided, if no peer has its transactions", async () => {
    say(COMMIT);
    node.catchUp.mockRejectedValue(new Error("no peer has the block yet"));
    await node.advanceUntil(() => expect(node.catchUp).toHaveBeenCalled());
    expect(listSent().at(-1)?.topic.kind).toBe("externalize");
    expect(node.onFatal).not.toHaveBeenCalled();
  });

  test("does not accept a ballot as prepared until it has the transactions", async () => {
    const vote = statement(b, 3n, { ...PREPARE, cn: 0, hn: 0 }, chain[2]!.block.id);
    node.receive(vote);
    await node.advanceUntil(() => expect(node.hasTaken(vote)).toBe(true));
    await node.idle();
    expect(listSent()).toEqual([]);
    node.fetchTxs.mockImplementation(async (_from, _hashes, _signal, onTxs) => onTxs([txContext(1)]));
    await node.advanceUntil(() => {
      node.receiveAgain(vote, "b");
      expect(listSent().at(-1)?.topic).toMatchObject({ p: ballot });
    });
  });
});

test("each statement is sent only after its ballots and their blocks can be read from the database", async () => {
  const found: unknown[] = [];
  node.broadcast.mockImplementation(({ message: { topic } }, from) => {
    const [stored] = node.votes.read();
    if (from !== b.responderId) found.push([topic.kind, stored?.ballots.phase, stored?.blocks.length]);
  });
  await externalize();
  expect(found).toEqual([
    ["nominatePrepare", "nominatePrepare", 0],
    ["commit", "commit", 1],
    ["externalize", "externalize", 1],
  ]);
});

test("a node stops without sending a statement that its stored votes do not cover", async () => {
  using _store = vi.spyOn(NodeVotes.prototype, "store").mockImplementation(() => {});
  await node.txManager.insert(txContext(1));
  say(PREPARE);
  await expect.poll(() => String(node.onFatal.mock.calls[0])).toMatch(/do not cover/);
  expect([listSent(), node.worker.highestIssuedMessage]).toEqual([[], undefined]);
});

test("a node stops without sending its vote if it cannot store it", async () => {
  const failure = new NodeError("Votes", "the disk is full");
  vi.spyOn(node.votes, "write").mockImplementation(() => {
    throw failure;
  });
  await node.txManager.insert(txContext(1));
  say(PREPARE);
  await expect.poll(() => node.onFatal.mock.calls).toEqual([[failure]]);
  expect([listSent(), node.worker.highestIssuedMessage]).toEqual([[], undefined]);
});

test("a node with an empty quorum set stores nothing", async () => {
  const votes = join(directory, "alone");
  await restart(chain.slice(0, 1), { votes }, reliesOn());
  const write = vi.spyOn(node.votes, "write");
  node.worker.submit([{ kind: "mintConfigTx", tx: mintConfigTx(1) }]);
  await expect.poll(() => node.onBlock).toHaveBeenCalled();
  expect([write.mock.calls, existsSync(votes)]).toEqual([[], false]);
});

describe("a node that is shutting down", () => {
  test("rejects transactions, finishes its slot, and does not vote in the next one", async () => {
    await acceptCommit();
    const drained = vi.fn();
    void node.worker.drain().then(drained);
    await node.idle();
    expect([node.worker.acceptsTransactions, drained.mock.calls]).toEqual([false, []]);
    say(COMMIT);
    await expect.poll(() => drained).toHaveBeenCalled();
    expect(node.ledger.store.blockCount()).toBe(4n);
    say({ kind: "nominate", x: [], y: [{ kind: "mintConfigTx", tx: mintConfigTx(2) }] });
    await node.idle();
    expect(listSent().at(-1)?.slotIndex).toBe(3n);
  });

  test("also finishes the values that a peer accepted just before, but not later ones", async () => {
    const mint = (number: number): ConsensusValue => ({ kind: "mintConfigTx", tx: mintConfigTx(number) });
    node.worker.submit([]);
    const drained = vi.fn();
    void node.worker.drain().then(drained);
    await node.idle();
    node.worker.submit([mint(1)]);
    node.clock.advance(5_000);
    node.worker.submit([mint(2)]);
    await expect.poll(() => node.worker.pendingValues).toBe(1);
    expect(drained).not.toHaveBeenCalled();
    say({ kind: "externalize", c: { counter: 1, values: [mint(1)] }, hn: 1 });
    await expect.poll(() => drained).toHaveBeenCalled();
  });

  test("keeps running while a peer nominates values that it has not voted for", async () => {
    await restart(chain.slice(0, 3), {}, { ...reliesOn(b, testNode("c")), threshold: 1 });
    const values: ConsensusValue[] = [{ kind: "mintConfigTx", tx: mintConfigTx(1) }];
    const vote = statement(testNode("x"), 3n, { kind: "nominate", x: values, y: [] }, chain[2]!.block.id);
    node.receive(vote);
    await expect.poll(() => node.hasTaken(vote)).toBe(true);
    const drained = vi.fn();
    void node.worker.drain().then(drained);
    for (let turn = 0; turn < 10; turn++) await endOfTurn();
    expect([listSent(), drained.mock.calls]).toEqual([[], []]);
  });

  test("finishes immediately if it is idle", async () => {
    await node.worker.drain();
    expect(node.worker.acceptsTransactions).toBe(false);
  });
});

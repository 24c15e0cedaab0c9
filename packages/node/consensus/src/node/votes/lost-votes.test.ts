import { rmSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { silentLogger } from "@mobilecoin-ts/service";
import { VirtualClock } from "@mobilecoin-ts/service/internal/virtual-clock";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { endOfTurn } from "../end-of-turn.ts";
import type { PeerObservation, PeerResponse, PeerSurvey } from "../survey/peer-survey.ts";
import { reliesOn, testNode } from "../testing/test-nodes.ts";
import { sampleChain, TestStore } from "../testing/test-store.ts";
import { LostVotes } from "./lost-votes.ts";
import { findOpenSlot } from "./open-slot.ts";
import { VoteDatabase } from "./vote-database.ts";
import { DATABASE_FILE, VoteFiles } from "./vote-files.ts";

const chain = sampleChain(2);
const originId = chain[0]!.block.id;
const trust = (threshold: number, names: string) => ({ ...reliesOn(...[...names].map(testNode)), threshold });

let ledger: TestStore;
let files: VoteFiles;
let peers: PeerObservation[];

beforeEach(() => {
  ledger = new TestStore(chain.slice(0, 1));
  files = new VoteFiles(join(ledger.store.folder, "key"), originId);
  peers = [];
});
afterEach(() => ledger[Symbol.asyncDispose]());

function respond(name: string, blockCount: bigint, changes: Partial<PeerResponse> = {}): PeerObservation {
  const block = { index: 0n, id: bytesToHex(originId) };
  const quorumSet = trust(1, "abcd".replace(name, ""));
  return {
    node: testNode(name),
    response: { blockCount, block, signedSlot: 0n, quorumSet, state: "voting", cutOff: [], ...changes },
  };
}

const openDatabase = () => new VoteDatabase({ directory: files.directory, originId, create: true });
const loseVotes = () => rmSync(join(files.directory, DATABASE_FILE));

function start(votes: VoteDatabase, clock: VirtualClock, poll: PeerSurvey["poll"], isDeclared = true) {
  return LostVotes.start({
    votes,
    files,
    isDeclared,
    store: ledger.store,
    quorumSet: trust(1, "bcd"),
    survey: { poll, [Symbol.dispose]() {} },
    clock,
    log: silentLogger,
    onFatal: (error) => expect.fail(String(error)),
  });
}

/** Starts node `a`, stops it after its first poll, and returns the reason for its wait. */
async function run(isDeclared = false): Promise<string | undefined> {
  using votes = openDatabase();
  await using lostVotes = await start(votes, new VirtualClock(), async () => peers, isDeclared);
  await endOfTurn();
  return lostVotes.reason;
}

function readVersion(): unknown {
  using database = new DatabaseSync(join(files.directory, DATABASE_FILE));
  return database.prepare("PRAGMA user_version").get()?.user_version;
}

test("does not wait on a new chain, even with a mark for another one", async () => {
  new VoteFiles(join(ledger.store.folder, "key"), new Uint8Array(32)).mark();
  expect(await run()).toBeUndefined();
  expect(files.isMarked).toBe(false);
});

test("ignores the flag if votes exist, and marks them", async () => {
  {
    using votes = openDatabase();
    const b = { counter: 1, values: [] };
    const ballots = {
      phase: "prepare",
      b,
      p: undefined,
      pp: undefined,
      h: undefined,
      c: undefined,
      told: [],
    } as const;
    votes.write({ slotIndex: 1n, basis: "", ballots, blocks: [] }, 0n);
  }
  expect(await run(true)).toBeUndefined();
  loseVotes();
  expect(await run()).toContain("lost its votes");
});

test("waits across restarts for the lowest open slot, and locks out older releases meanwhile", async () => {
  expect(await run(true)).toContain("do not form a quorum without it");
  peers = [respond("b", 1n), respond("c", 2n ** 64n)];
  expect(await run()).toContain(`block ${2n ** 64n} `);
  peers.push(respond("d", 1n));
  expect(await run()).toContain("block 1 ");
  peers = [respond("b", 9n), respond("c", 9n)];
  expect(await run()).toContain("block 1 ");
  expect(readVersion()).toBe(2);

  ledger.store.appendBlock(chain[1]!);
  expect(await run(true)).toBeUndefined();
  expect(readVersion()).toBe(1);
});

test("mentions the waiver only after a poll has found no quorum", async () => {
  using votes = openDatabase();
  using warn = vi.spyOn(silentLogger, "warn");
  const clock = new VirtualClock();
  const poll = Promise.withResolvers<PeerObservation[]>();
  await using lostVotes = await start(votes, clock, () => poll.promise);
  await endOfTurn();
  const reasonBeforePoll = lostVotes.reason;
  poll.resolve([]);
  await endOfTurn();
  await clock.advance(5_000);

  expect(reasonBeforePoll).toBe("the node has lost its votes, and is polling its peers");
  expect(lostVotes.reason).toContain("waive-lost-votes");
  expect(warn.mock.calls.map(([fields]) => fields)).toEqual([
    { reason: reasonBeforePoll },
    { reason: lostVotes.reason },
  ]);
});

test("waits for its own next block if its peers are behind it", async () => {
  ledger.store.appendBlock(chain[1]!);
  peers = [respond("b", 1n), respond("c", 1n)];
  expect(await run(true)).toContain("block 2 ");
});

test.for<[string, Partial<PeerResponse>, bigint | undefined]>([
  ["reports no state", { state: undefined }, 5n],
  ["has signed a later slot", { signedSlot: 7n }, 7n],
  ["is halted", { state: "halted" }, 5n],
  ["is stalled", { state: "stalled" }, 5n],
  ["is waiting", { state: "waiting" }, undefined],
  ["is catching up", { state: "catchingUp" }, undefined],
  ["is on another chain", { block: { index: 0n, id: "00" } }, undefined],
  ["needs the local node", { quorumSet: trust(2, "ab") }, undefined],
  ["has no known quorum set", { quorumSet: undefined }, undefined],
])("finds the open slot if a needed peer %s", ([, changes, slot]) => {
  expect(findOpenSlot([respond("b", 4n), respond("c", 5n, changes)], trust(1, "bc"), ledger.store)).toBe(
    slot,
  );
});

test("finds the open slot only in a quorum that satisfies the node's own quorum set", () => {
  peers = [respond("b", 4n), respond("c", 4n)];
  expect(findOpenSlot(peers, trust(3, "bcd"), ledger.store)).toBeUndefined();
  expect(findOpenSlot([...peers, respond("d", 6n)], trust(3, "bcd"), ledger.store)).toBe(6n);
  expect(findOpenSlot([respond("b", 4n)], trust(0, "bcd"), ledger.store)).toBeUndefined();
});

test("applies a waiver to one loss only", async () => {
  files.mark();
  files.writeWaiver(originId);
  expect([await run(), await run(true)]).toEqual([undefined, undefined]);
  loseVotes();
  expect(await run()).toContain("lost its votes");
  files.writeWaiver(originId);
  expect(await run()).toBeUndefined();
});

const OTHER_BLOCK = { index: 0n, id: "00" };
const SILENT = { node: testNode("c"), failure: "timed out" };

test.for<[string, PeerObservation]>([
  ["has a longer ledger", respond("c", 3n)],
  ["is waiting with a longer ledger", respond("c", 3n, { state: "waiting", quorumSet: undefined })],
  ["has signed a later slot", respond("c", 2n, { signedSlot: 3n })],
  ["has another latest block", respond("c", 2n, { block: { ...OTHER_BLOCK, index: 1n } })],
  ["is on a shorter branch", respond("c", 1n, { block: OTHER_BLOCK })],
  ["fails after reporting a longer ledger", { ...SILENT, partial: { blockCount: 3n } }],
])("permanently discards a waiver at startup if a peer %s", async ([, peer]) => {
  ledger.store.appendBlock(chain[1]!);
  files.writeWaiver(chain[1]!.block.id);
  peers = [respond("b", 2n), peer];
  expect(await run(true)).toContain("lost its votes");
  expect(files.readWaiverResult()?.objection).toContain(peer.node.responderId);
  peers = [];
  expect(await run()).toContain("lost its votes");
});

test("applies a waiver if its peers are level, behind or silent", async () => {
  ledger.store.appendBlock(chain[1]!);
  files.writeWaiver(chain[1]!.block.id);
  peers = [respond("b", 2n, { signedSlot: 2n }), SILENT, respond("d", 1n)];
  expect(await run(true)).toBeUndefined();
  expect(files.readWaiverResult()).toEqual({ objection: undefined, silentPeers: [SILENT.node.responderId] });
});

test("checks a waiver against a poll that starts after it was written, and against no later one", async () => {
  using votes = openDatabase();
  const clock = new VirtualClock();
  const poll = vi.fn<PeerSurvey["poll"]>(async () => []);
  poll.mockImplementationOnce(async () => {
    files.writeWaiver(originId);
    return [];
  });
  poll.mockResolvedValueOnce([respond("b", 2n)]);
  await using lostVotes = await start(votes, clock, poll);
  for (let round = 0; round < 3; round++) {
    await clock.paused();
    expect(lostVotes.reason).toContain("lost its votes");
    if (round > 0) expect(files.readWaiverResult()?.objection).toContain("longer ledger");
    if (round === 2) files.writeWaiver(originId);
    clock.advance(1_000);
  }
  await clock.paused();
  expect(lostVotes.reason).toBeUndefined();
  expect(poll).toHaveBeenLastCalledWith(0n, expect.anything());
});

test.for(["stopped", "grew"])("discards a waiver after an incomplete poll (%s)", async (event) => {
  files.writeWaiver(event === "grew" ? chain[1]!.block.id : originId);
  using votes = openDatabase();
  const poll = Promise.withResolvers<PeerObservation[]>();
  await using lostVotes = await start(votes, new VirtualClock(), () => poll.promise);
  if (event === "grew") ledger.store.appendBlock(chain[1]!);
  else void lostVotes[Symbol.asyncDispose]();
  poll.resolve([]);
  await endOfTurn();
  expect(votes.readWait()?.isPending).toBe(true);
  expect(files.readWaiverResult()?.objection).toContain(event);
});

test("discards a waiver that predates the loss or is for another block", async () => {
  await run();
  files.writeWaiver(originId);
  loseVotes();
  expect(await run(true)).toContain("lost its votes");

  files.writeWaiver(chain[1]!.block.id);
  expect(await run()).toContain("lost its votes");
  ledger.store.appendBlock(chain[1]!);
  expect(await run()).toContain("lost its votes");
});

test("resumes a stored wait without the flag or the mark, and writes the mark again", async () => {
  {
    using votes = openDatabase();
    votes.writeWait({ until: 2n, isPending: true });
  }
  expect(await run()).toContain("block 1 ");
  expect(files.isMarked).toBe(true);
});

test("discards a waiver if the node is not waiting", async () => {
  files.writeWaiver(originId);
  expect(await run()).toBeUndefined();
  expect(files.readWaiverResult()?.objection).toContain("does not cover");
  expect(await run(true)).toContain("lost its votes");
});

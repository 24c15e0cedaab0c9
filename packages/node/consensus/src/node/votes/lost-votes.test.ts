import { rmSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { silentLogger } from "@mobilecoin-ts/service";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { PeerObservation, PeerResponse } from "../survey/peer-survey.ts";
import { TestClock } from "../testing/test-clock.ts";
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

/** Starts node `a`, stops it after its first poll, and returns the reason for its wait. */
async function run(isDeclared = false): Promise<string | undefined> {
  using votes = openDatabase();
  const lostVotes = await LostVotes.start({
    votes,
    files,
    isDeclared,
    store: ledger.store,
    quorumSet: trust(1, "bcd"),
    survey: { poll: async () => peers, [Symbol.dispose]() {} },
    clock: new TestClock(),
    log: silentLogger,
    onFatal: (error) => expect.fail(String(error)),
  });
  await lostVotes[Symbol.asyncDispose]();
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

test("waits for its own next block if its peers are behind it", async () => {
  ledger.store.appendBlock(chain[1]!);
  peers = [respond("b", 1n), respond("c", 1n)];
  expect(await run(true)).toContain("block 2 ");
});

test.for<[string, Partial<PeerResponse>, bigint | undefined]>([
  ["reports no state", { state: undefined }, 5n],
  ["has signed a later slot", { signedSlot: 7n }, 7n],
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

test("applies a waiver to one loss only", async () => {
  files.mark();
  files.writeWaiver(originId);
  expect([await run(), await run(true)]).toEqual([undefined, undefined]);
  loseVotes();
  expect(await run()).toContain("lost its votes");
  files.writeWaiver(originId);
  expect(await run()).toBeUndefined();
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

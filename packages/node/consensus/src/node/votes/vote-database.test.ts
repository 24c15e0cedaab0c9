import { mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { signBlock } from "@mobilecoin-ts/ledger";
import type { SlotVotes } from "@mobilecoin-ts/scp/internal";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { blockchainConfigDigest } from "../../config/blockchain-config.ts";
import { DEFAULT_FEE_RECIPIENT } from "../../enclave/trusted-config.ts";
import type { ConsensusValue } from "../../messages/index.ts";
import { TEST_INIT } from "../../testing/test-program.ts";
import { mintConfigTx, mintTx } from "../testing/test-mints.ts";
import { sampleChain } from "../testing/test-store.ts";
import { TEST_EVIDENCE } from "../testing/test-worker.ts";
import type { CandidateBlock } from "../worker/block-maker.ts";
import { identifyBlockRules } from "./block-rules.ts";
import { VoteDatabase } from "./vote-database.ts";

const { block, contents } = sampleChain(2)[1]!;
const candidate = {
  block,
  contents,
  signature: signBlock(block, new Uint8Array(32), 7n),
  evidence: TEST_EVIDENCE,
};
const first: ConsensusValue[] = [{ kind: "txHash", hash: new Uint8Array(32).fill(1) }];
const second: ConsensusValue[] = [
  { kind: "mintConfigTx", tx: mintConfigTx(1) },
  { kind: "mintTx", tx: mintTx(1) },
];

function votesOf(slotIndex: bigint, ...lists: ConsensusValue[][]): SlotVotes<ConsensusValue, CandidateBlock> {
  const [p, pp] = [
    { counter: 2, values: first },
    { counter: 0, values: second },
  ];
  return {
    slotIndex,
    basis: "rules",
    ballots: { phase: "prepare", b: { counter: 3, values: first }, p, pp, h: p, c: undefined, told: [pp, p] },
    blocks: lists.map((values) => ({ values, block: candidate })),
  };
}

let parent: string;
const open = (origin = 0) =>
  new VoteDatabase({
    directory: join(parent, "votes"),
    originId: new Uint8Array(32).fill(origin),
    create: true,
  });
const file = () => join(parent, "votes/votes.sqlite");

beforeEach(() => {
  parent = mkdtempSync(join(tmpdir(), "vote-database-"));
});
afterEach(() => rmSync(parent, { recursive: true }));

test("returns the latest votes of the retained slots after it is reopened", () => {
  {
    using votes = open();
    votes.write(votesOf(1n, first), 0n);
    votes.write(votesOf(2n), 1n);
    votes.write(votesOf(3n, first), 2n);
    votes.write(votesOf(3n, first, second), 2n);
  }
  using votes = open();
  expect(votes.read()).toEqual([votesOf(2n), votesOf(3n, first, second)]);
  if (process.platform !== "win32") expect(statSync(join(parent, "votes")).mode & 0o077).toBe(0);
});

test("keeps the votes on another chain without returning them", () => {
  for (const origin of [0, 1]) {
    using votes = open(origin);
    expect(votes.read()).toEqual([]);
    votes.write(votesOf(1n + 9n * BigInt(origin), first), 9n * BigInt(origin));
  }
  using votes = open(0);
  expect(votes.read()).toEqual([votesOf(1n, first)]);
});

test("cannot be opened twice", () => {
  open()[Symbol.dispose]();
  using _votes = open();
  expect(open).toThrow(/cannot open the node's votes in .*locked/);
});

test("rejects a damaged file, a damaged record and a later format instead of starting without votes", () => {
  {
    using votes = open();
    votes.write(votesOf(1n), 0n);
  }
  const alter = (sql: string) => {
    using database = new DatabaseSync(file());
    database.exec(sql);
  };
  alter("UPDATE slots SET ballots = x'0809'");
  {
    using votes = open();
    expect(() => votes.read()).toThrow(/cannot read the node's votes/);
  }
  alter("PRAGMA user_version = 3");
  expect(open).toThrow(/expected format version 1 or 2, got 3/);
  writeFileSync(file(), "not a database, but long enough to look like one");
  expect(open).toThrow(expect.objectContaining({ code: "Votes" }));
});

test("calls afterWrite once the votes are stored", () => {
  const afterWrite = vi.fn((): unknown => votes.read());
  using votes = new VoteDatabase({
    directory: parent,
    originId: new Uint8Array(32),
    create: true,
    afterWrite,
  });
  votes.write(votesOf(1n), 0n);
  expect(afterWrite).toHaveLastReturnedWith([votesOf(1n)]);
});

test("stores a wait for each chain, and locks out older releases while any is pending", () => {
  const waits = [
    { until: undefined, isPending: true },
    { until: 2n, isPending: false },
  ];
  for (const [origin, wait] of waits.entries()) {
    using votes = open(origin);
    expect(votes.readWait()).toBeUndefined();
    votes.writeWait(wait);
    expect(votes.readWait()).toEqual(wait);
  }
  using database = new DatabaseSync(file());
  expect(database.prepare("PRAGMA user_version").get()?.user_version).toBe(2);
});

test("votes that were stored with or without the default fee keys match only those keys", () => {
  const { config } = TEST_INIT;
  const { viewPublicKey, spendPublicKey } = DEFAULT_FEE_RECIPIENT;
  const swapped = { viewPublicKey: spendPublicKey, spendPublicKey: viewPublicKey };
  const toBasis = (...keys: Uint8Array[]) =>
    [block.id, blockchainConfigDigest(config), ...keys].map(bytesToHex).join(" ");
  using votes = open();
  votes.write({ ...votesOf(1n), basis: toBasis() }, 0n);
  votes.write({ ...votesOf(2n), basis: toBasis(viewPublicKey, spendPublicKey) }, 0n);
  votes.write({ ...votesOf(3n), basis: toBasis(spendPublicKey, viewPublicKey) }, 0n);

  const listMatches = (rules: string) =>
    votes
      .read()
      .filter(({ basis }) => basis === `${bytesToHex(block.id)} ${rules}`)
      .map(({ slotIndex }) => slotIndex);
  expect(listMatches(identifyBlockRules({ config }))).toEqual([1n, 2n]);
  expect(listMatches(identifyBlockRules({ config, feeRecipient: DEFAULT_FEE_RECIPIENT }))).toEqual([1n, 2n]);
  expect(listMatches(identifyBlockRules({ config, feeRecipient: swapped }))).toEqual([3n]);
});

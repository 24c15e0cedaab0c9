import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { VoteDatabase } from "./vote-database.ts";

/** SQLite's number for `synchronous = FULL`. Lower levels do not flush the write-ahead log at each commit. */
const FULL = 2;

const ballot = (counter: number) => ({
  counter,
  values: [{ kind: "txHash", hash: new Uint8Array(32).fill(counter) } as const],
});
/** Every ballot is different, so that none can stand in for another. */
const BALLOTS = {
  b: ballot(7),
  p: ballot(6),
  pp: ballot(5),
  h: ballot(4),
  c: ballot(3),
  told: [ballot(1), ballot(2)],
};
const WRITES = (["nominatePrepare", "prepare", "commit", "externalize"] as const).map((phase) => ({
  slotIndex: 1n,
  basis: "rules",
  ballots: { ...BALLOTS, phase },
  blocks: [],
}));

let parent: string;
const open = (name: string) =>
  new VoteDatabase({ directory: join(parent, name), originId: new Uint8Array(32), create: true });

beforeEach(() => {
  parent = mkdtempSync(join(tmpdir(), "vote-flush-"));
});
afterEach(() => rmSync(parent, { recursive: true }));

// Windows does not allow reading the files of a locked database.
test.skipIf(process.platform === "win32")("the files hold every ballot as soon as a write returns", () => {
  using votes = open("votes");
  for (const written of WRITES) {
    votes.write(written, 0n);
    cpSync(join(parent, "votes"), join(parent, written.ballots.phase), { recursive: true });
    using afterCrash = open(written.ballots.phase);
    expect(afterCrash.read()).toEqual([written]);
  }
});

test.each(["new", "reopened"])("a %s database commits each write with a flush to the disk", (age) => {
  if (age === "reopened") open("votes")[Symbol.dispose]();
  using votes = open("votes");
  const commits: unknown[][] = [];
  const { exec } = DatabaseSync.prototype;
  using _exec = vi.spyOn(DatabaseSync.prototype, "exec").mockImplementation(function (
    this: DatabaseSync,
    sql,
  ) {
    const read = (name: string) => this.prepare(`PRAGMA ${name}`).get()?.[name];
    if (sql === "COMMIT") commits.push(["journal_mode", "synchronous", "fullfsync"].map(read));
    exec.call(this, sql);
  });

  for (const written of WRITES) {
    votes.write(written, 0n);
    expect(commits.splice(0).at(-1)).toEqual(["wal", FULL, 1]);
  }
});

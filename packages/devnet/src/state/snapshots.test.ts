import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { blockVersion } from "@mobilecoin-ts/transaction";
import { afterEach, beforeEach, expect, test } from "vitest";
import { claimDirectory } from "../data-directory.ts";
import { readNetworkPlan } from "../plan/network-file.ts";
import { makeNetworkPlan, withBlockVersion } from "../plan/network-plan.ts";
import type { NetworkPlan } from "../plan/plan-types.ts";
import { removeNetwork, removeState } from "./remove-network.ts";
import {
  beginRevert,
  findSnapshot,
  finishRevert,
  parseSnapshotName,
  restoreSnapshot,
  saveSnapshot,
} from "./snapshots.ts";

const LEDGER = "nodes/node0/ledger/data.mdb";
let dataDir: string;
let plan: NetworkPlan;

function write(path: string, text: string): void {
  mkdirSync(dirname(join(dataDir, path)), { recursive: true });
  writeFileSync(join(dataDir, path), text);
}
const read = (path: string) => readFileSync(join(dataDir, path), "utf8");

async function revert(name: string): Promise<void> {
  beginRevert(dataDir, findSnapshot(dataDir, name));
  await restoreSnapshot(dataDir);
  finishRevert(dataDir);
}

beforeEach(() => {
  dataDir = mkdtempSync(join(tmpdir(), "snapshots-"));
  claimDirectory(dataDir);
  plan = withBlockVersion(makeNetworkPlan(dataDir, "single", blockVersion(3)), blockVersion(3));
  write(LEDGER, "first");
});
afterEach(() => rmSync(dataDir, { recursive: true }));

test("names are text, not paths", async () => {
  const names = ["../..", "a/b\\c", "CON", "con", "__proto__", "caf\u00e9 \u{1f600}"];
  for (const name of names) {
    write(LEDGER, name);
    await saveSnapshot(plan, parseSnapshotName(name));
  }
  for (const name of names) {
    await revert(name.normalize("NFD"));
    expect(read(LEDGER)).toBe(name);
  }
  expect(() => findSnapshot(dataDir, "other")).toThrow('expected one of: "../..", ');
});

test.each(["", "  ", "a\nb", "\x1b[2J", "x".repeat(201)])("rejects the name %j", (name) => {
  expect(() => parseSnapshotName(name)).toThrow("invalid snapshot name");
});

test("a revert restores the rules and deletes later state, but keeps logs and unrelated files", async () => {
  await saveSnapshot(plan, "a");
  withBlockVersion(plan, blockVersion(4));
  for (const path of [
    "explorer/data.mdb",
    "wallet-service/wallet/wallet.sqlite",
    "nodes/node0/node.log",
    "fog/notes.txt",
  ])
    write(path, "later");
  await revert("a");
  expect(readNetworkPlan(dataDir).blockVersion).toBe(3);
  expect(["explorer", "wallet-service"].filter((name) => existsSync(join(dataDir, name)))).toEqual([]);
  expect([read("nodes/node0/node.log"), read("fog/notes.txt")]).toEqual(["later", "later"]);
});

test("an interrupted snapshot is ignored, and a complete one replaces its namesake", async () => {
  await saveSnapshot(plan, "a");
  write(`snapshots/snapshot-${"0".repeat(32)}/${LEDGER}`, "partial");
  await revert("a");
  expect(read(LEDGER)).toBe("first");
  write(LEDGER, "second");
  await saveSnapshot(plan, "a");
  await revert("a");
  expect(read(LEDGER)).toBe("second");
  expect(readdirSync(join(dataDir, "snapshots"))).toHaveLength(1);
});

test("an interrupted revert can be completed", async () => {
  await saveSnapshot(plan, "a");
  beginRevert(dataDir, findSnapshot(dataDir, "a"));
  removeState(dataDir);
  write(LEDGER, "fi");
  await restoreSnapshot(dataDir);
  expect(read(LEDGER)).toBe("first");
});

test("removing the network removes its snapshots", async () => {
  await saveSnapshot(plan, "a");
  await revert("a");
  await removeNetwork(dataDir);
  expect(readdirSync(dataDir)).toEqual([".mobilecoin-devnet"]);
});

import { spawn, spawnSync } from "node:child_process";
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { numberedBlock } from "@mobilecoin-ts/ledger/testing";
import { afterEach, beforeEach, expect, test } from "vitest";
import { LedgerStore } from "./ledger-store.ts";

const program = fileURLToPath(new URL("./testing/ledger-process.ts", import.meta.url));

let directory: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "writer-lock-"));
  chmodSync(directory, 0o755);
});

afterEach(() => rmSync(directory, { recursive: true, force: true }));

/**
 * A process that holds the ledger open. `ask` makes it write or read a block, and returns the block count or an error
 * code.
 */
function otherProcess(mode: "write" | "read" | "look", launcher: readonly string[] = []) {
  const [command = "", ...words] = [...launcher, process.execPath, program, mode, directory];
  const child = spawn(command, words, { stdio: ["pipe", "pipe", "inherit"] });
  const ended = new Promise((resolve) => child.once("close", resolve));
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const says = async (): Promise<string | undefined> => (await lines.next()).value;
  return {
    ended,
    says,
    ask: () => {
      child.stdin.write("\n");
      return says();
    },
    async [Symbol.asyncDispose]() {
      child.kill("SIGKILL");
      await ended;
    },
  };
}

test("a ledger allows one writer until that process exits, cleanly or not", async () => {
  {
    await using writer = otherProcess("write");
    expect(await writer.says()).toBe("0");
    expect(await writer.ask()).toBe("1");
    for (const options of [{}, { create: true }]) {
      expect(() => LedgerStore.open(directory, options)).toThrow(
        expect.objectContaining({ area: "store", code: "InUse", data: { folder: directory } }),
      );
    }
    await using reader = LedgerStore.open(directory, { readOnly: true });
    expect(reader.blockCount()).toBe(1n);
  }
  const store = LedgerStore.open(directory);
  expect(store.blockCount()).toBe(1n);
  expect(() => LedgerStore.open(directory)).toThrow(expect.objectContaining({ code: "InUse" }));
  await store.close();
  const last = LedgerStore.open(directory);
  await last.close();
  await last.close();
});

test("a reader without LMDB locks works until a writer appears, and then fails", async () => {
  const store = LedgerStore.open(directory, { create: true });
  store.appendBlock(numberedBlock(undefined));
  await store.close();
  chmodSync(join(directory, "lock.mdb"), 0o444);
  await using early = otherProcess("read");
  expect(await early.says()).toBe("1");
  expect(await early.ask()).toBe("1");
  chmodSync(join(directory, "lock.mdb"), 0o644);
  await using writer = LedgerStore.open(directory);
  chmodSync(join(directory, "lock.mdb"), 0o444);
  await using late = otherProcess("read");
  expect(await late.says()).toBe("CannotLock");
  expect(await early.ask()).toBe("1");
  writer.appendBlock(numberedBlock(writer.latestBlock()));
  expect(await early.ask()).toBe("CannotLock");
});

test("reports the path of a lock file that cannot be locked", () => {
  writeFileSync(join(directory, "writer.lock"), "something else");
  expect(() => LedgerStore.open(directory, { create: true })).toThrow(
    expect.objectContaining({ code: "IO", data: { file: join(directory, "writer.lock") } }),
  );
});

/** Mimics a container, where the first process has id 1. */
const CONTAINER = ["unshare", "--user", "--map-root-user", "--pid", "--fork", "--kill-child"];
const hasContainers = spawnSync(CONTAINER[0]!, [...CONTAINER.slice(1), "true"]).status === 0;

test.runIf(hasContainers)(
  "a reader with the same process id as one in another container gets an error instead of crashing",
  async () => {
    await using writer = otherProcess("write", CONTAINER);
    expect(await writer.says()).toBe("0");
    expect(await writer.ask()).toBe("1");
    await using reader = otherProcess("look", CONTAINER);
    expect(await reader.says()).toBe("CannotLock");
    expect(await reader.ended).toBe(0);
  },
  60_000,
);

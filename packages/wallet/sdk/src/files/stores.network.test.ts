import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { storeChecks } from "../store/testing/store-checks.ts";
import { fileStore, lmdbStore } from "./index.ts";
import { countIn, countUp } from "./testing/count-up.ts";

const script = fileURLToPath(new URL("./testing/count-process.ts", import.meta.url));
/** The number of steps after which the child process is killed, in the middle of its next step. */
const STEPS = 40;

let directory: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "wallet-store-"));
});

afterEach(() => rmSync(directory, { recursive: true, force: true }));

describe.each([
  ["file", fileStore],
  ["lmdb", lmdbStore],
] as const)("a %s store", (kind, openStore) => {
  test.each(storeChecks)("$name", ({ run }) => run(() => openStore(join(directory, "new", "store"))));

  test("neither loses nor duplicates updates when a concurrent process is killed", async () => {
    const store = openStore(directory);
    const child = spawn(process.execPath, [script, kind, directory], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    const ended = once(child, "close");
    let steps = 0;
    child.stdout.on("data", (written: Uint8Array) => {
      steps += written.length;
      if (steps >= STEPS) child.kill("SIGKILL");
    });
    await once(child.stdout, "data");
    for (; child.exitCode === null && child.signalCode === null; steps++) await countUp(store);
    await ended;
    await countUp(store);
    const count = countIn(await store.get("count"));
    // The child may have committed its last step without reporting it.
    expect([steps + 1, steps + 2]).toContain(count);
    await store.update("count", () => undefined);
    expect(await store.names("")).toEqual([]);
    await store.close();
  });

  test("explains the fix if the directory cannot be created", async () => {
    writeFileSync(join(directory, "file"), "");
    const store = openStore(join(directory, "file", "store"));
    await expect(store.update("a", () => undefined)).rejects.toMatchObject({
      code: "StoreUnavailable",
      message: expect.stringContaining("check that"),
    });
  });
});

test("rejects a corrupt or unrelated LMDB file without modifying it", async () => {
  const store = lmdbStore(directory);
  await store.update("a", () => new Uint8Array(100_000));
  await store.close();
  truncateSync(join(directory, "data.mdb"), 5000);
  const before = readdirSync(directory);
  await expect(lmdbStore(directory).get("a")).rejects.toMatchObject({ code: "StoreDamaged" });
  expect(readdirSync(directory)).toEqual(before);
});

test("a file store reads its records next to an unrelated LMDB file", async () => {
  const original = fileStore(directory);
  await countUp(original);
  await original.close();
  writeFileSync(join(directory, "data.mdb"), "");
  expect(await fileStore(directory).names("")).toEqual(["count"]);
});

test("a file store rejects the directory of an LMDB store", async () => {
  const original = lmdbStore(directory);
  await countUp(original);
  await original.close();
  const store = fileStore(directory);
  for (const call of [() => store.get("count"), () => store.names(""), () => countUp(store)])
    await expect(call()).rejects.toMatchObject({
      code: "StoreUnavailable",
      message: expect.stringContaining("lmdbStore"),
    });
  await store.close();
});

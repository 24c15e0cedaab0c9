import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { openEnvironment } from "./environment.ts";

const MODULE = new URL("./environment.ts", import.meta.url).href;

test.skipIf(process.platform === "win32")(
  "LMDB's text about a failed write stays out of the next log line",
  () => {
    const directory = mkdtempSync(join(tmpdir(), "environment-"));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const script = `
    const { openEnvironment } = await import(${JSON.stringify(MODULE)});
    const root = openEnvironment(process.argv[1], { readOnly: false, maxTables: 1, mark: "a" });
    const table = root.openDB({ name: "a" });
    try {
      root.transactionSync(() => table.putSync(Uint8Array.of(1), new Uint8Array(600_000)));
    } catch {
      console.error('{"msg":"failed"}');
    }`;
    const command = [process.execPath, "--input-type=module", "--eval", script, directory];
    spawnSync(process.execPath, command.slice(1));
    // The file is now larger than this limit, so no more pages can be added.
    const { stderr } = spawnSync("sh", ["-c", 'ulimit -f 512; exec "$@"', "sh", ...command], {
      encoding: "utf8",
    });
    expect(stderr.split("\n")).toEqual([expect.stringContaining("Write error"), '{"msg":"failed"}', ""]);
  },
);

test("a reader that opened a database twice keeps its snapshot until it is killed", async () => {
  const directory = mkdtempSync(join(tmpdir(), "environment-"));
  const root = openEnvironment(directory, { readOnly: false, maxTables: 1, mark: "a" });
  onTestFinished(() => root.close().then(() => rmSync(directory, { recursive: true })));
  const table = root.openDB({ name: "a" });
  const measureGrowth = async () => {
    const before = statSync(join(directory, "data.mdb")).size;
    for (let i = 0; i < 12; i++) {
      root.transactionSync(() => table.putSync(Uint8Array.of(1), new Uint8Array(500)));
      await root.flushed;
    }
    return statSync(join(directory, "data.mdb")).size - before;
  };
  const script = `
    const { openEnvironment } = await import(${JSON.stringify(MODULE)});
    const open = () => openEnvironment(process.argv[1], { readOnly: true, maxTables: 1, mark: "a" });
    globalThis.snapshot = open().useReadTransaction();
    await open().close();
    console.log("reading");
    process.stdin.resume();`;
  const reader = spawn(process.execPath, ["--input-type=module", "--eval", script, directory]);
  onTestFinished(() => void reader.kill("SIGKILL"));
  await once(reader.stdout, "data");
  const whileReading = await measureGrowth();
  expect(root.readerList()).toMatch(new RegExp(`^ *${reader.pid} `, "m"));
  reader.kill("SIGKILL");
  await once(reader, "close");
  expect(await measureGrowth()).toBeLessThan(whileReading / 4);
});

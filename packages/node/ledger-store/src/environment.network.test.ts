import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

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

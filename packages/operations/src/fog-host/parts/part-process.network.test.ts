import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { silentLogger } from "@mobilecoin-ts/service";
import { expect, test } from "vitest";
import { inChildProcess } from "./part-process.ts";
import { SupervisedPart } from "./supervised-part.ts";

const PROGRAM = `
import { servePart } from "${new URL("./part-process.ts", import.meta.url)}";
await servePart(async ({ failure }) => async () => {
  if (failure) throw new Error(failure);
  return { readState: () => ({ isReady: true }), readMetrics: async () => String(process.pid), async [Symbol.asyncDispose]() {} };
}, { level: "silent" }, String);`;

function supervise(directory: string, settings: object): SupervisedPart {
  const file = join(directory, "part.mjs");
  writeFileSync(file, PROGRAM);
  const options = { execArgv: [], env: process.env, settings, frozenSeconds: 12, logger: silentLogger };
  return new SupervisedPart(inChildProcess({ ...options, command: [file] }), silentLogger);
}

test.for(["SIGKILL", "SIGSTOP"])(
  "a part is replaced after %s, and ends with its supervisor",
  async (signal) => {
    using directory = mkdtempDisposableSync(join(tmpdir(), "fog-part-"));
    await using part = supervise(directory.path, {});
    const waitForProcess = async (restartCount: number): Promise<number> => {
      await expect
        .poll(() => [part.restartCount, part.readState().isReady], { timeout: 60_000 })
        .toEqual([restartCount, true]);
      const pid = Number(await part.readMetrics());
      expect(pid).toBeGreaterThan(0);
      return pid;
    };
    const first = await waitForProcess(0);
    process.kill(first, signal);
    const second = await waitForProcess(1);
    await part[Symbol.asyncDispose]();
    for (const pid of [first, second]) expect(() => process.kill(pid, 0)).toThrow("ESRCH");
  },
);

test("a part that cannot start reports its reason", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "fog-part-"));
  await using part = supervise(directory.path, { failure: "the disk is full" });
  await expect.poll(() => part.readState()).toEqual({ isReady: false, detail: "Error: the disk is full" });
});

import { randomUUID } from "node:crypto";
import { mkdtempDisposableSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { loopbackChannel, processChannel } from "./channel.ts";

const events = { onFrame: () => undefined, onEnd: () => undefined };

/** Returns whether any running process has this word in its command line. */
function isRunning(word: string): boolean {
  return readdirSync("/proc").some((pid) => {
    try {
      return /^\d+$/.test(pid) && readFileSync(`/proc/${pid}/cmdline`, "utf8").includes(word);
    } catch {
      return false;
    }
  });
}

test.skipIf(process.platform === "win32")("an enclave process ignores SIGUSR1 and SIGHUP", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "enclave-"));
  const file = join(directory.path, "enclave.cjs");
  writeFileSync(
    file,
    `process.debugPort = 0;
    process.kill(process.pid, "SIGUSR1");
    process.kill(process.pid, "SIGHUP");
    setTimeout(() => process.exit(require("node:inspector").url() === undefined ? 0 : 1), 200);`,
  );
  const reason = await new Promise((onEnd) => processChannel(file, { ...events, onEnd }));
  expect(reason).toBe("its process exited with 0");
});

test.runIf(process.platform === "linux")("kills a process that never connects", async () => {
  const word = randomUUID();
  const command = [process.execPath, "-e", "setInterval(() => {}, 1000)", word] as const;
  await expect(loopbackChannel(command, events, 500)).rejects.toMatchObject({
    code: "StartFailed",
    message: expect.stringContaining("did not connect"),
  });
  await expect.poll(() => isRunning(word)).toBe(false);
});

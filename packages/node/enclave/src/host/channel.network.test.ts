import { randomUUID } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { loopbackChannel } from "./channel.ts";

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

test.runIf(process.platform === "linux")("kills a process that never connects", async () => {
  const word = randomUUID();
  const command = [process.execPath, "-e", "setInterval(() => {}, 1000)", word] as const;
  await expect(loopbackChannel(command, events, 500)).rejects.toMatchObject({
    code: "StartFailed",
    message: expect.stringContaining("did not connect"),
  });
  await expect.poll(() => isRunning(word)).toBe(false);
});

/**
 * Prepares a clone for a command: installs the dependencies, and builds the generated files that are not committed. Work
 * that is up to date is skipped. One setup runs at a time in a clone, and the next one completes an interrupted one.
 *
 * `--omit-dev` leaves out the packages that only tests and tools need. `--record-install` only records that npm has just
 * installed the dependencies.
 */
import { accessSync, constants, mkdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
// The path is relative because npm has not linked the workspaces yet.
import { FileLock } from "../packages/base/runtime/src/files/file-lock.ts";
import { buildGeneratedFiles } from "./setup/build.ts";
import { install, recordInstall } from "./setup/install.ts";

const root = join(import.meta.dirname, "..");

const LOCK_POLL_MS = 50;
/** A setup that has nothing to do releases the lock within this many polls, so a shorter wait is not reported. */
const QUIET_POLLS = 40;

const interrupted = new AbortController();
// Ctrl-C arrives twice, from the terminal and from the launcher, so the listeners stay until the cleanup has finished.
const signals = ["SIGINT", "SIGTERM", "SIGHUP"];
for (const signal of signals) process.on(signal, () => interrupted.abort(signal));

try {
  if (process.argv.includes("--record-install")) recordInstall(root);
  else await setUp(interrupted.signal);
} catch (error) {
  if (!interrupted.signal.aborted) {
    process.stderr.write(`mobilecoin-ts: ${error instanceof Error ? error.message : error}\n`);
  }
  process.exitCode = 1;
}
for (const signal of signals) process.removeAllListeners(signal);
if (interrupted.signal.aborted) process.kill(process.pid, interrupted.signal.reason);

async function setUp(signal: AbortSignal): Promise<void> {
  const lock = openLock();
  try {
    for (let polls = 0; lock?.take() === false; polls++) {
      if (polls === QUIET_POLLS)
        process.stderr.write("Waiting for another command to set up this clone ...\n");
      await setTimeout(LOCK_POLL_MS, undefined, { signal });
    }
    await install(root, !process.argv.includes("--omit-dev"), signal);
    await buildGeneratedFiles(root, signal);
  } finally {
    lock?.close();
  }
}

/** Returns the setup's lock, or undefined if the clone is read-only. */
function openLock(): FileLock | undefined {
  try {
    accessSync(root, constants.W_OK);
  } catch {
    // A process that cannot write to the clone cannot disturb another setup.
    return undefined;
  }
  mkdirSync(join(root, ".state"), { recursive: true });
  return new FileLock(join(root, ".state/setup.lock"));
}

import { type ChildProcess, spawn } from "node:child_process";
import { closeSync, mkdirSync, openSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { CHILD_SIGNAL_FLAGS } from "@mobilecoin-ts/service/internal";
import { DevnetError } from "../error.ts";

export interface NetworkProcessOptions {
  /** The directory for all of the network's files. It is deleted when the network stops. */
  readonly folder: string;
  readonly topology: string;
  readonly blockVersion?: number;
  readonly fogTokenSecret?: string | undefined;
  /** The id of the owner process. The network stops when that process exits. Defaults to the calling process. */
  readonly owner?: number;
}

export type NetworkProcessReply =
  | { readonly kind: "ready" }
  /** `isInUse` is true if another process is running the network in this directory. */
  | { readonly kind: "failed"; readonly message: string; readonly isInUse: boolean };

/** Returns the network's data directory inside its temporary directory. */
export function dataFolderIn(directory: string): string {
  return join(directory, "network");
}

/**
 * Starts a network in a child process.
 *
 * @throws DevnetError `LedgerInUse`, or `NodeFailed` with the reason.
 */
export async function startNetwork(options: NetworkProcessOptions): Promise<ChildProcess> {
  const entry = fileURLToPath(new URL("./network-process.ts", import.meta.url));
  mkdirSync(options.folder, { recursive: true, mode: 0o700 });
  const log = openSync(join(options.folder, "log"), "a");
  const child = spawn(process.execPath, [...CHILD_SIGNAL_FLAGS, entry, JSON.stringify(options)], {
    stdio: ["ignore", log, log, "ipc"],
    // Ctrl-C should reach only the tests. The network stops when they exit.
    detached: true,
  });
  closeSync(log);
  await new Promise<void>((resolve, reject) => {
    const fail = (reason: string, code: "NodeFailed" | "LedgerInUse" = "NodeFailed") =>
      reject(new DevnetError(code, `the test network did not start: ${reason}`));
    child.once("error", (error) => fail(error.message));
    child.once("exit", (code, signal) => fail(`its process exited (${signal ?? code})`));
    child.on("message", (reply: NetworkProcessReply) => {
      if (reply.kind === "ready") resolve();
      else fail(reply.message, reply.isInUse ? "LedgerInUse" : "NodeFailed");
    });
  });
  // Allow the test process to exit even if the network is still running.
  child.unref();
  child.channel?.unref();
  return child;
}

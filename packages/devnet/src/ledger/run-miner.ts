import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { CHILD_SIGNAL_FLAGS } from "@mobilecoin-ts/service/internal";
import type { MineOptions } from "../control/network-command.ts";
import { DevnetError } from "../error.ts";

/**
 * Copies missing blocks between the ledgers of stopped nodes, and then appends `count` blocks. The work runs in a child
 * process, because LMDB cannot write to a ledger that this process has opened read-only.
 *
 * @throws DevnetError `NodeFailed`, or the signal's abort reason once the child has stopped.
 */
export async function runMiner(
  dataDir: string,
  count: number,
  { signal, onProgress }: MineOptions = {},
): Promise<void> {
  signal?.throwIfAborted();
  const entry = fileURLToPath(new URL("./mine-process.ts", import.meta.url));
  // Use a separate process group, so that the network handles Ctrl-C.
  const child = spawn(process.execPath, [...CHILD_SIGNAL_FLAGS, entry, dataDir, `${count}`], {
    stdio: ["ignore", "ignore", "pipe", "ipc"],
    detached: true,
  });
  child.on("message", (done) => {
    onProgress?.({ stage: "mining", done: Number(done) });
    if (signal?.aborted && child.connected) child.disconnect();
  });
  const [[code], reason] = await Promise.all([once(child, "exit"), text(child.stderr!)]);
  signal?.throwIfAborted();
  if (code !== 0)
    throw new DevnetError("NodeFailed", `cannot write to the ledgers: ${reason || "the process was killed"}`);
}

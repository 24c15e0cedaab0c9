import { tmpdir } from "node:os";
import { join } from "node:path";
import { isMainThread } from "node:worker_threads";
import { sleep } from "@mobilecoin-ts/runtime";
import { devnetStatus } from "../control/command-devnet.ts";
import { DevnetError } from "../error.ts";
import { findNode } from "../state/node-file.ts";
import { dataFolderIn, startNetwork } from "./start-network.ts";
import { TestNetwork } from "./test-network.ts";

/** The polling interval while a network starts, in milliseconds. */
const POLL_INTERVAL_MS = 50;

/** The environment variables that hold the worker number in Vitest, Jest and Node.js. */
const WORKER_NUMBERS = ["VITEST_POOL_ID", "JEST_WORKER_ID", "NODE_TEST_WORKER_ID"];

/** Returns the network directory for this test worker. `owner` is the id of the process that started the worker. */
export function folderForWorkerOf(owner: number): string {
  const worker = WORKER_NUMBERS.map((name) => process.env[name]).find((number) => number !== undefined);
  return join(tmpdir(), `mobilecoin-devnet-${owner}-${worker ?? 0}`);
}

/**
 * Returns this test worker's network. The network starts on first use and is shared by all test files that the worker
 * runs. Each call clears any injected faults by calling `heal`. The network stops automatically when the test run ends
 * for any reason, so there is no need to close it.
 *
 * @throws DevnetError `NodeFailed` with the reason.
 */
export async function useDevnet(): Promise<TestNetwork> {
  // Identify the test run by the parent process, because a runner may use a new process or thread for each test file.
  const owner = isMainThread ? process.ppid : process.pid;
  const directory = folderForWorkerOf(owner);
  const dataDir = dataFolderIn(directory);
  if ((await findNode(dataDir)) === undefined) {
    try {
      const child = await startNetwork({ folder: directory, topology: "single", owner });
      child.disconnect();
    } catch (error) {
      // If the runner does not number its workers, several may race to start the network. The first one wins.
      if (!(error instanceof DevnetError && error.code === "LedgerInUse")) throw error;
    }
  }
  // The network reports no nodes until it has fully started.
  while ((await devnetStatus(dataDir)).length === 0) await sleep(POLL_INTERVAL_MS);
  const network = await TestNetwork.connect(dataDir, async () => {});
  await network.heal();
  return network;
}

import { existsSync, mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DevnetError } from "../error.ts";
import { dataFolderIn, startNetwork } from "./start-network.ts";
import { TestNetwork } from "./test-network.ts";

export interface TestNetworkOptions {
  /** The number of validators and their quorum sets, such as `dense3`. Defaults to `single`. */
  readonly topology?: string;
  /** The initial block version. */
  readonly blockVersion?: number;
  /** A secret of 64 hex digits. If it is set, Fog view and Fog ledger require client tokens that are derived from it. */
  readonly fogTokenSecret?: string | undefined;
}

/**
 * Starts a new network with Fog. It runs in a child process and stores its files in a temporary directory. The process
 * is stopped and the directory is deleted when the network is closed, or when this process exits for any reason.
 *
 * @throws DevnetError `NodeFailed` with the reason.
 */
export async function createDevnet(options: TestNetworkOptions = {}): Promise<TestNetwork> {
  const { topology = "single", ...rules } = options;
  const directory = mkdtempSync(join(tmpdir(), "mobilecoin-devnet-"));
  const child = await startNetwork({ folder: directory, topology, ...rules });
  let ended: Promise<void> | undefined;
  const end = async (): Promise<void> => {
    const exited = new Promise<number | null>((resolve) => {
      if (child.exitCode !== null) resolve(child.exitCode);
      else child.once("exit", resolve);
    });
    child.ref();
    if (child.connected) child.disconnect();
    const code = await exited;
    if (code !== 0 || existsSync(directory)) {
      throw new DevnetError(
        "LeftBehind",
        `the test network did not shut down cleanly (exit code ${code}); see ${directory}`,
      );
    }
  };
  return TestNetwork.connect(dataFolderIn(directory), () => (ended ??= end()));
}

// The entry point of a test network's process. Running in a separate process isolates the network from fake timers and
// busy threads in tests. The process exits whenever its owner process exits, whatever the reason.
import { rmSync } from "node:fs";
import { reasonOf, sleep } from "@mobilecoin-ts/runtime";
import { isPortTaken } from "@mobilecoin-ts/service/ports";
import { blockVersion } from "@mobilecoin-ts/transaction";
import { Devnet } from "../devnet.ts";
import { DevnetError } from "../error.ts";
import { isAlive } from "../state/node-file.ts";
import { dataFolderIn, type NetworkProcessOptions, type NetworkProcessReply } from "./start-network.ts";

/** The interval between checks that the owner is alive, in milliseconds. */
const POLL_INTERVAL_MS = 500;

/** The number of startup attempts, since networks that start concurrently may pick the same port. */
const ATTEMPTS = 5;

function reply(message: NetworkProcessReply): Promise<void> {
  return new Promise((resolve) => {
    if (process.send === undefined || !process.connected) resolve();
    else process.send(message, () => resolve());
  });
}

async function start({
  folder,
  topology,
  blockVersion: version,
  fogTokenSecret,
}: NetworkProcessOptions): Promise<Devnet> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await Devnet.start(dataFolderIn(folder), {
        topology,
        fog: true,
        fogTokenSecret,
        anyPorts: true,
        ...(version === undefined ? {} : { blockVersion: blockVersion(version) }),
        onNodeFailure: (node, error) => process.stderr.write(`${node} has stopped: ${reasonOf(error)}\n`),
      });
    } catch (error) {
      if (!isPortTaken(error) || attempt === ATTEMPTS) throw error;
    }
  }
}

/**
 * Waits for the `owner` process to exit. If `owner` is undefined, waits for the parent process to exit or disconnect.
 */
async function ended(owner: number | undefined): Promise<void> {
  if (owner !== undefined) while (isAlive(owner)) await sleep(POLL_INTERVAL_MS);
  else if (process.connected) await new Promise<void>((resolve) => process.once("disconnect", resolve));
}

function isInUse(error: unknown): boolean {
  return error instanceof DevnetError && error.code === "LedgerInUse";
}

async function main(options: NetworkProcessOptions): Promise<void> {
  try {
    await using _ = await start(options);
    await reply({ kind: "ready" });
    await ended(options.owner);
  } catch (error) {
    // Do not delete the directory if another process is using it.
    if (isInUse(error)) throw error;
    rmSync(options.folder, { recursive: true, force: true });
    throw error;
  }
  rmSync(options.folder, { recursive: true, force: true });
}

main(JSON.parse(process.argv[2] ?? "{}")).then(
  () => process.exit(0),
  async (error: unknown) => {
    await reply({ kind: "failed", message: reasonOf(error), isInUse: isInUse(error) });
    process.exit(1);
  },
);

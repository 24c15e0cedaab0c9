import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Devnet } from "@mobilecoin-ts/devnet";
import { mobilecoin } from "../../testkit/cli/mobilecoin.ts";
import { serveLedgerArchive } from "../../testkit/ledger/serve-archive.ts";
import { readUntil, runCommand } from "./clients.ts";

/** Creates the devnet `data`, and the `ledger` and `watcher-db` of its chain, in a directory. */
export async function recordNetworkData(directory: string): Promise<void> {
  const dataDir = join(directory, "data");
  await using devnet = await Devnet.start(dataDir, { topology: "dense3", fog: false, anyPorts: true });
  const run = (line: string) => runCommand([...line.split(" "), "--data-dir", dataDir]);
  await run("account new alice");
  await run("account new bob");
  await run("send --from devnet-0 --to alice --amount 100");
  await run("send --from devnet-0 --to bob --amount 7.5");
  await run("send --from alice --to bob --amount 0.75");
  await readUntil(async () => devnet.ledger.stores.every((store) => store.blockCount() === 4n), Boolean);

  const { nodes } = devnet.plan;
  // The watcher stores each archive's location, which must not be a local path.
  await using servers = new AsyncDisposableStack();
  const archives = await Array.fromAsync(devnet.ledger.stores, async (store) => {
    const { address } = servers.use(await serveLedgerArchive(() => store));
    return `http://${address}/`;
  });
  const peers = nodes.map(({ clientPort }) => `insecure-mc://localhost:${clientPort}/`);
  const sync = ["ledger-sync", "--once", "--ledger-db", join(directory, "ledger")];
  await runCommand([...sync, "--peer", ...peers, "--tx-source-url", ...archives]);
  const sources = join(directory, "watcher.toml");
  writeFileSync(sources, archives.map((archive) => `[[sources]]\ntx_source_url = "${archive}"\n`).join(""));
  await runCommand([
    "watcher",
    "sync",
    "--sources-path",
    sources,
    "--watcher-db",
    join(directory, "watcher-db"),
  ]);
  await loseVotes(devnet);
}

/** Deletes the last node's votes, and waits until it has stored the block that will end its wait. */
async function loseVotes(devnet: Devnet): Promise<void> {
  const { name, folder, adminPort } = devnet.plan.nodes.at(-1)!;
  await devnet.stopNode(name);
  rmSync(join(folder, "sealed-block-signing-key.votes"), { recursive: true });
  await devnet.startNode(name);
  await readUntil(
    () => mobilecoin(["doctor", `insecure-mca://127.0.0.1:${adminPort}/`]),
    ({ out }) => out.includes("until its peers have decided block 4"),
  );
}

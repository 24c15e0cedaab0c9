import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Devnet } from "@mobilecoin-ts/devnet";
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
  const archives = nodes.map(({ name }) => join(dataDir, "nodes", name, "archive"));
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
}

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { Devnet, devnetAccount } from "@mobilecoin-ts/devnet";
import { connectNetwork, memoryStore, openWallet, parseNetwork } from "@mobilecoin-ts/sdk";
import { grpcTransport } from "@mobilecoin-ts/service/client";
import { z } from "zod";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { serveLedgerArchive } from "../../testkit/ledger/serve-archive.ts";
import { temporaryPostgres } from "../../testkit/postgres/temporary-postgres.ts";
import { readUntil, runCommand, startServer } from "./clients.ts";
import { MOB } from "./ledger-scenarios.ts";
import { dumpDatabase } from "./sql-dump.ts";

export const FOG_BACKUP_FILE = "fog-backup.tar";

/** The schema of `fog-expected.json`, which describes the Fog's only user. */
export const fogUserSchema = z.object({ mnemonic: z.string(), balance: z.string() });

/** Runs `mobilecoin fog run` in a host's directory, and waits until it is ready. Throws if it exits first. */
export function startFogHost(host: string): Promise<AsyncDisposable> {
  return startServer(["fog", "run", "--dir", host], /^Fog is ready/m);
}

/** Opens a wallet without a store, which knows only the `wallets.json` in a host's directory. */
export async function openFogUser(host: string, mnemonic: string, resources: AsyncDisposableStack) {
  const description = parseNetwork(readFileSync(join(host, "wallets.json"), "utf8"));
  const network = resources.adopt(
    connectNetwork(description, { fallbackTransport: grpcTransport }),
    (opened) => opened.close(),
  );
  const account = AccountKey.fromMnemonic(mnemonic, 0, description.fog);
  return resources.use(await openWallet({ account, network, store: memoryStore() }));
}

/**
 * Creates the devnet `chain`, the host directory `fog`, its backup `fog-backup.tar`, its PostgreSQL dump `fog.sql` and
 * `fog-expected.json` in a directory.
 */
export async function recordFogHost(directory: string): Promise<void> {
  await using devnet = await Devnet.start(join(directory, "chain"), {
    topology: "single",
    fog: false,
    anyPorts: true,
  });
  // The host stores the locations of its archive and its database, which must not be local paths.
  await using archive = await serveLedgerArchive(() => devnet.store);
  const [databasePort = 0, publicPort, adminPort, peerPort] = await freePorts(4);
  using postgres = temporaryPostgres(undefined, { port: databasePort });
  const host = join(directory, "fog");
  await runCommand(
    [
      ["fog", "init", "--dir", host],
      ["--network", "local", "--data-dir", devnet.dataDir],
      ["--url", `insecure-fog://localhost:${publicPort}`],
      ["--admin", `127.0.0.1:${adminPort}`],
      ["--peer-address", `127.0.0.1:${peerPort}`],
      ["--archives", `http://${archive.address}/`],
      ["--database", `postgres://postgres@127.0.0.1:${databasePort}/postgres`],
    ].flat(),
  );

  const user = await serveUser(host, devnet);
  writeFileSync(join(directory, "fog-expected.json"), JSON.stringify(user, null, 2));
  await runCommand(["fog", "backup-host", join(directory, FOG_BACKUP_FILE), "--dir", host]);
  writeFileSync(join(directory, "fog.sql"), dumpDatabase(postgres.url));
}

/** Runs the host while a new user receives one payment and sends another. */
async function serveUser(host: string, { dataDir }: Devnet): Promise<z.infer<typeof fogUserSchema>> {
  await using resources = new AsyncDisposableStack();
  resources.use(await startFogHost(host));
  const mnemonic = generateMnemonic();
  const wallet = await openFogUser(host, mnemonic, resources);
  await runCommand(
    [
      ["send", "--from", "devnet-0", "--to", String(wallet.address), "--amount", "10", "--yes"],
      ["--network", join(host, "wallets.json"), "--data-dir", dataDir],
    ].flat(),
  );
  await readUntil(async () => (await wallet.sync()).balance().total > 0n, Boolean);

  const block = await (await wallet.pay({ to: devnetAccount(1).defaultSubaddress, amount: MOB })).confirmed();
  await readUntil(async () => (await wallet.sync()).blockCount > block, Boolean);
  return { mnemonic, balance: String(wallet.snapshot.balance().total) };
}

/**
 * `npm test -- test/integration/upgrade/`: installs the previous release by its own manual, and upgrades it by the current manual while
 * payments continue. The servers' data and logs remain in .state/upgrade.
 */
import { spawnSync } from "node:child_process";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { expect, test } from "vitest";
import { readSourceLock } from "../../../apps/cli/src/commands/enclave/lock-files.ts";
import { RELEASES } from "../../../scripts/release/releases.ts";
import { readLedger } from "../../testkit/bookkeeper/read-ledger.ts";
import { readFirstHour, readProcedure, sliceProcedure } from "../../testkit/cli/procedure.ts";
import { installCommand, type Release } from "../../testkit/cli/terminal.ts";
import { otherCommit } from "../../testkit/commits/other-commit.ts";
import { hasPostgres, temporaryPostgres } from "../../testkit/postgres/temporary-postgres.ts";
import { Deployment } from "./deployment.ts";
import { FOG_FLAGS, startIngestCluster, startSeparateFog } from "./separate-fog.ts";
import { Traffic, WALLET_PORTS } from "./traffic.ts";

const root = fileURLToPath(new URL("../../..", import.meta.url));
// The procedure replaces the enclaves, so it does not apply to a release that has the current ones.
const { version, commit } = RELEASES.findLast((release) => hasOtherIngestEnclave(release.version))!;

const MC_USER_CAPACITY = "65536";
const UPGRADE = "new-enclaves.md";
const NETWORK = "wallets.json";
const NODE_NAMES = ["node1", "node2", "node3", "node4"];
const NODE_URIS = [4711, 4712, 4713, 4714].map((port) => `insecure-mc://localhost:${port}/`);
/** The flags that describe the network to wallets. */
const DESCRIBE = `--name Example --chain-id example --development-root attestation/development-root.pem --node ${NODE_URIS.join(" ")} ${FOG_FLAGS}`;

test(`an upgrade from release ${version} loses and repeats no payment`, { timeout: 1_800_000 }, async ({
  skip,
}) => {
  const hasHistory = spawnSync("git", ["cat-file", "-e", commit], { cwd: root }).status === 0;
  skip(!hasHistory, `release ${version} is not in the git history; use a full clone`);
  skip(!hasPostgres() || spawnSync("jq", ["--version"]).status !== 0, "PostgreSQL or jq is not installed");
  const previous = otherCommit(commit);
  const directory = join(root, ".state/upgrade");
  rmSync(directory, { recursive: true, force: true });
  using fogDatabase = temporaryPostgres(undefined, { settings: ["fsync = off"] });
  using walletDatabase = temporaryPostgres(undefined, { settings: ["fsync = off"] });
  using deployment = await Deployment.create(directory, previous, {
    AWS_EC2_METADATA_DISABLED: "true",
    HOME: directory,
    MC_USER_CAPACITY,
    MC_WALLET_DATABASE_URL: walletDatabase.url,
  });
  await bringUp(deployment, previous, fogDatabase.url);
  await using traffic = new Traffic(deployment);
  await traffic.start();
  const checkProgress = async (after: string) => {
    await traffic.expectProgress();
    process.stdout.write(`${traffic.paid.length} payments after ${after}\n`);
  };
  await checkProgress(`installing release ${version}`);
  await rollBackIngest(deployment, previous);
  await checkProgress("rolling back an in-place ingest upgrade");

  const follow = async (link: string, inputs: Record<string, string>) => {
    const procedure = readProcedure(link);
    for (const index of procedure.steps.keys()) {
      await deployment.follow(sliceProcedure(procedure, index, index + 1), inputs);
      await checkProgress(`${link}, code block ${index + 1}`);
    }
  };
  const listIngestUris = (...ports: number[]) =>
    ports.map((port) => deployment.mapPorts(`insecure-fog-ingest://localhost:${port}/`));
  const DATABASE_URL = fogDatabase.url;

  installCommand(directory);
  await follow(`${UPGRADE}#prepare`, {
    RELEASE: "v2",
    TRUSTED: "trusted.json",
    WATCHER_TRUSTED: "trusted.json",
    NETWORK,
    DESCRIBE: deployment.mapPorts(DESCRIBE),
    WATCHER: "watcher",
    WALLET: "wallet1",
    STANDBY: "wallet2",
  });
  await follow(`${UPGRADE}#upgrade-the-view-ledger-and-report-servers`, { DATABASE_URL, NAME: "fog" });
  await startIngestCluster(deployment, { ingest3: 4636, ingest4: 4637 });
  const cluster = listIngestUris(4646, 4647);
  await follow(`${UPGRADE}#replace-the-ingest-cluster`, {
    OLD: listIngestUris(4641, 4642).join(),
    NEW: cluster.join(),
    DATABASE_URL,
  });
  await deployment.shell("systemctl stop mobilecoin-fog-ingest-server@ingest{1,2}");
  await upgradeNodes(deployment, () => checkProgress("upgrading the consensus nodes"));
  await follow(`${UPGRADE}#check-the-result`, { NETWORK, WATCHER_DB: "watcher" });

  for (const INSTANCE of ["ingest4", "ingest3"]) {
    await follow("fog-drills.md#simulate-a-microcode-update", { INSTANCE, SEAL: `${INSTANCE}.seal` });
    await follow("sgx.md#ingest-servers", { SERVERS: cluster.join(" ") });
  }
  await follow("sgx.md#consensus-nodes", {
    NODE: "node2",
    SEALED_KEY: "node2/sealed-key",
    NETWORK,
  });
  await deployment.shell(
    "grep 'copied it from a peer' units/*@ingest3.log\ngrep 'copied it from a peer' units/*@ingest4.log",
  );
  await deployment.shell("systemctl stop mobilecoin-wallet-service@wallet1");
  await checkProgress("failing over to the wallet standby");

  // Retry every payment, including those of the previous release.
  for (const value of [...traffic.paid]) expect(await traffic.pay(value)).toBe("succeeded");
  await traffic.expectProgress();
  await traffic.finish();
  for (const node of NODE_NAMES) {
    await using ledger = LedgerStore.open(join(directory, node, "ledger"), { readOnly: true });
    await expect.poll(() => readPayments(ledger, traffic), { interval: 1_000 }).toEqual(traffic.paid);
  }
  const balance = traffic.paid.reduce((sum, value) => sum + value);
  for (const phone of traffic.phones) {
    await expect.poll(() => traffic.sync(phone), { interval: 500 }).toMatchObject({ balance });
    expect(phone.received).toEqual(traffic.paid);
  }
  await deployment.shell(
    "mobilecoin fog-ingest-client --uri insecure-fog-ingest://localhost:4646/ get-missed-block-ranges > missed.json",
  );
  expect(JSON.parse(readFileSync(join(directory, "missed.json"), "utf8"))).toEqual([]);
});

/** Stops all nodes and starts them with the new enclave. Every operator completes a step before the next one starts. */
async function upgradeNodes(deployment: Deployment, waitForPayment: () => Promise<void>): Promise<void> {
  const stopAll = readProcedure("consensus.md#stop-all-nodes-for-a-change");
  const upgrade = readProcedure(`${UPGRADE}#upgrade-the-consensus-nodes`);
  const NODES = deployment.mapPorts(NODE_URIS.join());
  const followStop = (NAME: string, start: number, end?: number) =>
    deployment.follow(sliceProcedure(stopAll, start, end), {
      NAME,
      LEDGER: join(deployment.directory, NAME, "ledger"),
      NODES,
    });
  const followUpgrade = (NAME: string, start: number, end?: number) =>
    deployment.follow(sliceProcedure(upgrade, start, end), {
      NAME,
      SEALED_KEY: join(deployment.directory, NAME, "sealed-key"),
    });

  // All client traffic comes from the wallet services.
  await deployment.shell("for N in 2 1; do systemctl stop mobilecoin-wallet-service@wallet$N; done");
  await followStop("node1", 0, 1);
  const outputs = await Promise.all(NODE_NAMES.map((name) => followStop(name, 1, 2)));
  {
    await using ledger = LedgerStore.open(join(deployment.directory, "node1/ledger"), { readOnly: true });
    for (const output of outputs) expect(output).toContain(bytesToHex(ledger.latestBlock().id));
  }

  // A network that has run without fee keys gets the ones that the changelog lists.
  const feeKeys = readFileSync(join(root, "CHANGELOG.md"), "utf8").match(/MC_FEE_\w+=\w{64}/g) ?? [];
  await deployment.shell(
    `for FILE in units/*consensus-node@*.env; do grep -q MC_FEE_ $FILE || echo export ${feeKeys.join(" ")} >> $FILE; done`,
  );
  await Promise.all(NODE_NAMES.map((name) => followUpgrade(name, 0, 1)));
  await Promise.all(NODE_NAMES.map((name) => followStop(name, 2, 3)));
  await Promise.all(NODE_NAMES.map((name) => followUpgrade(name, 1)));
  await deployment.shell("for N in 1 2; do systemctl start mobilecoin-wallet-service@wallet$N; done");
  await waitForPayment();
  await followStop("node1", 3);
}

function hasOtherIngestEnclave(release: string): boolean {
  const lock = readFileSync(join(root, "test/integration/releases", release, "enclaves.lock.json"), "utf8");
  return JSON.parse(lock).bundles["fog-ingest"].sha256 !== readSourceLock().bundles["fog-ingest"]?.sha256;
}

/** Follows a release's first hour, but runs Fog as separate servers, and a wallet service with a standby on PostgreSQL. */
async function bringUp(deployment: Deployment, release: Release, fogDatabaseUrl: string): Promise<void> {
  const manual = join(release.directory, "docs/operators");
  for (const step of readFirstHour(manual)) {
    if (step.commands.includes("mobilecoin fog run")) break;
    await deployment.run(step);
  }
  await startSeparateFog(deployment, fogDatabaseUrl);
  await deployment.shell(
    `mobilecoin network describe ${DESCRIBE} --trusted-identities trusted.json > ${NETWORK}`,
  );
  for (const port of WALLET_PORTS) {
    await deployment.run({
      isServer: true,
      commands: `export MC_PASSWORD=practice MC_NO_API_KEY=true\nmobilecoin wallet-service --network wallets.json --wallet-db wallet${port} --listen-port ${port} --no-mobilecoind --standby`,
    });
  }
}

/** Upgrades the whole ingest cluster in place, against the manual's advice, and then returns to the previous release. */
async function rollBackIngest(deployment: Deployment, previous: Release): Promise<void> {
  installCommand(deployment.directory);
  for (const server of ["ingest2", "ingest1"]) {
    const unit = `mobilecoin-fog-ingest-server@${server}`;
    await deployment.shell(
      `! systemctl restart ${unit} > /dev/null\ngrep -q 'cannot unseal the published' units/${unit}.log`,
    );
  }
  installCommand(deployment.directory, previous);
  await deployment.shell("systemctl start mobilecoin-fog-ingest-server@ingest{1,2}");
}

/** Returns the values that the user has received according to a ledger, without using any wallet code. */
function readPayments(ledger: LedgerStore, { treasury, user }: Traffic): bigint[] {
  const blocks = Array.from({ length: Number(ledger.blockCount()) }, (_, index) => [
    ledger.blockContents(BigInt(index)),
  ]);
  const holders = [treasury, user].map((key) => ({ key, subaddresses: 1 }));
  return readLedger(blocks, holders)
    .flatMap(({ outputs }) => outputs)
    .filter(({ owner }) => owner === user)
    .map(({ amount }) => amount.value);
}

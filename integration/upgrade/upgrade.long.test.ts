/**
 * `npm test -- integration/upgrade/`: installs the previous release by its own manual, and upgrades it by the current manual while
 * payments continue. The servers' data and logs remain in .state/upgrade.
 */
import { spawnSync } from "node:child_process";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { expect, test } from "vitest";
import { readSourceLock } from "../../apps/cli/src/commands/enclave/lock-files.ts";
import { RELEASES } from "../../scripts/release/releases.ts";
import { readLedger } from "../../testkit/bookkeeper/read-ledger.ts";
import { readFirstHour, readProcedure } from "../../testkit/cli/procedure.ts";
import { installCommand, type Release, type Step } from "../../testkit/cli/terminal.ts";
import { otherCommit } from "../../testkit/commits/other-commit.ts";
import { hasPostgres, temporaryPostgres } from "../../testkit/postgres/temporary-postgres.ts";
import { Deployment } from "./deployment.ts";
import { Traffic, WALLET_PORTS } from "./traffic.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
// The procedure replaces the enclaves, so it does not apply to a release that has the current ones.
const { version, commit } = RELEASES.findLast((release) => hasOtherIngestEnclave(release.version))!;

const MC_USER_CAPACITY = "65536";

/** Returns each procedure's page and inputs, in order. */
function listProcedures(deployment: Deployment, DATABASE_URL: string): [string, Record<string, string>][] {
  const ENCLAVE = "--enclave-mode worker --development-root attestation";
  const SERVERS = deployment.mapPorts(
    "insecure-fog-ingest://localhost:4646/ insecure-fog-ingest://localhost:4647/",
  );
  return [
    [
      "tasks/09-upgrade-enclave.md",
      { DATABASE_URL, ENCLAVE, MC_CHAIN_ID: "example", MC_LEDGER_DB: "node1/ledger", MC_USER_CAPACITY },
    ],
    ["drills.md#simulate-a-microcode-update", { INSTANCE: "ingest4", SEAL: "ingest4.seal" }],
    ["tasks/10-update-microcode.md#ingest-servers", { SERVERS }],
    ["drills.md#simulate-a-microcode-update", { INSTANCE: "ingest3", SEAL: "ingest3.seal" }],
    ["tasks/10-update-microcode.md#ingest-servers", { SERVERS }],
    [
      "tasks/10-update-microcode.md#consensus-nodes",
      { NODE: "node2", SEALED_KEY: "node2/sealed-key", NETWORK: "wallets.json" },
    ],
  ];
}

test(`an upgrade from release ${version} loses and repeats no payment`, { timeout: 1_800_000 }, async ({
  skip,
}) => {
  const hasHistory = spawnSync("git", ["cat-file", "-e", commit], { cwd: root }).status === 0;
  skip(!hasHistory, `release ${version} is not in the git history; use a full clone`);
  skip(!hasPostgres() || spawnSync("jq", ["--version"]).status !== 0, "PostgreSQL or jq is not installed");
  const previous = otherCommit(commit);
  const directory = join(root, ".state/upgrade");
  rmSync(directory, { recursive: true, force: true });
  using fogDatabase = temporaryPostgres();
  using walletDatabase = temporaryPostgres();
  using deployment = await Deployment.create(directory, previous, {
    AWS_EC2_METADATA_DISABLED: "true",
    HOME: directory,
    MC_USER_CAPACITY,
    DATABASE_URL: fogDatabase.url,
    MC_WALLET_DATABASE_URL: walletDatabase.url,
  });
  await bringUp(deployment, previous);
  await using traffic = new Traffic(deployment);
  await traffic.start();
  const checkProgress = async (after: string) => {
    await traffic.expectProgress();
    process.stdout.write(`${traffic.paid.length} payments after ${after}\n`);
  };
  await checkProgress(`installing release ${version}`);
  await rollBackIngest(deployment, previous);
  await checkProgress("rolling back an in-place ingest upgrade");

  installCommand(directory);
  for (const [page, inputs] of listProcedures(deployment, fogDatabase.url)) {
    const procedure = readProcedure(page);
    await deployment.openShell(procedure, inputs);
    for (const [index, step] of procedure.steps.entries()) {
      await deployment.run(step);
      if (!step.isServer && !leavesNodesStopped(step))
        await checkProgress(`${page}, code block ${index + 1}`);
    }
  }
  await deployment.shell(
    "grep 'copied it from a peer' units/*@ingest3.log\ngrep 'copied it from a peer' units/*@ingest4.log",
  );
  await deployment.shell("systemctl stop mobilecoin-wallet-service@wallet1");
  await checkProgress("failing over to the wallet standby");

  // Retry every payment, including those of the previous release.
  for (const value of [...traffic.paid]) expect(await traffic.pay(value)).toBe("succeeded");
  await traffic.expectProgress();
  await traffic.finish();
  for (const node of ["node1", "node2", "node3"]) {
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

function leavesNodesStopped({ commands }: Step): boolean {
  return (
    commands.includes("systemctl stop mobilecoin-consensus-node") &&
    !commands.includes("systemctl start mobilecoin-consensus-node")
  );
}

function hasOtherIngestEnclave(release: string): boolean {
  const lock = readFileSync(join(root, "integration/releases", release, "enclaves.lock.json"), "utf8");
  return JSON.parse(lock).bundles["fog-ingest"].sha256 !== readSourceLock().bundles["fog-ingest"]?.sha256;
}

/** Follows a release's first hour, but replaces its wallets with a service and a standby on PostgreSQL. */
async function bringUp(deployment: Deployment, release: Release): Promise<void> {
  const manual = join(release.directory, "docs/operators");
  for (const step of readFirstHour(manual)) {
    if (step.commands.includes("mobilecoin wallet-service")) break;
    await deployment.run(step);
  }
  for (const port of WALLET_PORTS) {
    await deployment.run({
      isServer: true,
      commands: `export MC_PASSWORD=practice\nmobilecoin wallet-service --network wallets.json --wallet-db wallet${port} --listen-port ${port} --no-mobilecoind --standby`,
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

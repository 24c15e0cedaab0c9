/** Injects faults into two `mobilecoin fog run` hosts. The steps share one pair of hosts, because a start is expensive. */
import { isOutstanding } from "@mobilecoin-ts/fog-ingest";
import { PeriodicTask } from "@mobilecoin-ts/service";
import { PostgresServer } from "@mobilecoin-ts/service/postgres";
import { PROBLEMS_FOUND } from "../../../../apps/cli/src/terminal/format-finding.ts";
import { eventually } from "../../../testkit/time/wait-until.ts";
import { NO_LOSS } from "../failover/check-claim.ts";
import type { Scenario, Site } from "../failover/site.ts";
import type { FogHost } from "./fog-host.ts";
import { connectClients, fetchKey } from "./public-clients.ts";
import { type Deployment, setUpHosts } from "./set-up-hosts.ts";

/** A block passes through several polling loops, and `fog status` allows a lag of five blocks. */
const BLOCK_INTERVAL_MS = 1_500;
const FAST_BLOCK_INTERVAL_MS = 50;
const EXPIRY_WINDOW = 100n;
const TIMEOUT_MS = 180_000;
const LOG_LINES = 20;
/** The longest time without a new block for any wallet, while one host works. */
const MAX_OUTAGE_SECONDS = 90;
/** This is longer than a host takes to leave service. */
const SHARED_OUTAGE_SECONDS = 40;
/** The steps during which no host works. */
const FULL_OUTAGES = new Set([start, partitionBoth, killEverything, restore]);

/** Each step's name and action, and the number of ingress keys that exist after it. */
const STEPS: readonly (readonly [string, (deployment: Deployment) => Promise<void>, number])[] = [
  ["start", start, 1],
  ["restart each host", restartEach, 1],
  ["kill host a", (deployment) => killHost(deployment, deployment.hosts[0]), 1],
  ["kill host b", (deployment) => killHost(deployment, deployment.hosts[1]), 1],
  ["cut host a from the database", (deployment) => partition(deployment, deployment.hosts[0], "database"), 1],
  ["cut host b from the chain", (deployment) => partition(deployment, deployment.hosts[1], "chain"), 1],
  ["cut both hosts from the database", partitionBoth, 1],
  ["kill one part", killPart, 1],
  ["kill everything", killEverything, 1],
  ["rotate", rotate, 2],
  ["restore", restore, 2],
];

/** Returns the scenario, which prints a line after each step. */
export function createHostsScenario(print: (line: string) => void): Scenario {
  return { name: "hosts", timeoutMs: TIMEOUT_MS, run: (site) => runSteps(site, print) };
}

async function runSteps(site: Site, print: (line: string) => void): Promise<undefined> {
  await using resources = new AsyncDisposableStack();
  const deployment = await setUpHosts(site, resources);
  for (const [name, run, keyCount] of STEPS) {
    const startedAt = performance.now();
    try {
      await run(deployment);
      await checkService(deployment);
      await checkKeys(site, name, keyCount);
      await forgetTakeovers(site);
    } catch (error) {
      for (const host of deployment.hosts)
        print(`The log of host ${host.name}:\n${host.readLog().split("\n").slice(-LOG_LINES).join("\n")}`);
      throw new Error(`${name}: ${error}`, { cause: error });
    }

    const seconds = Math.round((performance.now() - startedAt) / 1_000);
    const outage = Math.round(site.users.takeLongestOutageMs() / 1_000);
    print(`hosts: ${name} took ${seconds} s, and a wallet waited up to ${outage} s for a new block`);
    if (!FULL_OUTAGES.has(run))
      site.expect(
        `${name}: an outage of ${outage} s is within ${MAX_OUTAGE_SECONDS} s`,
        outage <= MAX_OUTAGE_SECONDS,
        true,
      );
  }
}

async function start(deployment: Deployment): Promise<void> {
  const { site, hosts, network } = deployment;
  await startHosts(hosts);
  site.startPayments(BLOCK_INTERVAL_MS, async () => [await fetchKey(network, site.chain.accounts[0]!)]);
  site.users.connect(connectClients(network));
  await waitUntilHealthy(site, hosts[0]);
}

/** The wallets are on the second host after the first restart, so at least one restart moves them. */
async function restartEach(deployment: Deployment): Promise<void> {
  const { site, hosts, network } = deployment;
  await checkService(deployment);
  site.users.takeErrors();
  const errors: string[] = [];
  // A sender fetches reports without a pause, so that a request is nearly always in flight.
  const send = () =>
    fetchKey(network, site.chain.accounts[0]!).then(
      () => undefined,
      (error: unknown) => void errors.push(`sender: ${error}`),
    );
  const sender = new PeriodicTask(send, { name: "sender", intervalMs: 0 });
  try {
    for (const host of hosts) {
      await host.stop();
      await startHosts([host]);
      await checkService(deployment);
    }
  } finally {
    await sender.close();
  }
  site.expect("errors during a rolling restart", [...errors, ...site.users.takeErrors()].join("; "), "");
}

/** A stopped host leaves the key to the other, so each host is scanning when it is killed. */
async function killHost(deployment: Deployment, host: FogHost): Promise<void> {
  await host.kill();
  await checkService(deployment);
  // The survivor reports that it has no backup.
  await deployment.hosts.find((other) => other !== host)!.complete("status", PROBLEMS_FOUND);
  await startHosts([host]);
}

/** The previous step has left both the scanning and the wallets on this host. */
async function partition(deployment: Deployment, host: FogHost, link: keyof FogHost["links"]): Promise<void> {
  const { site, hosts } = deployment;
  host.links[link].cut();
  await host.waitForHealth(503);
  await checkService(deployment);
  for (const status of await Promise.all(hosts.map((each) => each.complete("status", PROBLEMS_FOUND)))) {
    site.expect(`fog status blames the ${link}`, new RegExp(`impaired.* the ${link}`).test(status), true);
    site.expect("fog status advises a restore", status.includes("fog restore"), false);
  }

  await host.links[link].repair();
  await host.waitForHealth(200);
  await waitUntilHealthy(site, host);
}

/** The outage starts and ends at a different time for each host. */
async function partitionBoth(deployment: Deployment): Promise<void> {
  const { site, hosts } = deployment;
  const expectInService = async (seconds: number) => {
    for (let i = 0; i < seconds; i++) {
      for (const host of hosts) {
        site.expect(`/health on host ${host.name} in a shared outage`, await host.checkHealth(), 200);
        site.expect(
          `host ${host.name} serves a report in a shared outage`,
          await offerReport(deployment, host),
          true,
        );
      }
      await site.pause(1_000);
    }
  };
  const [first, second] = hosts;
  first.links.database.cut();
  await expectInService(3);
  second.links.database.cut();
  await expectInService(SHARED_OUTAGE_SECONDS);
  for (const { links } of hosts) {
    await links.database.repair();
    await expectInService(3);
  }
}

async function killPart({ site, hosts: [host], network }: Deployment): Promise<void> {
  await using direct = connectClients(network, host.ports.listen);
  const before = host.listProcesses();
  const killed = await host.kill("view");
  await Promise.all([
    fetchKey(network, site.chain.accounts[0]!, host.ports.listen),
    direct.android.fogLedger.checkKeyImages([]),
    host.waitForHealth(503),
  ]);

  await host.waitForHealth(200);
  const after = host.listProcesses();
  const others = before.filter((pid) => !killed.includes(pid) && !after.includes(pid));
  site.expect("other processes that exited with the view part", others.length, 0);
}

async function killEverything(deployment: Deployment): Promise<void> {
  const { site, hosts } = deployment;
  await Promise.all([...hosts.map((host) => host.kill()), site.postgres.kill()]);
  // After a power failure, the hosts may start before the database.
  for (const host of hosts) host.start();
  for (const host of hosts) await host.waitForLog(/database/);
  for (const host of hosts)
    site.expect(
      `host ${host.name} serves a report after a restart without the database`,
      await offerReport(deployment, host),
      false,
    );
  await site.postgres.recover();
  for (const host of hosts) await host.waitUntilReady();
}

async function rotate(deployment: Deployment): Promise<void> {
  const { site, hosts } = deployment;
  await site.dumpDatabase();
  await hosts[1].complete("rotate");
  await checkService(deployment);

  // Senders pay to both keys until the old one expires.
  for (let i = 0n; i < EXPIRY_WINDOW; i++) {
    site.chain.addBlock();
    await site.pause(FAST_BLOCK_INTERVAL_MS);
  }
  await site.waitFor(
    "the old key to finish",
    async () => (await readKeys(site)).filter(isOutstanding).length === 1,
  );
}

/** Senders pay with the last report until it expires. The dump has neither that report nor its key. */
async function loseDatabase(deployment: Deployment): Promise<void> {
  const { site, hosts } = deployment;
  await site.postgres.kill();
  for (const host of hosts)
    site.expect(
      `host ${host.name} serves a report without the database`,
      await offerReport(deployment, host),
      true,
    );
  const status = await hosts[0].complete("status", PROBLEMS_FOUND);
  site.expect("fog status shows that users can be paid", /Users can be paid +yes/.test(status), true);
  site.expect(
    "fog status shows that users see their balances",
    status.includes("still see their balances"),
    true,
  );

  while (site.chain.blockCount < site.chain.latestExpiry) {
    site.chain.addBlock();
    await site.pause(FAST_BLOCK_INTERVAL_MS);
  }
  for (const host of hosts)
    await site.waitFor(
      `host ${host.name} to withhold its expired report`,
      async () => !(await offerReport(deployment, host)),
    );
}

async function restore(deployment: Deployment): Promise<void> {
  const { site, hosts, network } = deployment;
  await loseDatabase(deployment);
  await site.users.disconnect();
  await Promise.all(hosts.map((host) => host.kill()));
  await site.postgres.recover();
  await site.restoreDatabase();
  site.expect("ingress keys in the dump", (await readKeys(site)).length, 1);

  site.users.connect(connectClients(network));
  await startHosts(hosts);
  // Without --yes, the command fails if it would lose a key or miss a block.
  await hosts[0].complete("restore");
  await site.checkUsers();
  for (const host of hosts) await waitUntilHealthy(site, host);
}

/** Returns whether a host serves a report. Senders then pay with it until it expires, so Fog must find those payments. */
function offerReport({ site: { chain }, network }: Deployment, host: FogHost): Promise<boolean> {
  return fetchKey(network, chain.accounts[0]!, host.ports.listen).then(
    (report) => {
      chain.learnReport(report);
      return true;
    },
    // The caller decides whether the host must serve one.
    () => false,
  );
}

async function startHosts(hosts: readonly FogHost[]): Promise<void> {
  for (const host of hosts) host.start();
  for (const host of hosts) await host.waitUntilReady();
}

/** Checks that senders receive a new report, and that every client finds the payments up to a later block. */
async function checkService({ site }: Deployment): Promise<void> {
  const { chain, users } = site;
  const expiry = chain.blockCount + EXPIRY_WINDOW;
  await site.waitFor("a new report from the public URL", () => chain.latestExpiry > expiry);
  await site.waitForPayments(1);
  await site.waitForClients().finally(() => users.check(NO_LOSS));
}

async function checkKeys(site: Site, step: string, count: number): Promise<void> {
  const keys = await readKeys(site);
  const paid = new Set(site.chain.payments.map(({ ingressKey }) => ingressKey));
  site.expect(`${step}: ingress keys`, keys.length, count);
  site.expect(`${step}: keys that received payments`, paid.size, count);
  site.expect(`${step}: retired keys`, keys.filter(({ retired }) => retired).length, count - 1);
  site.expect(`${step}: lost keys`, keys.filter(({ lost }) => lost).length, 0);
  site.expect(`${step}: missed ranges`, (await site.database.missedBlockRanges()).length, 0);
}

/** Makes the steps independent, because every takeover after a day's second one is delayed. */
async function forgetTakeovers({ databaseUrl }: Site): Promise<void> {
  await using session = await new PostgresServer(databaseUrl).connect();
  await session.query("UPDATE ingest_leases SET takeovers = '{}'");
}

function readKeys({ database }: Site) {
  return database.ingressKeyRecords({ includeLost: true, includeRetired: true });
}

/** Repeats `fog status` until it finds no problem, because a host may still be catching up. */
function waitUntilHealthy({ signal }: Site, host: FogHost): Promise<string> {
  return eventually(() => host.complete("status"), { timeoutMs: TIMEOUT_MS / 3, signal });
}

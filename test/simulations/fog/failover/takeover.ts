/** Scenarios in which a backup must replace a failed server, and database outages in which it must not. */
import type { Fault, IngestProcess } from "./ingest-process.ts";
import type { Scenario, Site } from "./site.ts";
import { installWriteLog, readWriteLog } from "./write-log.ts";

const FAULTS: readonly Fault[] = ["kill", "freeze", "partition"];
const MAX_TAKEOVER_SECONDS = 30;
/** Longer than a backup waits for a silent or a stalled holder. */
const OUTAGE_MS = 25_000;

/** The statements after which the active server fails, by step. */
const HOLDER_STEPS = {
  heartbeat: "heartbeat = stored.heartbeat + 1",
  block: "INSERT INTO ingested_blocks",
  expiry: "UPDATE ingress_keys SET pubkey_expiry",
  report: "INSERT INTO reports",
  commit: "COMMIT",
};

/** The statements after which the backup that is taking over fails too, by step. */
const SUCCESSOR_STEPS = {
  lock: "FOR UPDATE SKIP LOCKED",
  lease: "takeovers = CASE",
  invocation: "INSERT INTO ingest_invocations",
  report: "INSERT INTO reports",
};

/** Fails the first server that sends a statement, before it receives the response. Returns that server and the time. */
async function failAfter(site: Site, servers: readonly IngestProcess[], statement: string, fault: Fault) {
  let failure:
    | { readonly server: IngestProcess; readonly at: number; readonly done: Promise<void> }
    | undefined;
  for (const server of servers) {
    server.relay.silenceAfter(statement, 0, () => {
      for (const { relay } of servers) relay.cancelSilenceAfter();
      failure = { server, at: performance.now(), done: server.fail(fault) };
    });
  }
  const { server, at, done } = await site.waitFor(`the statement "${statement}"`, () => failure);
  await done;
  return { server, at };
}

const countInvocations = async ({ database }: Site) => (await database.ingestableRanges()).length;

async function checkOneKey(site: Site): Promise<void> {
  const keys = await site.database.ingressKeyRecords({ includeLost: true, includeRetired: true });
  site.expect("ingress keys", keys.length, 1);
  site.expect("lost or retired keys", keys.filter(({ lost, retired }) => lost || retired).length, 0);
}

async function runTakeover(
  site: Site,
  role: "holder" | "successor",
  statement: string,
  fault: Fault,
): Promise<number> {
  const cluster = await site.open("a", "b", ...(role === "successor" ? ["c"] : []));
  await installWriteLog(site.databaseUrl);
  const invocations = await waitForInvocations(site);
  const [holder, backups] = [cluster[0]!, cluster.slice(1)];
  if (role === "successor") await holder.fail("kill");
  const { server: failed, at } = await failAfter(
    site,
    role === "holder" ? [holder] : backups,
    statement,
    fault,
  );
  const successor = backups.find((server) => server !== failed)!;

  await site.waitFor("a backup to store a block and a report", async () => {
    const writes = (await readWriteLog(site.databaseUrl)).filter(({ writer }) => writer === successor.name);
    return new Set(writes.map(({ target }) => target)).size === 2;
  });
  const seconds = (performance.now() - at) / 1_000;
  site.expect(
    `a takeover of ${seconds.toFixed(1)} s is within ${MAX_TAKEOVER_SECONDS} s`,
    seconds <= MAX_TAKEOVER_SECONDS,
    true,
  );

  await failed.recover(fault);
  await site.waitFor(
    "the woken server to become a backup",
    async () => !(await failed.readStatus()).isActive,
  );
  await site.checkUsers();
  const writers = (await readWriteLog(site.databaseUrl)).map(({ writer }) => writer);
  const late = writers.slice(writers.indexOf(successor.name)).filter((writer) => writer !== successor.name);
  site.expect("blocks and reports that a replaced server stored", late.length, 0);
  // A successor that fails at its first report may already have stored a block.
  const added = (await countInvocations(site)) - invocations;
  site.expect(`${added} new invocations are at most one per takeover`, added <= cluster.length - 1, true);
  await checkOneKey(site);
  return seconds;
}

async function runOutage(site: Site, fault: "kill" | "freeze"): Promise<undefined> {
  await site.open("a", "b");
  await installWriteLog(site.databaseUrl);
  const invocations = await waitForInvocations(site);
  await site.postgres[fault]();
  await site.pause(OUTAGE_MS).finally(() => site.postgres.recover());
  await site.checkUsers();
  const writes = await readWriteLog(site.databaseUrl);
  site.expect(
    "blocks and reports that the backup stored",
    writes.filter(({ writer }) => writer !== "a").length,
    0,
  );
  site.expect("invocations", await countInvocations(site), invocations);
  await checkOneKey(site);
}

/** Returns the number of invocations once there is one. Payments can start before ingest has stored it. */
async function waitForInvocations(site: Site): Promise<number> {
  await site.waitFor("the first invocation", async () => (await countInvocations(site)) > 0);
  return countInvocations(site);
}

export const TAKEOVER_SCENARIOS: readonly Scenario[] = [
  ...(["holder", "successor"] as const).flatMap((role) =>
    Object.entries(role === "holder" ? HOLDER_STEPS : SUCCESSOR_STEPS).flatMap(([step, statement]) =>
      FAULTS.map((fault) => ({
        name: `takeover/${role}/${step}/${fault}`,
        run: (site: Site) => runTakeover(site, role, statement, fault),
      })),
    ),
  ),
  ...(["kill", "freeze"] as const).map((fault) => ({
    name: `takeover/database/${fault}`,
    run: (site: Site) => runOutage(site, fault),
  })),
];

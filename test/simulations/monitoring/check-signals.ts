/**
 * Compares the alerts and `doctor` with what wallets see: no outage without a signal that leads to its cause, and no signal
 * without an outage. The servers run in real time, and the alert rules in simulated time.
 */
import { reasonOf, sleep } from "@mobilecoin-ts/runtime";
import { eventually } from "../../testkit/time/wait-until.ts";
import type { Fault } from "./faults.ts";
import { FogDeployment } from "./fog-deployment.ts";
import { describeSignals, OperatorView, type Signal } from "./operator-view.ts";
import { WalletOracle } from "./wallet-oracle.ts";

/** The exit status of `doctor` if it finds a problem. */
const PROBLEMS_FOUND = 3;
/** The number of blocks that the network adds during a fault, which exceeds the lag of a healthy server. */
const BLOCKS_DURING_FAULT = 6;
/** The number of blocks for which a network is busy. A block range ends halfway through them. */
const BUSY_BLOCKS = 8;
/** The shortest time between blocks on a busy network, in which a block can pass through the archives and the sync. */
const BUSY_INTERVAL_MS = 1_500;
/** The simulated time for which each scrape during an outage holds. */
const ALERT_MINUTES = 6;
/** A simulated time that exceeds the `for` duration of every alert. */
const QUIET_MINUTES = 20;
/** The real time for which a wallet waits during a fault before it counts as affected. */
const WALLET_PATIENCE_MS = 6_000;
/** The real time within which servers must notice a fault or recover from it, and within which a payment must succeed. */
const DEADLINE_MS = 60_000;

export interface Injection {
  readonly fault: Fault;
  readonly mode: "kill" | "freeze";
}

interface Run {
  readonly deployment: FogDeployment;
  readonly wallets: WalletOracle;
  readonly log: (line: string) => void;
}

const startDeadline = () => AbortSignal.timeout(DEADLINE_MS);
const retry = <T>(attempt: () => Promise<T>) =>
  eventually(attempt, { timeoutMs: DEADLINE_MS, intervalMs: 500 });

/** Checks both topologies while they are healthy, injects the faults into the sharded one, and returns the failed checks. */
export async function checkSignals(
  directory: string,
  injections: readonly Injection[],
  log: Run["log"],
): Promise<string[]> {
  await using deployment = await FogDeployment.start(directory);
  await using wallets = await WalletOracle.open(deployment);
  const run = { deployment, wallets, log };
  const failures: string[] = [];
  const check = async (name: string, action: () => Promise<void>) => {
    log(name);
    try {
      await action();
    } catch (error) {
      log(`  failed: ${reasonOf(error)}`);
      failures.push(`${name}: ${reasonOf(error)}`);
    }
  };
  await check("healthy, with one process each for view and ledger", () => checkHealthy(run));
  await deployment.shard((await wallets.addBlock(startDeadline())) + BigInt(BUSY_BLOCKS / 2));
  await check("healthy, with shards and across the end of a range", () => checkHealthy(run));
  for (const injection of injections)
    await check(`${injection.mode} ${injection.fault.name}`, () => checkFault(run, injection));
  return failures;
}

/** Checks that no alert fires and that `doctor` passes, while the network is idle, then busy, and then idle again. */
async function checkHealthy({ deployment, wallets }: Run): Promise<void> {
  const view = new OperatorView(deployment.servers);
  // The servers have just started, and may still be connecting to each other.
  await retry(() => requireDoctorPasses(view));
  await recordQuietPeriod(deployment, view);
  const addBlocks = async () => {
    for (let i = 0; i < BUSY_BLOCKS; i++) {
      const interval = sleep(BUSY_INTERVAL_MS);
      await wallets.addBlock(startDeadline());
      // Fog has had no time to process the block, so every sample shows it at its worst.
      await view.record(1);
      await interval;
    }
  };
  const results = await Promise.allSettled([addBlocks(), requireDoctorPasses(view)]);
  for (const result of results) if (result.status === "rejected") throw result.reason;
  await requireWalletsWork(wallets);
  await requireDoctorPasses(view);
  await recordQuietPeriod(deployment, view);
  requireNone("alerts fired", await view.listAlerts(2 * QUIET_MINUTES + BUSY_BLOCKS));
}

/** Records an idle network once the last block has reached every server, because a held sample of any lag is a stall. */
async function recordQuietPeriod({ servers }: FogDeployment, view: OperatorView): Promise<void> {
  await retry(async () => {
    const probe = new OperatorView(servers);
    await probe.record(QUIET_MINUTES);
    requireNone("alerts fire on an idle network", await probe.listAlerts());
  });
  await view.record(QUIET_MINUTES);
}

/** Injects a fault, checks the signals, and checks that wallets work and that the signals clear after the recovery. */
async function checkFault(run: Run, { fault, mode }: Injection): Promise<void> {
  const { deployment, wallets } = run;
  const view = new OperatorView(deployment.servers);
  const components = fault.components.map((name) => deployment.findComponent(name));
  await view.record(1);
  try {
    await Promise.all(components.map((component) => component[mode]()));
    await checkOutage(run, view, fault);
  } finally {
    await Promise.all(components.map((component) => component.recover()));
    await retry(() => requireDoctorPasses(view));
    await retry(() => requireWalletsWork(wallets));
  }
  await recordQuietPeriod(deployment, view);
  requireNone("alerts still fire after the recovery", await view.listAlerts());
}

async function checkOutage({ wallets, log }: Run, view: OperatorView, fault: Fault): Promise<void> {
  // Faster blocks would outrun the published Fog key, so wallets would fail even without the fault.
  for (let i = 0; i < BLOCKS_DURING_FAULT && !fault.haltsChain; i++)
    await Promise.all([wallets.addBlock(startDeadline()), sleep(BUSY_INTERVAL_MS)]);
  const failure = await wallets.findFailure(
    AbortSignal.timeout(fault.isRedundant ? DEADLINE_MS : WALLET_PATIENCE_MS),
  );
  log(`  wallets: ${failure ?? "not affected"}`);
  if (failure === undefined && !fault.isRedundant) throw new Error("the fault did not affect wallets");
  if (failure !== undefined && fault.isRedundant)
    throw new Error(`wallets ${failure}, despite the redundancy`);
  const { alerts, problems } = await retry(async () => {
    const [alerts, { status, problems }] = await Promise.all([
      view.record(ALERT_MINUTES).then(() => view.listAlerts()),
      view.diagnose(),
    ]);
    requireLeadsTo(fault, "the alerts", alerts);
    if (status !== PROBLEMS_FOUND)
      throw new Error(`expected doctor to exit with ${PROBLEMS_FOUND}, got ${status}`);
    requireLeadsTo(fault, "doctor's problems", problems);
    return { alerts, problems };
  });
  log(`  alerts: ${describeSignals(alerts)}`);
  log(`  doctor: ${describeSignals(problems)}`);
}

/** Throws unless a signal names each failed component, and every other signal is about a server that depends on them. */
function requireLeadsTo(fault: Fault, source: string, signals: readonly Signal[]): void {
  const { components, dependents, waits } = fault;
  // The database has no admin port, so only its clients can name it.
  const isNamed = (name: string) =>
    signals.some(({ server, what, waitingFor }) =>
      name === "database" ? waitingFor === name || /database/i.test(what) : server === name,
    );
  const unnamed = components.filter((name) => !isNamed(name));
  if (unnamed.length > 0) throw new Error(`${source} do not name ${unnamed}: ${describeSignals(signals)}`);
  const misleading = signals.filter(
    ({ server, waitingFor }) =>
      (server !== undefined && !components.includes(server) && !dependents.includes(server)) ||
      (waitingFor !== undefined && !waits.some((component) => component === waitingFor)),
  );
  requireNone(`${source} point to a healthy component`, misleading);
}

async function requireDoctorPasses(view: OperatorView): Promise<void> {
  const { status, problems } = await view.diagnose();
  if (status !== 0)
    throw new Error(`expected doctor to exit with 0, got ${status}: ${describeSignals(problems)}`);
}

async function requireWalletsWork(wallets: WalletOracle): Promise<void> {
  const failure = await wallets.findFailure(startDeadline());
  if (failure !== undefined) throw new Error(`without a fault, wallets ${failure}`);
}

function requireNone(problem: string, signals: readonly Signal[]): void {
  if (signals.length > 0) throw new Error(`${problem}: ${describeSignals(signals)}`);
}

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { Devnet, devnetAccount, NetworkAccess, nodeLedgerFolder } from "@mobilecoin-ts/devnet";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { pause, systemClock } from "@mobilecoin-ts/runtime";
import { createIdempotencyKey, type OpenWallet, openWallet, SdkError } from "@mobilecoin-ts/sdk";
import { UNITS_PER_MOB } from "@mobilecoin-ts/transaction";
import { SeededRandom } from "../../../packages/protocol/scp/src/simulator/random.ts";

/** The number of funded accounts that fund the clients concurrently. */
const PAYERS = 4;
const CLIENTS = 8;

/**
 * The number of outputs that each client starts with. Having several lets a client pay without waiting for the change
 * from its previous payment.
 */
const OUTPUTS_PER_CLIENT = 4;

/** How long the load runs before the first fault and after each step, in milliseconds. */
const PHASE_MS = 3_000;

/** The time allowed for the nodes to converge after the load stops, in milliseconds. */
const SETTLE_MS = 60_000;

/** The number of times that all nodes are killed together. */
const POWER_CUTS = 3;

/** The maximum delay before a power cut, and between two node starts after it, in milliseconds. */
const JITTER_MS = 400;

/** The time allowed for a new payment to be confirmed once all nodes are running again, in milliseconds. */
const RECOVERY_MS = 60_000;

export interface NetworkTestOptions {
  readonly topology: string;
  /** Chooses the nodes that are killed, their start order and the delays. The processes' timing still varies. */
  readonly seed: number;
  /** The delay between steps, in milliseconds. */
  readonly phaseMs?: number;
  readonly log: (line: string) => void;
  readonly signal: AbortSignal;
}

export interface NetworkTestResult {
  /** The number of payments that a node accepted. */
  readonly accepted: number;
  /** The number of accepted payments that are in every node's ledger. */
  readonly confirmed: number;
  readonly blocks: bigint;
  /** The failed checks. It is empty if the run passed. */
  readonly failures: readonly string[];
  readonly seconds: number;
}

/** The status of each accepted payment, keyed by its output's public key in hex. */
type Accepted = Map<string, "accepted" | "confirmed">;

/**
 * Runs clients against a multi-process network. During the run, two nodes are killed and restarted, and a third node is
 * partitioned and reconnected. Then all nodes are killed together several times, and a random subset once. Checks for
 * halts, forks, lost payments and nodes that did not catch up.
 */
export async function networkTest(options: NetworkTestOptions): Promise<NetworkTestResult> {
  const directory = mkdtempSync(join(tmpdir(), "network-test-"));
  const started = performance.now();
  try {
    const run = await injectFaultsUnderLoad(directory, options);
    return { ...run, seconds: (performance.now() - started) / 1000 };
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

async function injectFaultsUnderLoad(
  directory: string,
  { topology, seed, phaseMs = PHASE_MS, log, signal }: NetworkTestOptions,
): Promise<Omit<NetworkTestResult, "seconds">> {
  const failures: string[] = [];
  await using devnet = await Devnet.start(directory, {
    topology,
    processes: true,
    anyPorts: true,
    onNodeFailure: (node, error) => failures.push(`${node} exited unexpectedly: ${describe(error)}`),
  });
  const { nodes } = devnet.plan;
  const clients = await Promise.all(
    Array.from({ length: CLIENTS }, async (_, i) => ({
      account: AccountKey.random(),
      ledger: await NetworkAccess.open(devnet.plan, i),
    })),
  );
  try {
    await fund(devnet, clients);
    const accepted: Accepted = new Map();
    const stopping = new AbortController();
    const abandoning = new AbortController();
    const paying = clients.map(async ({ account, ledger }, i) => {
      await using wallet = await openWallet({ account, network: ledger, tombstoneDistance: 1000n });
      await payContinuously(wallet, clients[(i + 1) % CLIENTS]!.account, {
        accepted,
        failures,
        until: AbortSignal.any([stopping.signal, signal]),
        abandon: AbortSignal.any([abandoning.signal, signal]),
      });
    });
    const pausePhase = () => pause(systemClock, phaseMs, signal);
    await pausePhase();
    for (const victim of [nodes[1]!, nodes[2]!]) {
      log(`${victim.name}: SIGKILL, after ${accepted.size} payments`);
      await devnet.killNode(victim.name);
      await pausePhase();
      await devnet.startNode(victim.name);
      log(`${victim.name}: restarted, after ${accepted.size} payments`);
      await pausePhase();
    }
    const cut = nodes[3] ?? nodes[0]!;
    log(`${cut.name}: partitioned, after ${accepted.size} payments`);
    await devnet.partition([cut.name]);
    await pausePhase();
    await devnet.heal();
    log(`${cut.name}: reconnected, after ${accepted.size} payments`);
    await pausePhase();
    const random = new SeededRandom(seed);
    const names = nodes.map(({ name }) => name);
    const subset = random.shuffled(names).slice(0, random.integer(2, Math.max(2, names.length - 1)));
    for (const victims of random.shuffled([subset, ...Array.from({ length: POWER_CUTS }, () => names)])) {
      if (signal.aborted) break;
      await cutPower(devnet, victims, { random, lateMs: phaseMs, log, signal });
      const restartedAt = performance.now();
      if (await waitForNewPayment(devnet, accepted, signal)) {
        log(
          `all nodes have a new payment ${Math.round(performance.now() - restartedAt)} ms after the last start`,
        );
        continue;
      }
      failures.push(`the network did not continue after ${victims.join(", ")} were killed together`);
      abandoning.abort();
      break;
    }
    stopping.abort();
    const deadline = setTimeout(() => abandoning.abort(), SETTLE_MS);
    await Promise.all(paying).finally(() => clearTimeout(deadline));
    await settle(devnet, failures, log, signal);
    const before = await devnet.status();
    if (new Set(before.map(({ lastBlockId }) => lastBlockId)).size > 1)
      failures.push("nodes have different last blocks");
    const ledgers = await compareLedgers(devnet, accepted, failures);
    return { accepted: accepted.size, failures, ...ledgers };
  } finally {
    await Promise.all(clients.map(({ ledger }) => ledger.close()));
  }
}

interface PowerCut extends Pick<NetworkTestOptions, "log" | "signal"> {
  readonly random: SeededRandom;
  /** The time for which the other nodes run without the last one, in milliseconds. */
  readonly lateMs: number;
}

/** Kills the nodes at the same instant, and restarts them in a random order, the last one late. */
async function cutPower(
  devnet: Devnet,
  victims: readonly string[],
  { random, lateMs, log, signal }: PowerCut,
): Promise<void> {
  const early = random.shuffled(victims);
  const late = early.pop()!;
  await pause(systemClock, random.integer(0, JITTER_MS), signal);
  await Promise.all(victims.map((name) => devnet.killNode(name)));
  const heights = devnet.ledger.stores.map((store) => store.blockCount()).join(", ");
  log(`SIGKILL together, with ${heights} blocks; starting ${early.join(", ")}, and later ${late}`);
  let delayMs = 0;
  await Promise.all(
    early.map(async (name) => {
      delayMs += random.integer(0, JITTER_MS);
      await pause(systemClock, delayMs, signal);
      await devnet.startNode(name);
    }),
  );
  await pause(systemClock, lateMs, signal);
  await devnet.startNode(late);
}

/** Returns whether a payment that is accepted after this call reaches every ledger within `RECOVERY_MS`. */
async function waitForNewPayment(devnet: Devnet, accepted: Accepted, signal: AbortSignal): Promise<boolean> {
  const earlier = accepted.size;
  const deadline = performance.now() + RECOVERY_MS;
  const isInAllLedgers = (key: string): boolean =>
    devnet.ledger.stores.every((store) => store.containsTxOutPublicKey(Buffer.from(key, "hex")));
  while (![...accepted.keys()].slice(earlier).some(isInAllLedgers)) {
    if (performance.now() > deadline || signal.aborted) return false;
    await pause(systemClock, 50, signal);
  }
  return true;
}

interface Client {
  readonly account: AccountKey;
}

async function fund(devnet: Devnet, clients: readonly Client[]): Promise<void> {
  await Promise.all(
    Array.from({ length: PAYERS }, async (_, p) => {
      await using payer = await openWallet({ account: devnetAccount(p), network: devnet.ledger });
      const own = clients.filter((_, i) => i % PAYERS === p);
      for (let round = 0; round < OUTPUTS_PER_CLIENT; round++) {
        for (const { account } of own) {
          const payment = await payer.pay(
            { to: account.defaultSubaddress, amount: 100n * UNITS_PER_MOB },
            { idempotencyKey: createIdempotencyKey() },
          );
          await payment.confirmed();
        }
      }
    }),
  );
}

interface Load {
  readonly accepted: Accepted;
  readonly failures: string[];
  /** Stops new payments. */
  readonly until: AbortSignal;
  /** Stops waiting for a pending payment, which a halted network would never confirm. */
  readonly abandon: AbortSignal;
}

/** Sends payments until aborted, waiting for each to be confirmed before sending the next. */
async function payContinuously(
  wallet: OpenWallet,
  to: AccountKey,
  { accepted, failures, until, abandon }: Load,
): Promise<void> {
  while (!until.aborted) {
    try {
      const payment = await wallet.pay(
        { to: to.defaultSubaddress, amount: UNITS_PER_MOB },
        { idempotencyKey: createIdempotencyKey(), signal: abandon },
      );
      const key = bytesToHex(payment.transactionOutputs.find(({ role }) => role === "payee")!.publicKey);
      accepted.set(key, "accepted");
      await payment.confirmed({ signal: abandon });
      accepted.set(key, "confirmed");
    } catch (error) {
      if (abandon.aborted) {
        failures.push("a client gave up on a pending payment");
        return;
      }
      if (error instanceof SdkError && (error.retryable || error.code === "InsufficientFunds")) {
        await pause(systemClock, 100, until);
        await wallet.sync();
      } else {
        failures.push(`a client failed: ${describe(error)}`);
        return;
      }
    }
  }
}

/** Waits until all nodes are running and have the same latest block. */
async function settle(
  devnet: Devnet,
  failures: string[],
  log: (line: string) => void,
  signal: AbortSignal,
): Promise<void> {
  const deadline = performance.now() + SETTLE_MS;
  const start = performance.now();
  for (;;) {
    const status = await devnet.status();
    const ids = new Set(status.map(({ lastBlockId }) => lastBlockId));
    if (ids.size === 1 && status.every(({ running }) => running)) {
      log(
        `all ${status.length} nodes at block ${(status[0]?.blockCount ?? 0n) - 1n}, ${Math.round(performance.now() - start)} ms after the load stopped`,
      );
      return;
    }
    if (performance.now() > deadline || signal.aborted) {
      const seen = status.map(
        ({ name, blockCount, lastBlockId }) => `${name} ${blockCount} ${lastBlockId?.slice(0, 8)}`,
      );
      failures.push(`the nodes did not converge: ${seen.join(", ")}`);
      return;
    }
    await pause(systemClock, 200, signal);
  }
}

/** Reads every node's ledger from disk and checks for forks and missing payments. */
async function compareLedgers(
  devnet: Devnet,
  accepted: Accepted,
  failures: string[],
): Promise<{ readonly confirmed: number; readonly blocks: bigint }> {
  let blocks = 0n;
  let confirmed = accepted.size;
  let first: string[] | undefined;
  for (const node of devnet.plan.nodes) {
    const store = LedgerStore.open(nodeLedgerFolder(node), { readOnly: true });
    try {
      const ids = Array.from({ length: Number(store.blockCount()) }, (_, i) =>
        bytesToHex(store.block(BigInt(i)).id),
      );
      first ??= ids;
      const shared = Math.min(ids.length, first.length);
      if (ids.slice(0, shared).join() !== first.slice(0, shared).join())
        failures.push(`FORK: ${node.name} has different blocks`);
      blocks = store.blockCount();
      const missing = [...accepted.keys()].filter(
        (key) => !store.containsTxOutPublicKey(Buffer.from(key, "hex")),
      );
      if (missing.length > 0) failures.push(`${node.name} is missing ${missing.length} accepted payments`);
      confirmed = Math.min(confirmed, accepted.size - missing.length);
    } finally {
      await store.close();
    }
  }
  return { confirmed, blocks };
}

function describe(error: unknown): string {
  return error instanceof Error ? `${error.name}: ${error.message}` : String(error);
}

import { type Devnet, NetworkAccess } from "@mobilecoin-ts/devnet";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import type { Payment } from "./prepared-ledger.ts";

/** The default number of client connections. */
const CLIENTS = 16;

const POLL_MS = 2;

/** The parts of a network that a load test uses. */
export interface LoadTarget extends Pick<Devnet, "plan" | "store" | "ledger"> {
  status(): Promise<readonly { readonly cpuMs: number | undefined }[]>;
}

/** The times for a single payment to be accepted, to reach one ledger and to reach all ledgers, in milliseconds. */
export interface LonePayment {
  readonly acceptedMs: number;
  readonly confirmedMs: number;
  readonly everywhereMs: number;
}

export async function payAndWait(devnet: Devnet, payment: Payment): Promise<LonePayment> {
  const start = performance.now();
  const outcome = await devnet.ledger.propose(payment.tx);
  if (!outcome.accepted) throw new Error(`a payment was rejected: ${outcome.result}`);
  const acceptedMs = performance.now() - start;
  await until(() => devnet.ledger.stores.some((store) => holds(store, payment)));
  const confirmedMs = performance.now() - start;
  await until(() => devnet.ledger.stores.every((store) => holds(store, payment)));
  return { acceptedMs, confirmedMs, everywhereMs: performance.now() - start };
}

export interface Round {
  /** The total CPU time of all nodes, in milliseconds. */
  readonly cpuMs: number;
  /** The CPU time of this process, which runs the clients. */
  readonly clientMs: number;
  /** The time until the last payment reached a ledger. */
  readonly seconds: number;
  readonly latenciesMs: readonly number[];
  readonly blocks: number;
}

/** Submits payments as fast as the network accepts them, and waits until they are in all ledgers. */
export async function load(
  devnet: LoadTarget,
  payments: readonly Payment[],
  connections = CLIENTS,
): Promise<Round> {
  const clients = await Promise.all(
    Array.from({ length: connections }, (_, i) => NetworkAccess.open(devnet.plan, i)),
  );
  try {
    await Promise.all(clients.map((client) => client.attest()));
    const blocksBefore = devnet.store.blockCount();
    const cpuBefore = await cpuOf(devnet);
    const clientBefore = process.cpuUsage();
    const start = performance.now();
    const latencies = new Map<Payment, number>();
    const submitted = new Map<Payment, number>();
    const queue = [...payments];
    const submitting = clients.map(async (client) => {
      for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
        submitted.set(next, performance.now());
        const outcome = await client.propose(next.tx);
        if (!outcome.accepted) throw new Error(`a payment was rejected: ${outcome.result}`);
      }
    });
    const { stores } = devnet.ledger;
    const counts = new Map<LedgerStore, bigint>();
    const watching = until(() => {
      // Poll only the block count until it changes, to avoid competing with the nodes for CPU time.
      const grown = stores.filter((store) => counts.get(store) !== store.blockCount());
      for (const store of grown) {
        counts.set(store, store.blockCount());
        for (const [payment, at] of submitted) {
          if (!latencies.has(payment) && holds(store, payment))
            latencies.set(payment, performance.now() - at);
        }
      }
      return latencies.size === payments.length;
    });
    await Promise.all([...submitting, watching]);
    const seconds = (performance.now() - start) / 1000;
    const { user, system } = process.cpuUsage(clientBefore);
    await until(() =>
      payments.every((payment) => devnet.ledger.stores.every((store) => holds(store, payment))),
    );
    const cpuMs = (await cpuOf(devnet)) - cpuBefore;
    return {
      cpuMs,
      clientMs: (user + system) / 1000,
      seconds,
      latenciesMs: [...latencies.values()],
      blocks: Number(devnet.store.blockCount() - blocksBefore),
    };
  } finally {
    await Promise.all(clients.map((client) => client.close()));
  }
}

export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.floor(sorted.length / 2)] ?? 0;
}

async function cpuOf(devnet: LoadTarget): Promise<number> {
  return (await devnet.status()).reduce((sum, { cpuMs = 0 }) => sum + cpuMs, 0);
}

function holds(store: LedgerStore, { outputPublicKey }: Payment): boolean {
  return store.containsTxOutPublicKey(outputPublicKey);
}

async function until(condition: () => boolean): Promise<void> {
  const deadline = performance.now() + 120_000;
  while (!condition()) {
    if (performance.now() > deadline)
      throw new Error("a payment did not reach the ledgers within two minutes");
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}

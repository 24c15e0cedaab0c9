/** Measures how the service's costs depend on the length of its history and on its number of accounts. */
import { encodePrintable } from "@mobilecoin-ts/account";
import { sleep } from "@mobilecoin-ts/runtime";
import { MAX_INPUTS, MAX_OUTPUTS } from "@mobilecoin-ts/transaction";
import { z } from "zod";
import { accountIdOf } from "../../packages/wallet/service/src/model/txo-id.ts";
import { median } from "../../test/testkit/runs/median.ts";
import { EXCHANGE, MOB, STRANGER } from "./bench-service.ts";
import type { Command } from "./measured-service.ts";
import { ServiceProcess } from "./service-process.ts";

const MAX_HISTORY_RATIO = 1.5;
const MAX_BLOCK_RATIO = 2;
const MAX_DELAY_MS = 200;

const SESSIONS = 3;
const ROUNDS = 7;
const PAGE_SIZE = 100;

/** The SDK's minimum time between two saves. Blocks that follow a start more quickly would be too cheap. */
const SAVE_INTERVAL_MS = 10_000;

const ACCOUNT = { account_id: accountIdOf(EXCHANGE.defaultSubaddress) };

/** One row of the results. It has a limit on either its value or its ratio to the baseline, or no limit. */
export interface Result {
  readonly name: string;
  readonly baseline?: number;
  readonly value: number;
  readonly maxRatio?: number;
  readonly maxValue?: number;
}

const logResult = z.object({ transaction_log: z.object({ id: z.string(), status: z.string() }) });
const inputsResult = z.object({
  txo_ids: z.array(z.string()).length(MAX_INPUTS),
  txo_map: z.record(z.string(), z.object({ value: z.string() })),
});
const fullPage = z.array(z.unknown()).length(PAGE_SIZE);

/** The timed steps. Each returns its duration in milliseconds. The pages of outputs and logs are from the past history. */
const STEPS: Record<string, (service: ServiceProcess) => Promise<number>> = {
  withdraw,
  "process a block": async (service) => (await measure(service, "deposit"))[0]!,
  "read a page of outputs": (service) => readOutputs(service, { status: "spent" }),
  "read a page of unspent outputs": (service) => readOutputs(service, { status: "unspent", token_id: "0" }),
  "read a page of outputs by block": (service) => readOutputs(service, { max_received_block_index: "500" }),
  "read a page of logs": (service) => {
    const params = { ...ACCOUNT, max_block_index: "500", limit: PAGE_SIZE };
    return time(() =>
      service.call("get_transaction_logs", params, z.object({ transaction_log_ids: fullPage })),
    );
  },
  "read a page of deposits": (service) =>
    time(async () => {
      const response = await fetch(new URL(`/deposits?limit=${PAGE_SIZE}`, service.url));
      z.object({ deposits: fullPage }).parse(await response.json());
    }),
};

/**
 * Compares the exchanges in two directories.
 *
 * @param unpagedMs The time after which the client stops reading an unpaged list.
 */
export async function compareHistories(directories: readonly string[], unpagedMs: number): Promise<Result[]> {
  const samples = directories.map(() => new Map<string, number[]>());
  const note = (side: number, name: string, value = Number.NaN) =>
    samples[side]!.set(name, [...(samples[side]!.get(name) ?? []), value]);
  const noteDelay = async (side: number, service: ServiceProcess, name: string) =>
    note(side, `longest delay: ${name} (ms)`, (await measure(service, "delay"))[0]);
  for (let session = 1; session <= SESSIONS; session++) {
    process.stderr.write(`measuring session ${session} of ${SESSIONS} ...\n`);
    await using running = new AsyncDisposableStack();
    const services: ServiceProcess[] = [];
    for (const directory of directories) services.push(running.use(await start(directory)));
    for (const [side, service] of services.entries())
      note(side, "open (ms)", (await measure(service, "open"))[0]);
    // Alternating between the sizes exposes both to the same machine load. The first round warms up.
    for (let round = 0; round <= ROUNDS; round++) {
      for (const [name, step] of Object.entries(STEPS)) {
        for (const [side, service] of services.entries()) {
          const duration = await step(service);
          if (round > 0) note(side, `${name} (ms)`, duration);
          await noteDelay(side, service, name);
        }
      }
    }
    for (const [side, service] of services.entries()) {
      const [memory, heap] = await measure(service, "memory");
      note(side, "private memory (MB)", memory);
      note(side, "heap (MB)", heap);
      await payLargest(service);
      await noteDelay(side, service, `pay with ${MAX_INPUTS} inputs and ${MAX_OUTPUTS} outputs`);
      if (session < SESSIONS) continue;
      for (const method of ["get_txos", "get_transaction_logs"]) {
        process.stderr.write(`reading all of ${method} ...\n`);
        await readUnpaged(service, method, unpagedMs);
        await noteDelay(side, service, `unpaged ${method}`);
      }
      note(side, "heap after the unpaged lists (MB)", (await measure(service, "memory"))[1]);
    }
  }
  const results = Array.from(samples[0]!.keys(), (name): Result => {
    const isDelay = name.startsWith("longest delay");
    const [baseline = 0, value = 0] = samples.map((side) =>
      isDelay ? Math.max(...side.get(name)!) : median(side.get(name)!),
    );
    return {
      name,
      baseline,
      value,
      ...(isDelay ? { maxValue: MAX_DELAY_MS } : { maxRatio: MAX_HISTORY_RATIO }),
    };
  });
  return results.sort((a, b) => (a.maxValue ?? 0) - (b.maxValue ?? 0));
}

/** Measures a service that has many empty accounts. */
export async function measureAccounts(directory: string): Promise<Result[]> {
  process.stderr.write("measuring accounts ...\n");
  await using service = await start(directory);
  await sleep(SAVE_INTERVAL_MS);
  const rounds: number[][] = [];
  for (let round = 0; round < ROUNDS; round++)
    rounds.push([...(await measure(service, "block")), ...(await measure(service, "delay"))]);
  const column = (index: number) => rounds.map((round) => round[index]!);
  return [
    {
      name: "block, against bare checks (ms of CPU time)",
      value: median(column(0)),
      baseline: median(column(1)),
      maxRatio: MAX_BLOCK_RATIO,
    },
    { name: "longest delay: block (ms)", value: Math.max(...column(2)), maxValue: MAX_DELAY_MS },
    { name: "open (ms)", value: (await measure(service, "open"))[0]! },
    { name: "private memory (MB)", value: (await measure(service, "memory"))[0]! },
  ];
}

function start(directory: string): Promise<ServiceProcess> {
  return ServiceProcess.start("measured-service.ts", [directory]);
}

async function measure(service: ServiceProcess, command: Command): Promise<number[]> {
  return z.array(z.number()).parse(await service.request(command));
}

async function time(work: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await work();
  return performance.now() - start;
}

function withdraw(service: ServiceProcess): Promise<number> {
  return pay(service, {
    recipient_public_address: encodePrintable({ kind: "publicAddress", address: STRANGER }),
    amount: { value: String(MOB / 100n), token_id: "0" },
  });
}

/** Makes the largest possible payment. The exchange pays itself, so that it keeps its number of unspent outputs. */
async function payLargest(service: ServiceProcess): Promise<void> {
  const params = { ...ACCOUNT, status: "unspent", limit: MAX_INPUTS };
  const inputs = await service.call("get_txos", params, inputsResult);
  const total = Object.values(inputs.txo_map).reduce((sum, { value }) => sum + BigInt(value), 0n);
  // The remainder pays the fee, and leaves some change as the last output.
  const value = String((total - MOB / 1000n) / BigInt(MAX_OUTPUTS - 1));
  await pay(service, {
    input_txo_ids: inputs.txo_ids,
    addresses_and_amounts: Array.from({ length: MAX_OUTPUTS - 1 }, (_, i) => [
      encodePrintable({ kind: "publicAddress", address: EXCHANGE.subaddress(BigInt(i)) }),
      { value, token_id: "0" },
    ]),
  });
}

/** Returns the time until a payment was submitted, once that payment has succeeded. */
async function pay(service: ServiceProcess, terms: object): Promise<number> {
  const order = { ...ACCOUNT, ...terms, idempotency_key: crypto.randomUUID() };
  const start = performance.now();
  let log = (await service.call("build_and_submit_transaction", order, logResult)).transaction_log;
  const duration = performance.now() - start;
  while (log.status === "pending") {
    await sleep(50);
    log = (await service.call("get_transaction_log", { transaction_log_id: log.id }, logResult))
      .transaction_log;
  }
  if (log.status !== "succeeded") throw new Error(`a withdrawal ended as ${log.status}`);
  return duration;
}

function readOutputs(service: ServiceProcess, filter: object): Promise<number> {
  const params = { ...ACCOUNT, ...filter, limit: PAGE_SIZE };
  return time(() => service.call("get_txos", params, z.object({ txo_ids: fullPage })));
}

/** Reads a whole list, and discards it as it arrives. */
async function readUnpaged(service: ServiceProcess, method: string, limitMs: number): Promise<void> {
  const deadline = performance.now() + limitMs;
  let length = 0;
  for await (const chunk of (await service.post(method, ACCOUNT)).body ?? []) {
    length += chunk.length;
    if (performance.now() > deadline) return;
  }
  if (length < 100_000) throw new Error(`${method} failed: expected a long list, got ${length} bytes`);
}

/** Applies a steady load to a wallet service in its own process, and samples that process's memory. */
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey, encodePrintable, generateMnemonic } from "@mobilecoin-ts/account";
import { Devnet, devnetAccount } from "@mobilecoin-ts/devnet";
import { sleep } from "@mobilecoin-ts/runtime";
import { createIdempotencyKey, openWallet } from "@mobilecoin-ts/sdk";
import { z } from "zod";
import { ServiceProcess } from "./service-process.ts";

const MOB = 10n ** 12n;
const CUSTOMERS = 1_000;
const DEPOSITS_PER_PAYMENT = 4;
const DEPOSIT_INTERVAL_MS = 2_000;
const WITHDRAWAL_INTERVAL_MS = 2_000;
const READ_INTERVAL_MS = 100;
const MIN_SAMPLES = 8;
const MAX_SAMPLE_INTERVAL_MS = 60_000;

export interface MemorySample {
  readonly seconds: number;
  readonly deposits: number;
  readonly withdrawals: number;
  readonly reads: number;
  /** The heap size after garbage collection, in MB. */
  readonly heap: number;
  /** The size of buffers and WebAssembly memory, in MB. */
  readonly external: number;
  /** The resident memory in MB, including the mapped ledger and store pages that the service has read. */
  readonly resident: number;
  /** The part of `resident` that is not backed by files, in MB. Only Linux reports this separately. */
  readonly anonymous: number;
  /** The memory that V8 has committed for the heap, including its unused part, in MB. */
  readonly committed: number;
}

const usage = z.object({
  heapUsed: z.number(),
  external: z.number(),
  rss: z.number(),
  heapTotal: z.number(),
  fileBacked: z.number(),
});
const withLog = z.object({ transaction_log: z.object({ id: z.string(), status: z.string() }) });
const feedPage = z.object({ deposits: z.array(z.object({ cursor: z.string() })) });

/** Runs the load for a number of minutes. @throws Error if a request or a withdrawal fails */
export async function soak(minutes: number, onSample: (sample: MemorySample) => void): Promise<void> {
  using directory = mkdtempDisposableSync(join(tmpdir(), "wallet-service-soak-"));
  await using resources = new AsyncDisposableStack();
  const devnet = resources.use(
    await Devnet.start(join(directory.path, "network"), { topology: "single", fog: false, anyPorts: true }),
  );
  const bank = await openWallet({ network: devnet.ledger, account: devnetAccount(3) });
  resources.defer(() => bank.close());
  const service = resources.use(
    await ServiceProcess.start("soak-service.ts", [directory.path, JSON.stringify(devnet.plan)]),
  );

  const mnemonic = generateMnemonic();
  const exchange = AccountKey.fromMnemonic(mnemonic);
  const payee = encodePrintable({ kind: "publicAddress", address: AccountKey.random().defaultSubaddress });
  const counts = { deposits: 0, withdrawals: 0, reads: 0 };
  const params = { mnemonic, next_subaddress_index: String(CUSTOMERS) };
  const imported = await service.call(
    "import_account",
    params,
    z.object({ account: z.object({ id: z.string() }) }),
  );
  const account = { account_id: imported.account.id };

  let paidIn = 0;
  const deposit = async () => {
    const payees = Array.from({ length: DEPOSITS_PER_PAYMENT }, () => ({
      to: exchange.subaddress(BigInt(paidIn++ % CUSTOMERS)),
      amount: MOB / 100n,
    }));
    await (await bank.pay(payees, { idempotencyKey: createIdempotencyKey() })).confirmed();
  };
  const withdraw = async () => {
    if (counts.deposits === 0) return;
    const amount = { value: String(MOB / 200n), token_id: "0" };
    const order = {
      ...account,
      recipient_public_address: payee,
      amount,
      idempotency_key: `soak ${counts.withdrawals}`,
    };
    let log = (await service.call("build_and_submit_transaction", order, withLog)).transaction_log;
    while (log.status === "pending") {
      await sleep(READ_INTERVAL_MS);
      log = (await service.call("get_transaction_log", { transaction_log_id: log.id }, withLog))
        .transaction_log;
    }
    if (log.status !== "succeeded")
      throw new Error(`withdrawal ${counts.withdrawals} ended as ${log.status}`);
    counts.withdrawals++;
  };
  let query = "";
  const read = async () => {
    const { deposits } = feedPage.parse(
      await (await fetch(new URL(`/deposits${query}`, service.url))).json(),
    );
    for (const { cursor } of deposits) query = `?after=${encodeURIComponent(cursor)}`;
    counts.deposits += deposits.length;
    await service.call("get_account_status", account, z.unknown());
    await service.call("get_transaction_logs", { ...account, limit: 10 }, z.unknown());
    counts.reads += 3;
  };

  const start = performance.now();
  const durationMs = minutes * 60_000;
  const sample = async () => {
    const { heapUsed, heapTotal, external, rss, fileBacked } = usage.parse(await service.request("measure"));
    const seconds = Math.round((performance.now() - start) / 1_000);
    onSample({
      seconds,
      ...counts,
      heap: megabytes(heapUsed),
      external: megabytes(external),
      resident: megabytes(rss),
      anonymous: megabytes(rss - fileBacked),
      committed: megabytes(heapTotal),
    });
  };
  const repeat = async (intervalMs: number, task: () => Promise<void>) => {
    while (performance.now() - start < durationMs) await Promise.all([task(), sleep(intervalMs)]);
  };
  await Promise.all([
    repeat(DEPOSIT_INTERVAL_MS, deposit),
    repeat(WITHDRAWAL_INTERVAL_MS, withdraw),
    repeat(READ_INTERVAL_MS, read),
    repeat(Math.min(durationMs / MIN_SAMPLES, MAX_SAMPLE_INTERVAL_MS), sample),
  ]);
  await sample();
}

function megabytes(bytes: number): number {
  return Math.round(bytes / 100_000) / 10;
}

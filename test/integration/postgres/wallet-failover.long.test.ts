import { once } from "node:events";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { sleep } from "@mobilecoin-ts/runtime";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { acceptLostWrites, startWalletService, type WalletService } from "@mobilecoin-ts/wallet-service";
import { expect, test } from "vitest";
import { z } from "zod";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import {
  FEE,
  ledgerOfStrangers,
  MOB,
  synced,
} from "../../../packages/wallet/service/src/testing/test-engine.ts";
import { readLedger } from "../../testkit/bookkeeper/read-ledger.ts";
import { type Relay, startRelay } from "../../testkit/network/relay.ts";
import { hasPostgres, temporaryPostgres } from "../../testkit/postgres/temporary-postgres.ts";

/** Withdrawal N loses its service after N writes to the database. */
const WITHDRAWALS = 6;
const WRITE = "ON CONFLICT (name)";

const Response = z.object({
  result: z.object({ transaction_log: z.object({ status: z.string() }) }).optional(),
  error: z.object({ data: z.object({ code: z.string() }) }).optional(),
});

/** Two machines that restart their service as a standby whenever it loses the lease. */
class Pair implements AsyncDisposable {
  #active: { readonly service: WalletService; readonly relay: Relay } | undefined;
  readonly #stop = new AbortController();
  readonly #running: Promise<unknown>;

  constructor(port: number, folder: string, network: MemoryLedger) {
    this.#running = Promise.all(
      [0, 1].map((index) => this.#run(port, join(folder, `machine${index}`), network)),
    );
  }

  async active() {
    while (this.#active?.service.leaseLost.aborted !== false) await Promise.race([sleep(20), this.#running]);
    return this.#active;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#stop.abort();
    await this.#running;
  }

  async #run(port: number, folder: string, network: MemoryLedger): Promise<void> {
    const { signal } = this.#stop;
    while (!signal.aborted) {
      using relay = await startRelay(port);
      const database = { url: `postgres://postgres@127.0.0.1:${relay.port}/postgres`, leaseMs: 3_000 };
      try {
        await using service = await startWalletService({
          ...{
            folder,
            database,
            network,
            passphrase: "green cup",
            scryptCostLog2: 4,
            port: 0,
            noApiKey: true,
          },
          standby: { signal },
        });
        this.#active = { service, relay };
        if (!signal.aborted) await once(AbortSignal.any([signal, service.leaseLost]), "abort");
      } catch (error) {
        if (!signal.aborted && !/lost the lease/.test(String(error))) throw error;
      }
    }
  }
}

test("each withdrawal is paid once, although the service and its database fail over", async ({ skip }) => {
  skip(!hasPostgres(), "PostgreSQL is not installed");
  using directory = mkdtempDisposableSync(join(tmpdir(), "wallet-failover-"));
  const [port = 0] = await freePorts(1);
  using postgres = temporaryPostgres(undefined, { port, settings: ["fsync = off"] });
  const [exchange, customers] = [AccountKey.random(), AccountKey.random()];
  const network = ledgerOfStrangers();
  network.fund(exchange.defaultSubaddress, Array<bigint>(WITHDRAWALS).fill(10n * MOB));
  await using pair = new Pair(port, directory.path, network);
  const { id } = await (await pair.active()).service.engine.importAccount({ accountKey: exchange });
  const replica = postgres.startLaggingReplica();

  /** Repeats a withdrawal until it is confirmed. A service that has failed must not respond at all. */
  async function withdraw(customer: number): Promise<void> {
    const params = {
      account_id: id,
      recipient_public_address: String(customers.subaddress(BigInt(customer))),
      amount: { value: String(MOB), token_id: "0" },
      idempotency_key: `withdrawal ${customer}`,
    };
    for (; ; await sleep(50)) {
      const body = await fetch(`${(await pair.active()).service.url}/wallet/v2`, {
        method: "POST",
        headers: { "content-type": "application/json" },
        body: JSON.stringify({ jsonrpc: "2.0", id: 1, method: "build_and_submit_transaction", params }),
      })
        .then((response) => response.json())
        .catch(() => ({}));
      const { result, error } = Response.parse(body);
      expect([undefined, "NotSynced"]).toContain(error?.data.code);
      if (result?.transaction_log.status === "succeeded") return;
    }
  }

  for (let customer = 0; customer < WITHDRAWALS; customer++) {
    const { service, relay } = await pair.active();
    relay.silenceAfter(WRITE, customer);
    await withdraw(customer);
    relay.silenceAll();
    await expect.poll(() => service.leaseLost.aborted).toBe(true);
  }
  // The replica has no record of any withdrawal, so only the ledger can show that they were paid.
  const { service: outdated } = await pair.active();
  replica.promote();
  await expect.poll(() => outdated.leaseLost.aborted).toBe(true);
  await expect.poll(() => acceptLostWrites(postgres.url)).toBe(true);
  // A machine that reconnects later can report other lost writes, which the operator must accept too.
  let hasRepeated = false;
  const repeatWithdrawals = async () => {
    for (let customer = 0; customer < WITHDRAWALS; customer++) await withdraw(customer);
  };
  const acceptFurtherLosses = async () => {
    for (; !hasRepeated; await sleep(500)) await acceptLostWrites(postgres.url);
  };
  await Promise.all([repeatWithdrawals().finally(() => (hasRepeated = true)), acceptFurtherLosses()]);

  const blocks = await Array.fromAsync(network.blocks(0n, (await network.networkState()).blockCount));
  const received = readLedger(
    blocks.map(({ outputs }) => [{ outputs, keyImages: [] }]),
    [{ key: customers, subaddresses: WITHDRAWALS }],
  ).flatMap(({ outputs }) => outputs.map(({ subaddress, amount }) => [Number(subaddress), amount.value]));
  expect(received).toEqual(Array.from({ length: WITHDRAWALS }, (_, customer) => [customer, MOB]));
  const { engine } = (await pair.active()).service;
  await synced(engine, network);
  expect(engine.account(id).balances().get(0n)?.unspent).toBe(BigInt(WITHDRAWALS) * (9n * MOB - FEE));
});

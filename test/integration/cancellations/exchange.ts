/** A wallet service whose withdrawals use an API key with a daily limit, an allow list and an approval threshold. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { backUpWalletService, restoreWalletService, startWalletService } from "@mobilecoin-ts/wallet-service";
import { expect, onTestFinished, vi } from "vitest";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { printableAddress } from "../../../packages/wallet/service/src/model/shapes.ts";
import { FEE, MOB, synced } from "../../../packages/wallet/service/src/testing/test-engine.ts";

const OPERATOR = "the operator's key";

interface Options {
  readonly isOverFog?: boolean;
  readonly databaseUrl?: string;
  /** The number of outputs of 10 MOB. */
  readonly outputs?: number;
}

export async function openExchange({ isOverFog = false, databaseUrl, outputs = 3 }: Options = {}) {
  const directory = mkdtempSync(join(tmpdir(), "cancellations-"));
  const ledger = await MemoryFogNetwork.create();
  const fog = ledger.reports.fogAt("insecure-fog://localhost");
  const accountKey = AccountKey.random(undefined, fog);
  const customer = AccountKey.random(undefined, fog).defaultSubaddress;
  const recipient = printableAddress(customer);
  ledger.fund(customer, Array<bigint>(outputs > 3 ? 200 : 40).fill(1n));
  ledger.fund(accountKey.defaultSubaddress, Array<bigint>(outputs).fill(10n * MOB));
  let folder = join(directory, "first");
  const start = () =>
    startWalletService({
      folder,
      network: isOverFog ? ledger.fog : ledger,
      passphrase: "green cup",
      scryptCostLog2: 4,
      apiKey: OPERATOR,
      port: 0,
      ...(databaseUrl && { database: { url: databaseUrl } }),
    });
  let service = await start();
  onTestFinished(async () => {
    await service.close();
    rmSync(directory, { recursive: true });
  });
  const { id: accountId } = await service.engine.importAccount({ accountKey });
  const sync = () => synced(service.engine, ledger);
  await sync();

  async function http(path: string, body?: object, apiKey = OPERATOR) {
    const response = await fetch(service.url + path, {
      headers: { "x-api-key": apiKey, "content-type": "application/json" },
      ...(body && { method: "POST", body: JSON.stringify(body) }),
    });
    return response.json();
  }
  const createKey = async (settings: object = {}): Promise<string> =>
    (await http("/keys", { name: "withdrawals", scopes: ["read", "build", "submit"], ...settings })).secret;
  const restricted = await createKey({
    daily_limits: { 0: `${500n * MOB}` },
    approval_above: { 0: `${5n * MOB}` },
    allowed_addresses: [recipient],
  });
  /** Returns a method's result, or the data of its error. */
  async function call(method: string, params: object, apiKey = restricted, path = "/wallet/v2") {
    const request = { jsonrpc: "2.0", id: 1, method, params: { account_id: accountId, ...params } };
    const { result, error } = await http(path, request, apiKey);
    return result ?? error.data;
  }
  const order = (idempotency_key: string, mob = 1n) => ({
    idempotency_key,
    recipient_public_address: recipient,
    amount: { value: `${mob * MOB}`, token_id: "0" },
  });
  const cancel = (idempotency_key: string, params: object = {}, apiKey?: string) =>
    call("cancel_transaction", { idempotency_key, ...params }, apiKey);
  return {
    ledger,
    accountKey,
    accountId,
    recipient,
    http,
    call,
    createKey,
    order,
    cancel,
    sync,
    getEngine: () => service.engine,
    pay: (key: string, mob?: bigint) => call("build_and_submit_transaction", order(key, mob)),
    /** Repeats a final cancellation until the ledger has decided it. */
    settle: (key: string, params: object = {}, apiKey?: string) =>
      vi.waitFor(
        async () => {
          const result = await cancel(key, { final: true, ...params }, apiKey);
          expect(["paid", "unpaid"], JSON.stringify(result)).toContain(result.outcome);
          return result;
        },
        { timeout: 60_000 },
      ),
    listApprovals: async () => (await http("/approvals/pending")).approvals,
    async advance(blocks: number) {
      for (let i = 0; i < blocks; i++) ledger.fund(customer, [1n]);
      await sync();
    },
    backUp: () => backUpWalletService(folder, join(directory, "backup")),
    async restart({ fromBackup = false } = {}) {
      await service.close();
      if (fromBackup) {
        folder = join(directory, "restored");
        await restoreWalletService(join(directory, "backup"), folder);
      }
      service = await start();
      await sync();
    },
  };
}

export const STOPPED = {
  retryable: false,
  message: expect.not.stringMatching(/retry only|same transaction again/),
  facts: { is_cancel_requested: "true" },
};

/** Cancels a pending, a rejected and a paid withdrawal, and checks the results, the bars and the statement. */
export async function checkFinalCancellations(options: Options): Promise<void> {
  const exchange = await openExchange(options);
  await exchange.pay("paid");
  exchange.ledger.fate = "forgotten";
  await exchange.pay("pending");
  expect(await exchange.pay("large", 6n)).toMatchObject({ code: "ApprovalNeeded" });
  for (const key of ["pending", "large"])
    expect(await exchange.cancel(key, { final: true })).toMatchObject({
      outcome: "unknown",
      is_cancelled: false,
    });
  await exchange.restart();
  expect([await exchange.pay("pending"), await exchange.pay("large", 6n)]).toMatchObject([STOPPED, STOPPED]);
  expect(await exchange.listApprovals()).toEqual([]);

  // Both cancellations expire, so the next polls must send new ones.
  await exchange.advance(51);
  exchange.ledger.fate = "appended";
  const cancelled = { outcome: "unpaid", is_cancelled: true, fee_amount: { value: `${FEE}` } };
  expect(await exchange.settle("pending")).toMatchObject({
    ...cancelled,
    transaction_log: { status: "failed", is_cancelled: true, is_cancel_requested: true },
  });
  expect(await exchange.settle("large")).toMatchObject({ ...cancelled, transaction_log: null });
  expect(await exchange.cancel("large")).toMatchObject(cancelled);
  expect(await exchange.settle("paid")).toMatchObject({
    outcome: "paid",
    is_cancelled: false,
    transaction_log: { is_cancel_requested: false },
  });
  await exchange.sync();
  const statement = await exchange.http(`/statement?account_id=${exchange.accountId}`);
  const row = { type: "cancellation", amount: "0", fee: `${FEE}` };
  expect(statement.movements.slice(-3)).toMatchObject([{ type: "sent" }, row, row]);
  expect(statement.closing_balances).toMatchObject([{ value: `${29n * MOB - 3n * FEE}` }]);
  expect(await exchange.getEngine().reads.deposits()).toHaveLength(3);
}

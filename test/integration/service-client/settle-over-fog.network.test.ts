/** Settles withdrawals that spent a deposit to an address that the restored or imported account lacks. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey, encodePrintable, generateMnemonic } from "@mobilecoin-ts/account";
import {
  createIdempotencyKey,
  createServiceClient,
  type ServiceClient,
  type WithdrawalRequest,
} from "@mobilecoin-ts/client/service";
import { backUpWalletService, restoreWalletService, startWalletService } from "@mobilecoin-ts/wallet-service";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { SqliteBooks } from "../../../examples/exchange/books.ts";
import { payWithdrawals } from "../../../examples/exchange/exchange.ts";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";

const MOB = 10n ** 12n;
const API_KEY = "the key of the exchange";
const POLL = { pollInterval: 20 };
const CANCEL = { ...POLL, cancel: true };
const PATIENT = { timeout: 30_000 };
const CUSTOMER = 1042;

let network: MemoryFogNetwork;
let directory: string;

const readFog = () => network.reports.fogAt("insecure-fog://localhost");
const createAddress = () => AccountKey.fromMnemonic(generateMnemonic(), 0, readFog()).defaultSubaddress;

beforeEach(async () => {
  network = await MemoryFogNetwork.create();
  network.fund(createAddress(), Array<bigint>(40).fill(1n));
  directory = mkdtempSync(join(tmpdir(), "settle-"));
  return () => rmSync(directory, { recursive: true });
});

async function start(name: string) {
  const running = await startWalletService({
    folder: join(directory, name),
    passphrase: "test",
    scryptCostLog2: 4,
    network: network.fog,
    apiKey: API_KEY,
    port: 0,
  });
  return { ...running, client: createServiceClient({ url: running.url, apiKey: API_KEY }) };
}

async function readFirst<T>(items: AsyncIterable<T>): Promise<T> {
  for await (const item of items) return item;
  throw new Error("the feed has ended");
}

/** Starts a service whose account has one deposit, to an address that the backup lacks. */
async function openExchange() {
  const service = await start("lost");
  const account = await service.engine.createAccount({ fog: readFog() });
  await backUpWalletService(join(directory, "lost"), join(directory, "backup"));
  const assignment = { account_id: account.id, subaddress_index: CUSTOMER };
  const { public_address_b58: address } = await service.client.addresses.assign(assignment);
  network.fund(account.addressAt(BigInt(CUSTOMER)), [10n * MOB]);
  const deposits = service.client.follow("deposits", { account_id: account.id }, POLL);
  const deposit = await readFirst(deposits);
  const { mnemonic = "" } = account.secrets();
  const request = {
    account_id: account.id,
    idempotency_key: createIdempotencyKey(),
    recipient_public_address: encodePrintable({ kind: "publicAddress", address: createAddress() }),
    amount: "5 MOB",
  };
  const replace = async (how: "restored" | "imported") => {
    await service.close();
    if (how === "restored") await restoreWalletService(join(directory, "backup"), join(directory, how));
    const next = await start(how);
    onTestFinished(() => next.close());
    if (how === "imported") {
      const { reportUrl, reportId, authoritySpki } = readFog();
      const authority_spki = Buffer.from(authoritySpki).toString("base64");
      const fog_info = { report_url: reportUrl, report_id: reportId, authority_spki };
      await next.client.accounts.import({ mnemonic, fog_info });
    }
    return next;
  };
  return { settle: service.client.withdrawals.settle, request, address, assignment, deposit, replace };
}

/** Starts `settle`, and returns once it has reported twice that it waits for addresses. */
async function startWaiting(client: ServiceClient, request: WithdrawalRequest, options: typeof POLL) {
  const { promise: waiting, resolve } = Promise.withResolvers<string>();
  let reports = 0;
  const result = client.withdrawals.settle(request, {
    ...options,
    onRetry: ({ code, message }) => {
      if (message.includes("assign the missing addresses") && ++reports === 2) resolve(code);
    },
  });
  expect(await Promise.race([waiting, result])).toBe("OutcomeUnknown");
  return { result };
}

test.for([
  ["restored", false, "an assignment"],
  ["restored", true, "an assignment"],
  ["restored", true, "a recovery scan"],
  ["imported", false, "a recovery scan"],
  ["imported", true, "an assignment"],
] as const)("a cancellation stays open (%s account, cancel: %s) until %s", async ([how, cancel, remedy]) => {
  const { settle, request, assignment, replace } = await openExchange();
  await settle(request, CANCEL);
  const { client, engine } = await replace(how);
  const { result } = await startWaiting(client, request, cancel ? CANCEL : POLL);
  if (remedy === "an assignment") await client.addresses.assign(assignment);
  else await engine.accounts[0]!.recover();
  expect(await result).toMatchObject({ status: "cancelled" });
});

test("a key that has paid is paid for its own terms, and a conflict for others", async () => {
  const { settle, request, replace } = await openExchange();
  await settle(request, POLL);
  const { withdrawals } = (await replace("restored")).client;
  for (const options of [POLL, CANCEL]) {
    const changed = { ...request, amount: "1 MOB" };
    expect(await withdrawals.settle(changed, options)).toMatchObject({ status: "conflict" });
  }
  for (const options of [CANCEL, POLL])
    expect(await withdrawals.settle(request, options)).toMatchObject({ status: "paid" });
});

test.for([
  ["5 MOB", "paid"],
  ["1 MOB", "conflict"],
] as const)("a request for %s whose lock has no MAC waits, and is then %s", async ([amount, status]) => {
  const exchange = await openExchange();
  const request = { ...exchange.request, spend_subaddress: exchange.address };
  await exchange.settle(request, POLL);
  const { client } = await exchange.replace("restored");
  const { result } = await startWaiting(client, { ...exchange.request, amount }, CANCEL);
  await client.addresses.assign(exchange.assignment);
  expect(await result).toMatchObject({ status });
});

test("the guide's program refunds a cancelled withdrawal after the address is assigned again", async () => {
  const { settle, request, assignment, deposit, replace } = await openExchange();
  const books = new SqliteBooks(":memory:");
  await books.credit(deposit);
  books.requestCancel(books.withdraw(request.account_id, CUSTOMER, request.recipient_public_address, MOB));
  const open = await books.listOpen();
  await settle(open[0]!.request, CANCEL);
  const { client } = await replace("restored");

  const [stop, errors] = [new AbortController(), new Set<string>()];
  const onRetry = (error: unknown) => errors.add(String(error));
  const running = payWithdrawals(client, books, { ...POLL, signal: stop.signal, onRetry });
  await expect.poll(() => [...errors].join(), PATIENT).toContain("assign the missing addresses");
  expect(await books.listOpen()).toEqual(open);
  await client.addresses.assign(assignment);
  await expect.poll(() => books.listOpen(), PATIENT).toEqual([]);
  expect(books.report().balances).toContainEqual({ customer: BigInt(CUSTOMER), value: 10n * MOB });
  stop.abort();
  await expect(running).rejects.toMatchObject({ name: "AbortError" });
});

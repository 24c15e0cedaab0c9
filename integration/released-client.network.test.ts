/** Runs the same programs with each release's typed client and with the current one, against the current service. */
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { zstdDecompressSync } from "node:zlib";
import { AccountKey, encodePrintable, generateMnemonic } from "@mobilecoin-ts/account";
import { createIdempotencyKey, createServiceClient, type ServiceClient } from "@mobilecoin-ts/client/service";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { txHash } from "@mobilecoin-ts/transaction";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { MOB, synced } from "../packages/wallet/service/src/testing/test-engine.ts";
import { API_KEY, SHOP, TestShop } from "../packages/wallet/service/src/testing/test-shop.ts";
import { PACKED_CLIENT_FILE } from "../scripts/release/packed-client.ts";
import { RELEASES } from "../scripts/release/releases.ts";
import { describeReleases, listReleases } from "./released.ts";

type Connect = typeof createServiceClient;

const payee = AccountKey.random().defaultSubaddress;

test("every release since 0.5 has a recorded client", () => {
  const first = RELEASES.findIndex(({ version }) => version === "0.5");
  for (const { version } of RELEASES.slice(first))
    expect(readFileSync(join(listReleases().get(version) ?? "", PACKED_CLIENT_FILE))).not.toHaveLength(0);
});

describeReleases(
  "the typed client",
  (directory) => definePrograms(() => load(directory)),
  PACKED_CLIENT_FILE,
);
describe("the current typed client", () => definePrograms(async () => createServiceClient));

async function load(release: string): Promise<Connect> {
  using scratch = mkdtempDisposableSync(join(tmpdir(), "released-"));
  const file = join(scratch.path, "client.mjs");
  writeFileSync(file, zstdDecompressSync(readFileSync(join(release, PACKED_CLIENT_FILE))));
  return (await import(pathToFileURL(file).href)).createServiceClient;
}

/** Returns the first item of a list. */
async function readFirst<T>(items: AsyncIterable<T>): Promise<T> {
  for await (const item of items) return item;
  throw new Error("the list is empty");
}

/** Adds a field to every log and event in a response, as a later service may. */
async function fetchWithNewFields(url: URL, init: RequestInit): Promise<Response> {
  const response = await fetch(url, init);
  return new Response((await response.text()).replace(/"(output_txos|payees)":/g, '"payee_count":"1",$&'), {
    status: response.status,
    headers: { "content-type": response.headers.get("content-type") ?? "" },
  });
}

function definePrograms(loadClient: () => Promise<Connect>): void {
  let shop: TestShop;
  let service: ServiceClient;

  beforeEach(async () => {
    shop = await TestShop.open();
    // With an index limit, the account can assign an address by its index.
    await shop.engine.removeAccount(shop.accountId);
    await shop.engine.importAccount({ accountKey: SHOP }, { subaddressIndexLimit: 20n });
    shop.ledger.fund(payee, Array<bigint>(40).fill(1n));
    shop.ledger.fund(SHOP.defaultSubaddress, [5n * MOB, 5n * MOB]);
    await synced(shop.engine, shop.ledger);
    service = (await loadClient())({ url: shop.served.url, apiKey: API_KEY, fetch: fetchWithNewFields });
  });
  afterEach(() => shop?.[Symbol.asyncDispose]());

  const createSweep = () => ({
    account_id: shop.accountId,
    idempotency_key: createIdempotencyKey(),
    recipient_public_address: encodePrintable({ kind: "publicAddress", address: payee }),
  });
  const createRequest = () => ({ ...createSweep(), amount: "1 MOB", comment: "order 7" });

  async function waitForEvent(key: string) {
    const find = async () =>
      (await Array.fromAsync(service.withdrawals.events())).find((event) => event.idempotency_key === key);
    await expect.poll(find, { timeout: 20_000 }).toBeDefined();
    return (await find()) ?? expect.unreachable();
  }

  test("pays a stored row once, and finds it by its request, log or event", async () => {
    const { withdrawals } = service;
    const request = createRequest();
    const row = { ...request, id: 7, status: "new", direction: "out", customer_id: "c-1" };
    const log = await withdrawals.create(row);
    const event = await waitForEvent(row.idempotency_key);
    const paid = { id: log.id, outcome: "paid" };
    for (const whole of [row, log, event, { ...row, ...log }]) {
      expect(await withdrawals.get(whole)).toMatchObject(paid);
      expect(await withdrawals.create({ ...row, ...whole, amount: row.amount })).toMatchObject(paid);
    }
    for (const whole of [request, await withdrawals.get(log), event])
      expect(await Array.fromAsync(withdrawals.list(whole))).toMatchObject([paid]);
    expect(await withdrawals.cancel(event)).toMatchObject({ outcome: "paid" });
  });

  test.for(["request", "log", "row", "key"] as const)(
    "cancels a pending withdrawal by its %s",
    async (kind) => {
      const { withdrawals } = service;
      const { public_address_b58 } = await service.addresses.assign({
        account_id: shop.accountId,
        subaddress_index: 3,
      });
      const request = { ...createRequest(), fee_token_id: "0", payment_request_id: "7" };
      const { account_id, idempotency_key } = request;
      shop.ledger.fate = "forgotten";
      const log = await withdrawals.create(request);
      const whole = {
        request: { ...request, spend_subaddress: public_address_b58 },
        log,
        row: { ...request, status: log.status, fee_amount: log.fee_amount, customer_id: "c-1" },
        key: { account_id, idempotency_key, reason: "fraud" },
      }[kind];
      const paying = txHash(shop.ledger.proposed[0] ?? expect.unreachable());
      const findCancellation = () => shop.ledger.proposed.find((tx) => !equalBytes(txHash(tx), paying));
      for (const option of [{ dryRun: true }, { max_fee: "1" }, { is_final: true }, { simulate: true }])
        await expect(withdrawals.cancel({ ...whole, ...option })).rejects.toMatchObject({
          code: "InvalidParams",
        });
      await withdrawals.cancel({ ...whole, dry_run: true });
      expect(await withdrawals.get(log)).toMatchObject({ is_cancel_requested: false });

      // The network resumes once the payment is stopped, so that only the cancellation can land.
      const resume = async () => {
        await expect
          .poll(() => withdrawals.get(log), { timeout: 20_000 })
          .toMatchObject({ is_cancel_requested: true });
        await expect.poll(findCancellation, { timeout: 20_000 }).toBeDefined();
        shop.ledger.fate = "appended";
        await shop.ledger.propose(findCancellation() ?? expect.unreachable());
      };
      await Promise.all([withdrawals.cancel(whole), resume()]);
      await expect
        .poll(() => withdrawals.cancel(whole), { timeout: 20_000 })
        .toMatchObject({ outcome: "unpaid" });
    },
  );

  test("passes addresses, deposits and invoices back whole", async () => {
    const { addresses, deposits, invoices, withdrawals } = service;
    const address = await addresses.assign({
      account_id: shop.accountId,
      metadata: "customer 7",
      subaddress_index: 7,
    });
    expect(await addresses.assign(address)).toEqual(address);
    await shop.pay(address, [MOB]);
    const deposit = (await Array.fromAsync(deposits.list())).at(-1) ?? expect.unreachable();
    expect(await addresses.assign({ ...deposit, metadata: address.metadata })).toEqual(address);

    const invoice = await invoices.create(shop.terms("order-7"));
    expect(await readFirst(invoices.list({ state: "open" }))).toEqual(await invoices.get(invoice.id));
    for (const whole of [address, deposit, invoice])
      expect(await Array.fromAsync(addresses.list(whole))).toContainEqual(address);
    await expect(withdrawals.get(invoice)).rejects.toMatchObject({ code: "TransactionLogNotFound" });
    await shop.pay(invoice, [1n]);
    await expect.poll(() => readFirst(invoices.events())).toMatchObject({ invoice: { id: invoice.id } });
    expect(await invoices.cancel(invoice.id)).toMatchObject({ state: "partly_paid" });
  });

  test("manages accounts and webhooks, and reads statements", async () => {
    const { accounts, statements, webhooks } = service;
    const account = await accounts.create({ name: "second" });
    const row = { ...account, mnemonic: generateMnemonic(), status: "active" };
    expect(await accounts.import(row)).toMatchObject({ name: "second" });
    expect(await Array.fromAsync(accounts.list())).toHaveLength(3);
    expect(await accounts.get(account.id)).toMatchObject({ account: { id: account.id } });

    await synced(shop.engine, shop.ledger);
    const query = { account_id: shop.accountId };
    expect((await statements.get(query)).movements).not.toEqual([]);
    expect(await new Response(await statements.csv(query)).text()).toContain("MOB");

    // No approval is requested here, so nothing is delivered.
    const { webhook } = await webhooks.create({
      url: shop.served.url,
      topic: "approvals",
      allow_private: true,
    });
    const { redirects: _, ...settings } = webhook;
    expect(await webhooks.create({ ...settings, url: `${webhook.url}?2` })).toHaveProperty("secret");
  });

  test("sweeps, and identifies the sweep by its request, but cannot sweep with a payment's request", async () => {
    const { withdrawals } = service;
    await expect(withdrawals.sweep(createRequest())).rejects.toMatchObject({ code: "InvalidParams" });
    const request = { ...createSweep(), token_id: 0, reserve_value: MOB, max_fee_value: MOB };
    const { id } = await withdrawals.sweep(request);
    await waitForEvent(request.idempotency_key);
    expect(await withdrawals.get(request)).toMatchObject({ id });
    expect(await withdrawals.cancel(request)).toMatchObject({ outcome: "paid" });
  });
}

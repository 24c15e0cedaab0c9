import { mkdtempDisposableSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Devnet } from "@mobilecoin-ts/devnet";
import { devnetAccount } from "@mobilecoin-ts/devnet/access";
import { openWallet } from "@mobilecoin-ts/sdk";
import {
  type DatabaseOptions,
  restoreWalletService,
  startJsonRpc,
  startWalletService,
} from "@mobilecoin-ts/wallet-service";
import { afterAll, beforeAll, describe, expect, type TestContext, test } from "vitest";
import { z } from "zod";
import { invoiceEventsSchema, ServiceClient, withdrawalsSchema } from "../record-release/clients.ts";
import { describeReleases, extractArchive, PREVIOUS_RELEASE, readExpected } from "./released.ts";
import { createDatabase } from "./service-stores.ts";

const ARCHIVE = "wallet-data.tar";
const DESCRIPTION = "openrpc.json";
const POSTGRES = process.env.MOBILECOIN_TEST_POSTGRES;

interface Schema {
  readonly $ref?: string;
  readonly type?: string | readonly string[];
  readonly anyOf?: readonly Schema[];
  readonly items?: Schema;
  readonly additionalProperties?: Schema;
  readonly properties?: Readonly<Record<string, Schema>>;
}

interface OpenRpc {
  readonly methods: readonly {
    readonly name: string;
    readonly params: readonly {
      readonly name: string;
      readonly required: boolean;
      readonly schema: Schema;
    }[];
    readonly result: { readonly schema: Schema };
  }[];
  readonly components: { readonly schemas: Readonly<Record<string, Schema>> };
}

/** Lists every parameter and result member with each of its types, as in `get_txo result.txo.id: string`. */
function membersOf({ methods, components }: OpenRpc): readonly string[] {
  const walk = (path: string, schema: Schema | undefined): string[] => {
    if (schema === undefined) return [];
    if (schema.$ref !== undefined) return walk(path, components.schemas[schema.$ref.split("/").at(-1)!]);
    return [
      ...[schema.type ?? []].flat().map((type) => `${path}: ${type}`),
      ...(schema.anyOf ?? []).flatMap((option) => walk(path, option)),
      ...walk(`${path}[]`, schema.items),
      ...walk(`${path}.*`, schema.additionalProperties),
      ...Object.entries(schema.properties ?? {}).flatMap(([name, member]) => walk(`${path}.${name}`, member)),
    ];
  };
  return methods.flatMap(({ name, params, result }) => [
    ...params.flatMap((param) => walk(`${name} params.${param.name}`, param.schema)),
    ...walk(`${name} result`, result.schema),
  ]);
}

describe("the JSON-RPC methods of the previous release", () => {
  test("still exist with their parameters and results, and require nothing new", async () => {
    const before: OpenRpc = JSON.parse(readFileSync(join(PREVIOUS_RELEASE, DESCRIPTION), "utf8"));
    const guard = { admit: () => Promise.reject(new Error("this test calls no method")) };
    await using server = await startJsonRpc({ guard, port: 0 });
    const now: OpenRpc = JSON.parse(await (await fetch(`${server.url}/wallet/v2/${DESCRIPTION}`)).text());
    const members = new Set(membersOf(now));
    expect(membersOf(before).filter((member) => !members.has(member))).toEqual([]);
    for (const { name, params } of before.methods) {
      const required = now.methods
        .find((method) => method.name === name)
        ?.params.filter((param) => param.required);
      const requiredBefore = params.filter((param) => param.required).map((param) => param.name);
      expect(requiredBefore, name).toEqual(expect.arrayContaining(required!.map((param) => param.name)));
    }
  });
});

describeReleases(
  "Wallet service data",
  (released) => {
    const { service: sqlite, postgresService } = readExpected(released);
    const cleanup = new AsyncDisposableStack();
    let directory: string;
    let devnet: Devnet;
    let database: DatabaseOptions | undefined;

    beforeAll(async () => {
      directory = cleanup.use(mkdtempDisposableSync(join(tmpdir(), "released-"))).path;
      extractArchive(released, ARCHIVE, directory);
      // The services read the ledger, so Fog is not started.
      devnet = cleanup.use(await Devnet.start(join(directory, "net"), { fog: false, anyPorts: true }));
      await restoreWalletService(join(directory, "service.backup"), join(directory, "restored"));
      if (POSTGRES && postgresService)
        database = {
          url: await createDatabase(POSTGRES, cleanup, readFileSync(join(directory, "service.sql"), "utf8")),
        };
    });
    afterAll(() => cleanup.disposeAsync());

    const stores = [
      { name: "service", folder: "service", expected: sqlite },
      { name: "service.backup", folder: "restored", expected: sqlite },
      ...(postgresService ? [{ name: "service.sql", folder: "machine", expected: postgresService }] : []),
    ];

    function start({ name, folder, expected }: (typeof stores)[number], { skip }: TestContext) {
      const isPostgres = name === "service.sql";
      skip(isPostgres && !POSTGRES, "MOBILECOIN_TEST_POSTGRES is not set");
      return startWalletService({
        folder: join(directory, folder),
        passphrase: expected.passphrase,
        network: devnet.ledger,
        // A move of the recorded invoice funds would add a block, which these tests count as a repeated payment.
        invoiceMoves: false,
        port: 0,
        ...(isPostgres && database && { database }),
      });
    }

    test.for(stores)(
      "$name serves its account, log, API key, deposits and invoices",
      async (store, context) => {
        const {
          accountId,
          unspent,
          apiKey,
          cursor,
          logId,
          request,
          invoices = [],
          invoiceEvents = [],
        } = store.expected;
        const { deposits = [{ account_id: accountId }] } = store.expected;
        const blockCount = devnet.store.blockCount();
        // The second start opens whatever the first one migrated.
        for (let starts = 0; starts < 2; starts++) {
          await using service = await start(store, context);
          const client = new ServiceClient(service.url, apiKey);
          const call = (method: string, params: object) => client.call(method, params, z.looseObject({}));
          const get = (path: string) => client.request(path, z.unknown());

          expect((await fetch(`${service.url}/deposits`, { headers: { connection: "close" } })).status).toBe(
            401,
          );
          await expect
            .poll(() => call("get_account_status", { account_id: accountId }), { timeout: 20_000 })
            .toMatchObject({
              account: { next_block_index: `${blockCount}` },
              balance_per_token: { 0: { unspent } },
            });
          const paid = { transaction_log: { id: logId, status: "succeeded" } };
          expect(await call("get_transaction_log", { transaction_log_id: logId })).toMatchObject(paid);
          expect(await call("build_and_submit_transaction", request)).toMatchObject(paid);
          expect(devnet.store.blockCount()).toBe(blockCount);
          expect(await get("/deposits")).toMatchObject({ deposits });
          expect(await get(`/deposits?after=${cursor}`)).toMatchObject({ deposits: [] });
          for (const { request: terms, invoice } of invoices) {
            await expect
              .poll(() => client.getInvoice(invoice.id), { timeout: 20_000 })
              .toMatchObject(invoice);
            expect(await client.createInvoice(terms)).toMatchObject(invoice);
          }
          // A cursor names the run of the service that issued it, so only the events themselves are compared.
          const events = invoiceEvents.map(({ cursor: _, ...event }) => event);
          await expect
            .poll(() => get("/invoices/events"), { timeout: 20_000 })
            .toMatchObject({ invoice_events: events });
        }
      },
    );

    for (const store of stores) {
      const { apiKey, withdrawals } = store.expected;
      if (withdrawals === undefined) continue;
      test(`${store.name} keeps its withdrawal events, and repeats neither a sweep nor a cancelled payment`, async (context) => {
        const { events, cancelled, sweep } = withdrawals;
        const blockCount = devnet.store.blockCount();
        await using service = await start(store, context);
        const client = new ServiceClient(service.url, apiKey);
        const list = (query: string) => client.request(`/withdrawals${query}`, withdrawalsSchema);
        await expect.poll(() => list(""), { timeout: 20_000 }).toMatchObject({ withdrawals: events });
        expect(await list(`?after=${events[0]?.cursor}`)).toMatchObject({ withdrawals: events.slice(1) });

        const { account_id, idempotency_key } = cancelled;
        const log = await client.call(
          "get_transaction_log",
          { account_id, idempotency_key },
          z.looseObject({}),
        );
        expect(log).toMatchObject({ transaction_log: { status: "failed", is_cancelled: true } });
        await expect(client.pay(cancelled)).rejects.toThrow("IdempotencyKeyReused");
        expect(await client.pay(sweep.request, "build_and_submit_sweep")).toBe(sweep.logId);
        expect(devnet.store.blockCount()).toBe(blockCount);
      });
    }

    for (const store of stores) {
      const { invoicesKey, invoices = [] } = store.expected;
      if (invoicesKey === undefined) continue;
      test(`${store.name} keeps an API key that can use only invoices`, async (context) => {
        await using service = await start(store, context);
        const client = new ServiceClient(service.url, invoicesKey);
        const id = invoices[0]?.invoice.id ?? "";
        await expect.poll(() => client.getInvoice(id), { timeout: 20_000 }).toMatchObject({ id });
        await expect(client.request("/deposits", z.unknown())).rejects.toThrow("scope");
      });
    }

    // These tests come last, because they change the balances.
    for (const store of stores) {
      const { apiKey, invoices = [], invoiceEvents = [] } = store.expected;
      const open = invoices.find(({ invoice }) => invoice.state === "open")?.invoice;
      if (open === undefined) continue;
      test(`an open invoice in ${store.name} can be paid, and the events resume from a released cursor`, async (context) => {
        await using service = await start(store, context);
        const client = new ServiceClient(service.url, apiKey);
        await using customer = await openWallet({ account: devnetAccount(2), network: devnet.ledger });
        // A store and its backup have the same invoice, which the key keeps from being paid twice.
        await (await customer.pay({ to: open.payment_request }, { idempotencyKey: open.id })).confirmed();
        const path = `/invoices/events?after=${invoiceEvents.at(-1)?.cursor}`;
        await expect
          .poll(() => client.request(path, invoiceEventsSchema), { timeout: 20_000 })
          .toMatchObject({
            invoice_events: [
              { cause: "deposit", invoice: { id: open.id, state: "paid", received: open.amount } },
            ],
          });
      });
    }
  },
  ARCHIVE,
);

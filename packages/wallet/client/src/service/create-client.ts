import { rejectExtraArguments } from "@mobilecoin-ts/sdk/internal/values";
import { PARAMETERS } from "./api-fields.ts";
import {
  ACCOUNT,
  INVOICE,
  RECORDS,
  readId,
  readParams,
  requirePlainHeaders,
  toAmountJson,
  WEBHOOK,
} from "./arguments.ts";
import { omit } from "./check-fields.ts";
import type { ServiceClient } from "./client-types.ts";
import { followFeed, listFeed } from "./feeds.ts";
import { pageByCursor, pageByOffset } from "./paging.ts";
import { RunningWithdrawals } from "./running-withdrawals.ts";
import { type ServiceClientOptions, Transport } from "./transport.ts";
import { bindWithdrawals } from "./withdrawals.ts";

const ONCE = { isRepeatable: false };

/**
 * Creates a client of the wallet service.
 *
 * It uses only `fetch`, and holds no connection, so it need not be closed. Run it on your server, because a page would
 * expose the API key. Each method states the scope that the key needs. Any of them throws `ServiceClientError` with the
 * code `Unauthorized` for a wrong key, `Unreachable` if no response arrives, or `BadResponse` if a proxy or a standby responds.
 *
 * Fields have the same names as in the service's JSON. In a request, an `amount` can be a string such as `"12.5 MOB"`, and an
 * integer can be a number or a bigint. In a response, integers are decimal strings, and amounts are in smallest units.
 *
 * A method throws `TypeError` for an unknown field at any depth, or an argument of the wrong type. A field whose value is
 * `undefined` does not count. The error's `outcome` is `unknown`, because an earlier call may have paid the same key.
 *
 * You can still pass these objects whole, and their other fields are ignored. The client knows only the fields of its own
 * release, so upgrade it with the service.
 *
 * - A withdrawal's request, log or event, an address, a deposit or an invoice, to `withdrawals.get`, `withdrawals.cancel`,
 *   `withdrawals.list`, `addresses.assign` and `addresses.list`.
 * - A log or an event that is merged into a request, to `withdrawals.settle` and `withdrawals.create`.
 * - An account to `accounts.create` and `accounts.import`, an invoice to `invoices.create`, and a webhook without its
 *   `redirects` to `webhooks.create`.
 *
 * @param options The service's URL, the API key, and the limits of each request.
 * @returns The client. It sends no request until you call a method.
 * @throws `TypeError` if the URL or the API key is malformed, or if an option is unknown or has the wrong type.
 * @example
 * ```ts
 * import { createServiceClient } from "@mobilecoin-ts/client/service";
 *
 * declare const apiKey: string; // A secret from `mobilecoin wallet-service new-key`
 * const service = createServiceClient({ url: "http://localhost:9090", apiKey });
 * for await (const deposit of service.deposits.list()) console.log(deposit.amount);
 * ```
 */
export function createServiceClient(options: ServiceClientOptions): ServiceClient;
export function createServiceClient(options: ServiceClientOptions, ...extra: unknown[]): ServiceClient {
  rejectExtraArguments("createServiceClient(options)", extra, "put all options in one object");
  const api = new Transport(options);
  return {
    accounts: {
      async create(params = {}, call) {
        const request = readParams(params, PARAMETERS.create_account, [ACCOUNT]);
        return (await api.method("create_account", request, "account", call, ONCE)).account;
      },
      async import(params, call) {
        const request = readParams(params, PARAMETERS.import_account, [ACCOUNT]);
        return (await api.method("import_account", request, "account", call, ONCE)).account;
      },
      get: async (id, call) =>
        api.method("get_account_status", { account_id: readId("account", id) }, "account", call),
      list: (call) =>
        pageByOffset(
          async (page) => (await api.method("get_accounts", page, "account_map", call)).account_map,
          call,
        ),
    },
    addresses: {
      async assign(params, call) {
        const request = readParams(params, PARAMETERS.assign_address_for_account, RECORDS);
        const isRepeatable = request.subaddress_index !== undefined;
        return (await api.method("assign_address_for_account", request, "address", call, { isRepeatable }))
          .address;
      },
      async *list(params = {}, call) {
        const filter = readParams(params, PARAMETERS.get_addresses, RECORDS);
        yield* pageByOffset(
          async (page) =>
            (await api.method("get_addresses", { ...filter, ...page }, "address_map", call)).address_map,
          call,
        );
      },
    },
    deposits: { list: (query, call) => listFeed(api, "deposits", query, call) },
    withdrawals: bindWithdrawals(api, new RunningWithdrawals(options.apiKey)),
    invoices: bindInvoices(api),
    follow: (feed, query, call) => followFeed(api, feed, query, call),
    statements: {
      async get(params, call) {
        const query = readParams(params, omit(PARAMETERS["GET /statement"], "format", "decimal_separator"));
        return api.route("GET /statement", { ...query, format: "json" }, "closing_balances", call);
      },
      async csv(params, call) {
        const query = readParams(params, omit(PARAMETERS["GET /statement"], "format"));
        return api.download("GET /statement", { ...query, format: "csv" }, call);
      },
    },
    webhooks: {
      async create(params, call) {
        const request = readParams(params, omit(PARAMETERS["POST /webhooks"], "redirects"), [WEBHOOK]);
        requirePlainHeaders(request.headers);
        return api.route("POST /webhooks", request, "secret", call, ONCE);
      },
    },
  };
}

function bindInvoices(api: Transport): ServiceClient["invoices"] {
  const callWithId =
    (
      route: "GET /invoices" | "POST /invoices/cancel" | "POST /invoices/recheck",
    ): ServiceClient["invoices"]["get"] =>
    async (id, call) =>
      (await api.route(route, { id: readId("invoice", id) }, "invoice", call)).invoice;
  return {
    async create(params, call) {
      const request = {
        ...readParams(params, { ...PARAMETERS["POST /invoices"], amount: "any" }, [INVOICE]),
        amount: toAmountJson(params.amount),
      };
      return (await api.route("POST /invoices", request, "invoice", call)).invoice;
    },
    get: callWithId("GET /invoices"),
    cancel: callWithId("POST /invoices/cancel"),
    recheck: callWithId("POST /invoices/recheck"),
    async *list(params = {}, call) {
      const filter = readParams(params, omit(PARAMETERS["GET /invoices"], "id", "after"));
      yield* pageByCursor(
        {},
        async (page) => {
          const { invoices, cursor } = await api.route(
            "GET /invoices",
            { ...filter, ...page },
            "invoices",
            call,
          );
          return [invoices, cursor];
        },
        call,
      );
    },
    events: (position, call) => listFeed(api, "invoices", position, call),
  };
}

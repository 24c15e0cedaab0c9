import { addPage, requirePlainHeaders, toAmountJson } from "./arguments.ts";
import type { ServiceClient } from "./client-types.ts";
import { followFeed, listFeed } from "./feeds.ts";
import { pageByCursor, pageByOffset } from "./paging.ts";
import { RunningWithdrawals } from "./running-withdrawals.ts";
import { type ServiceClientOptions, Transport } from "./transport.ts";
import { bindWithdrawals } from "./withdrawals.ts";

/**
 * Creates a client of the wallet service.
 *
 * It uses only `fetch`, and holds no connection, so it need not be closed. Run it on your server, because a page would
 * expose the API key. Each method states the scope that the key needs. Any of them throws `ServiceClientError` with the
 * code `Unauthorized` for a wrong key, `Unreachable` if no response arrives, or `BadResponse` if a proxy or a standby responds.
 *
 * @param options The service's URL, the API key, and the limits of each request.
 * @returns The client. It sends no request until you call a method.
 * @throws `TypeError` if the URL or the API key is malformed.
 * @example
 * ```ts
 * import { createServiceClient } from "@mobilecoin-ts/client/service";
 *
 * declare const apiKey: string; // A secret from `mobilecoin wallet-service new-key`
 * const service = createServiceClient({ url: "http://localhost:9090", apiKey });
 * for await (const deposit of service.deposits.list()) console.log(deposit.amount);
 * ```
 */
export function createServiceClient(options: ServiceClientOptions): ServiceClient {
  const api = new Transport(options);
  return {
    accounts: {
      create: async (params = {}, call) =>
        (await api.method("create_account", params, "account", { ...call, isRepeatable: false })).account,
      import: async (params, call) =>
        (await api.method("import_account", params, "account", { ...call, isRepeatable: false })).account,
      get: (id, call) => api.method("get_account_status", { account_id: id }, "account", call),
      list: (call) =>
        pageByOffset(
          async (page) => (await api.method("get_accounts", page, "account_map", call)).account_map,
          call,
        ),
    },
    addresses: {
      async assign(params, call) {
        const isRepeatable = params.subaddress_index !== undefined && params.subaddress_index !== null;
        return (await api.method("assign_address_for_account", params, "address", { ...call, isRepeatable }))
          .address;
      },
      list: (params = {}, call) =>
        pageByOffset(
          async (page) =>
            (await api.method("get_addresses", addPage(params, page), "address_map", call)).address_map,
          call,
        ),
    },
    deposits: { list: (query, call) => listFeed(api, "deposits", query, call) },
    withdrawals: bindWithdrawals(api, new RunningWithdrawals(options.apiKey)),
    invoices: bindInvoices(api),
    follow: (feed, query, call) => followFeed(api, feed, query, call),
    statements: {
      get: (params, call) =>
        api.route("GET /statement", { ...params, format: "json" }, "closing_balances", call),
      csv: (params, call) => api.download("GET /statement", { ...params, format: "csv" }, call),
    },
    webhooks: {
      async create(params, call) {
        requirePlainHeaders(params.headers);
        return api.route("POST /webhooks", params, "secret", { ...call, isRepeatable: false });
      },
    },
  };
}

function bindInvoices(api: Transport): ServiceClient["invoices"] {
  return {
    async create(params, call) {
      const request = { ...params, amount: toAmountJson(params.amount) };
      return (await api.route("POST /invoices", request, "invoice", call)).invoice;
    },
    async get(id, call) {
      // Without an id, the route would list all invoices.
      if (typeof id !== "string")
        throw new TypeError(`expected the invoice's id as a string, got ${typeof id}`);
      return (await api.route("GET /invoices", { id }, "invoice", call)).invoice;
    },
    cancel: async (id, call) => (await api.route("POST /invoices/cancel", { id }, "invoice", call)).invoice,
    recheck: async (id, call) => (await api.route("POST /invoices/recheck", { id }, "invoice", call)).invoice,
    list: (params = {}, call) =>
      pageByCursor(
        {},
        async (page) => {
          const { invoices, cursor } = await api.route(
            "GET /invoices",
            addPage(params, page),
            "invoices",
            call,
          );
          return [invoices, cursor];
        },
        call,
      ),
    events: (position, call) => listFeed(api, "invoices", position, call),
  };
}

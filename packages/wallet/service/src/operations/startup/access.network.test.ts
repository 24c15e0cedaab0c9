/**
 * The tables in this file come from docs/wallet-service/access.md and release 0.5. Never derive them from the
 * declarations: a new route or a changed scope must fail here until a reviewer has stated who may call it.
 */
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, expect, test } from "vitest";
import { WebSocket } from "ws";
import { z } from "zod";
import { METHODS_V2 } from "../../api/json-rpc/methods-v2.ts";
import { METHODS_V1 } from "../../api/json-rpc/v1/methods-v1.ts";
import { GRPC_CALLS } from "../../api/mobilecoind/calls/all-calls.ts";
import { ROUTES } from "../../api/rest/routes.ts";
import { SCOPES, type Scope } from "../../guard/api-key.ts";
import { httpRequest } from "../../testing/http-request.ts";
import { ledgerOfStrangers, testEngine } from "../../testing/test-engine.ts";
import { type ServedEngine, serveEngine } from "./serve-engine.ts";

type Table = Partial<Record<Scope, string>>;

/** The calls that any key with the scope may make. A JSON-RPC method has the same rule in both versions. */
const ANY_KEY: Table = {
  read: `check_b58_type, check_gift_code_status, check_receiver_receipt_status,
    create_view_only_account_sync_request, get_account, get_account_status, get_accounts, get_address,
    get_address_details, get_address_for_account, get_address_status, get_addresses,
    get_addresses_for_account, get_all_accounts, get_all_addresses_for_account,
    get_all_transaction_logs_for_account, get_all_transaction_logs_for_block,
    get_all_transaction_logs_ordered_by_block, get_all_txos_for_account, get_all_txos_for_address,
    get_balance, get_balance_for_account, get_balance_for_address, get_block, get_blocks, get_confirmations,
    get_mc_protocol_transaction, get_mc_protocol_txo, get_network_status, get_recent_blocks,
    get_token_metadata, get_transaction_log, get_transaction_logs, get_transaction_logs_for_account, get_txo,
    get_txo_block_index, get_txo_membership_proofs, get_txos, get_txos_for_account, get_wallet_status,
    sample_mixins, search_ledger, validate_confirmation, validate_proof_of_reserve_sci, validate_sender_memo,
    verify_address, version, CreateAddressCode, CreateRequestCode, CreateTransferCode, GenerateMnemonic,
    GenerateRootEntropy, GetAccountKeyFromMnemonic, GetAccountKeyFromRootEntropy, GetAllUnspentTxOut,
    GetBalance, GetBlock, GetBlockIndexByTxPubKey, GetBlockInfo, GetBlocksData, GetLatestBlock, GetLedgerInfo,
    GetMembershipProofs, GetMixins, GetMonitorList, GetNetworkStatus, GetProcessedBlock, GetPublicAddress,
    GetShortAddressHash, GetTxOutResultsByPubKey, GetTxStatusAsReceiver, GetTxStatusAsSender,
    GetUnspentTxOutList, GetVersion, ParseAddressCode, ParseRequestCode, ParseTransferCode, TxOutViewKeyMatch,
    ValidateAuthenticatedSenderMemo, GetPrometheusMetrics, GET /approvals, GET /approvals/pending,
    GET /deposits, GET /deposits/uncertain, GET /invoices, GET /invoices/events, GET /invoices/openapi.json,
    GET /openapi.json, GET /statement, GET /withdrawals, WS /approvals, WS /deposits, WS /invoices/events,
    WS /withdrawals`,
  build: `assign_address_for_account, build_burn_transaction, build_gift_code, build_split_txo_transaction,
    build_transaction, build_tx_blueprint, build_unsigned_burn_transaction, build_unsigned_transaction,
    create_payment_request, create_receiver_receipts, recover_account, resync_account,
    set_require_spend_subaddress, update_account_name, GenerateBurnRedemptionTx, GenerateOptimizationTx,
    GenerateTransferCodeTx, GenerateTx, POST /invoices, POST /invoices/cancel, POST /invoices/recheck`,
  submit: `build_and_submit_sweep, build_and_submit_transaction, cancel_transaction, claim_gift_code,
    sign_and_submit_tx_blueprint, submit_gift_code, submit_transaction, PayAddressCode, SendPayment,
    SubmitTx`,
  export: `create_account, create_view_only_account_import_request, export_account_secrets, import_account,
    import_account_from_legacy_root_entropy, import_view_only_account,
    import_view_only_account_from_hardware_wallet`,
  approve: `POST /approvals`,
  manage: `set_next_subaddress_index, GetInfo, SetRustLog, TestLogError, GET /audit-log, GET /keys,
    GET /webhooks, POST /keys/revoke, POST /webhooks,
    POST /webhooks/remove, POST /webhooks/resume, POST /webhooks/rotate`,
};

/** The calls that also need a key without payout limits. */
const UNRESTRICTED_KEY: Table = {
  build: `sync_view_only_account, GenerateMixedTx, GenerateSwap, GenerateTxFromTxOutList`,
  export: `get_all_gift_codes, get_gift_code, remove_account, remove_gift_code, AddMonitor, GetMonitorStatus,
    RemoveMonitor, SetDbPassword, UnlockDb`,
  manage: `POST /keys, POST /keys/change`,
};

/** The only calls that the scope `invoices` allows. The scopes in the tables above allow them too. */
const INVOICE_CALLS = `POST /invoices, POST /invoices/cancel, POST /invoices/recheck, GET /invoices,
  GET /invoices/events, WS /invoices/events, GET /invoices/openapi.json`.split(/,\s+/);

const EXPECTED = [ANY_KEY, UNRESTRICTED_KEY].flatMap((table) =>
  SCOPES.flatMap((scope) =>
    (table[scope]?.split(/,\s+/) ?? []).map((name) => ({ name, scope, allowsLimits: table === ANY_KEY })),
  ),
);

type Headers = Record<string, string>;
type Reply = Awaited<ReturnType<typeof httpRequest>>;

interface Endpoint {
  readonly api: string;
  readonly name: string;
  send(headers: Headers): Promise<Reply>;
}

const OPERATOR_KEY = "the operator's key";
const closing = new AsyncDisposableStack();
const keys = new Map<string, Headers>();
let served: ServedEngine;

const ENDPOINTS: readonly Endpoint[] = [
  ...Object.entries({ "/wallet": METHODS_V1, "/wallet/v2": METHODS_V2 }).flatMap(([api, methods]) =>
    methods.map<Endpoint>(({ name }) => {
      // The invalid `params` stop an admitted call before it creates an account or waits for a device.
      const json = { jsonrpc: "2.0", id: 1, method: name, params: "invalid" };
      return { api, name, send: (headers) => httpRequest(`${served.url}${api}`, { headers, json }) };
    }),
  ),
  ...GRPC_CALLS.map<Endpoint>(({ method: { name, parent } }) => ({
    api: "mobilecoind",
    name,
    send: (headers) =>
      httpRequest(`http://127.0.0.1:${served.mobilecoindUri?.port}/${parent.typeName}/${name}`, {
        headers: { ...headers, "connect-protocol-version": "1" },
        json: {},
      }),
  })),
  ...ROUTES.map<Endpoint>(({ method, path }) => ({
    api: "HTTP",
    name: `${method} ${path}`,
    send: (headers) =>
      httpRequest(`${served.url}${path}`, { headers, json: method === "POST" ? {} : undefined }),
  })),
  ...ROUTES.filter(({ feed }) => feed !== undefined).map<Endpoint>(({ path }) => ({
    api: "feed",
    name: `WS ${path}`,
    send: (headers) => openSocket(`${served.url}${path}`, headers),
  })),
];

beforeAll(async () => {
  const engine = closing.use(await testEngine({ network: ledgerOfStrangers(1), pollInterval: 1000 }));
  const loopback = { host: "127.0.0.1", port: 0 };
  served = closing.use(
    await serveEngine(engine, { ...loopback, apiKey: OPERATOR_KEY, mobilecoind: loopback }),
  );
});
afterAll(() => closing.disposeAsync());

test("every declared call has exactly one expected rule, and every rule has a call", () => {
  const declared = new Set(ENDPOINTS.map(({ name }) => name));
  expect([...declared].sort()).toEqual(EXPECTED.map(({ name }) => name).sort());
});

test.for(ENDPOINTS)("$api $name admits only the expected keys", async ({ name, send }) => {
  const { scope, allowsLimits } =
    EXPECTED.find((rule) => rule.name === name) ?? expect.unreachable("no rule");
  const sendWithKey = async (settings: object) => readDecision(await send(await getKey(settings)));
  const isInvoiceCall = INVOICE_CALLS.includes(name);
  const allowed = isInvoiceCall ? ["invoices", scope] : [scope];
  const rejection = `requires the scope ${allowed.join(" or ")}`;
  expect({
    noKey: readDecision(await send({})),
    otherScopes: await sendWithKey({ scopes: SCOPES.filter((other) => !allowed.includes(other)) }),
    invoiceScope: await sendWithKey({ scopes: ["invoices"] }),
    ownScope: await sendWithKey({ scopes: [scope] }),
    withLimits: await sendWithKey({ scopes: [scope], daily_limits: { 0: "1" } }),
  }).toEqual({
    noKey: "unauthenticated",
    otherScopes: rejection,
    invoiceScope: isInvoiceCall ? "admitted" : rejection,
    ownScope: "admitted",
    withLimits: allowsLimits ? "admitted" : "requires a key without payout limits",
  });
});

/** Returns the guard's decision. An admitted call can still fail, because the requests have no valid parameters. */
function readDecision({ status, text }: Reply): string {
  if (status === 401) return "unauthenticated";
  if (status === 403) return /requires [\w ]+/.exec(text)?.[0] ?? text;
  return "admitted";
}

/** Returns the header of a key with the given settings, and creates the key on first use. */
async function getKey(settings: object): Promise<Headers> {
  const id = JSON.stringify(settings);
  const cached = keys.get(id);
  if (cached !== undefined) return cached;
  const reply = await httpRequest(`${served.url}/keys`, {
    headers: { "x-api-key": OPERATOR_KEY },
    json: { name: `key ${keys.size}`, ...settings },
  });
  const headers = { "x-api-key": z.object({ secret: z.string() }).parse(JSON.parse(reply.text)).secret };
  keys.set(id, headers);
  return headers;
}

/** Returns the response to a WebSocket handshake, and closes the connection. */
function openSocket(url: string, headers: Headers): Promise<Reply> {
  const socket = new WebSocket(url, { headers });
  return new Promise<Reply>((resolve, reject) => {
    socket.on("error", reject);
    socket.on("open", () => resolve({ status: 101, text: "" }));
    socket.on("unexpected-response", (_, response) => {
      resolve(text(response).then((body) => ({ status: response.statusCode, text: body })));
    });
  }).finally(() => socket.terminate());
}

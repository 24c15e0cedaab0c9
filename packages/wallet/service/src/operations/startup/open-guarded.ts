import { type Clock, wallClock } from "@mobilecoin-ts/runtime";
import { type Logger, silentLogger } from "@mobilecoin-ts/service";
import type { UpgradeListener } from "@mobilecoin-ts/service/http";
import { METHODS_V2 } from "../../api/json-rpc/methods-v2.ts";
import { METHODS_V1 } from "../../api/json-rpc/v1/methods-v1.ts";
import { GRPC_CALLS } from "../../api/mobilecoind/calls/all-calls.ts";
import { approvalSource } from "../../api/rest/feeds/approval-source.ts";
import { accountSource, depositSource } from "../../api/rest/feeds/deposit-source.ts";
import { withdrawalSource } from "../../api/rest/feeds/withdrawal-source.ts";
import { invoiceSource } from "../../api/rest/invoices/invoice-source.ts";
import { ROUTES } from "../../api/rest/routes.ts";
import { serveRoutes } from "../../api/rest/serve-routes.ts";
import { Webhooks } from "../../api/rest/webhooks/webhooks.ts";
import type { Pages } from "../../api/shared/service-server.ts";
import { Invoices } from "../../engine/invoices/invoices.ts";
import { Guard } from "../../guard/guard.ts";
import type { ApiKeyOptions } from "../../guard/startup-key.ts";
import type { WalletEngine } from "../../model/engine.ts";

const unrestrictedMethods = new Set(
  [...METHODS_V1, ...METHODS_V2, ...ROUTES, ...GRPC_CALLS]
    .filter((declared) => declared.needsUnrestrictedKey)
    .map((declared) => ("name" in declared ? declared.name : declared.method.name)),
);

export interface GuardedOptions extends ApiKeyOptions {
  readonly engine: WalletEngine;
  /**
   * The URL of full-service's deposits webhook, which receives `{"accounts":["…"]}` whenever accounts receive funds.
   */
  readonly depositsWebhookUrl?: string;
  /** @internal Whether to deliver no webhook events. */
  readonly isOffline?: boolean;
  /** The clock, in milliseconds since the Unix epoch. */
  readonly clock?: Clock;
  readonly logger?: Logger;
  /** @internal The invoices whose checkout pages are already served. */
  readonly invoices?: Invoices;
}

/** An engine's guard, with its feeds and management routes. It can be passed directly to `startJsonRpc`. */
export interface Guarded extends AsyncDisposable {
  readonly guard: Guard;
  readonly invoices: Invoices;
  readonly pages: Pages;
  readonly upgrades: Readonly<Record<string, UpgradeListener>>;
  /** Stops streams and webhook deliveries. Call it before closing the server, which would otherwise wait for them. */
  close(): Promise<void>;
}

/**
 * Opens the guard, feeds and webhooks of an engine.
 *
 * @throws WalletServiceError `ApiKeyRequired`, or `InvalidArgument` if `depositsWebhookUrl` is invalid.
 */
export async function openGuarded(options: GuardedOptions): Promise<Guarded> {
  const {
    engine,
    apiKey,
    noApiKey,
    depositsWebhookUrl: accountsUrl,
    isOffline = false,
    clock = wallClock,
    logger = silentLogger,
  } = options;
  const guard = await Guard.open({ engine, apiKey, noApiKey, unrestrictedMethods, clock, logger });
  const invoices = options.invoices ?? new Invoices(engine, clock);
  const sources = {
    deposits: depositSource(engine),
    withdrawals: withdrawalSource(engine),
    invoices: invoiceSource(invoices),
    approvals: approvalSource(guard.log),
    accounts: accountSource(engine),
  };
  const { records } = engine;
  const webhooks = await Webhooks.open({ records, sources, accountsUrl, isOffline, clock, logger });
  const closing = new AbortController();
  const watching = invoices.maintainWatches(logger, closing.signal);
  const close = async () => {
    closing.abort();
    await webhooks.close();
    await watching;
    guard[Symbol.dispose]();
  };
  return {
    guard,
    invoices,
    ...serveRoutes({ engine, guard, invoices, webhooks, sources, closing: closing.signal }, logger),
    close,
    [Symbol.asyncDispose]: close,
  };
}

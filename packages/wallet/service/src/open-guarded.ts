import { type Clock, wallClock } from "@mobilecoin-ts/runtime";
import { type Logger, silentLogger } from "@mobilecoin-ts/service";
import type { WalletEngine } from "./engine/engine.ts";
import { approvalSource } from "./feed/approval-source.ts";
import { accountSource, depositSource } from "./feed/deposit-source.ts";
import { Feeds } from "./feed/feeds.ts";
import { uncertainDepositRoutes } from "./feed/uncertain-deposit-routes.ts";
import { webhookRoutes } from "./feed/webhooks/webhook-pages.ts";
import { Webhooks } from "./feed/webhooks/webhooks.ts";
import { Guard } from "./guard/guard.ts";
import { guardRoutes } from "./guard/guard-pages.ts";
import { guardedPages, type Pages } from "./pages/guarded-routes.ts";

export interface GuardedOptions {
  readonly engine: WalletEngine;
  /** The one key of full-service, which may do everything. Without it, and without any other key, everybody may. */
  readonly apiKey?: string;
  /** Full-service's deposits webhook: is told `{"accounts":["…"]}` whenever accounts have received something. */
  readonly depositsWebhookUrl?: string;
  /** Milliseconds since the Unix epoch. */
  readonly clock?: Clock;
  readonly logger?: Logger;
}

/** What stands between an engine and its callers, and tells them of deposits; `startJsonRpc` takes it as it is. */
export interface Guarded extends AsyncDisposable {
  readonly guard: Guard;
  readonly pages: Pages;
  readonly upgrades: Feeds["upgrades"];
  /** Ends streams and deliveries: to be called before the server is closed, which waits for them. */
  close(): Promise<void>;
}

/** @throws WalletServiceError `InvalidArgument` for a webhook's URL that is none */
export async function openGuarded(options: GuardedOptions): Promise<Guarded> {
  const { engine, apiKey, depositsWebhookUrl, clock = wallClock, logger = silentLogger } = options;
  const guard = await Guard.open({ engine, clock, logger, ...(apiKey === undefined ? {} : { apiKey }) });
  const deposits = depositSource(engine);
  const approvals = approvalSource(guard.log);
  const feeds = new Feeds({ guard, sources: { "/deposits": deposits, "/approvals": approvals }, logger });
  const webhooks = await Webhooks.open({
    records: engine.records,
    sources: { deposits, approvals, accounts: accountSource(engine) },
    ...(depositsWebhookUrl === undefined ? {} : { accountsUrl: depositsWebhookUrl }),
    ...{ clock, logger },
  });
  const routes = {
    ...feeds.routes,
    ...uncertainDepositRoutes(engine),
    ...guardRoutes(guard),
    ...webhookRoutes(guard, webhooks),
  };
  const close = async () => {
    feeds.close();
    await webhooks.close();
    guard[Symbol.dispose]();
  };
  return {
    guard,
    pages: guardedPages(guard, routes, logger),
    upgrades: feeds.upgrades,
    close,
    [Symbol.asyncDispose]: close,
  };
}

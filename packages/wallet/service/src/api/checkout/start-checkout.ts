import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { CodedError } from "@mobilecoin-ts/runtime";
import type { Logger, MetricsRegistry } from "@mobilecoin-ts/service";
import {
  type HttpContext,
  type HttpServer,
  httpApp,
  send,
  sendText,
  startHttpServer,
} from "@mobilecoin-ts/service/http";
import { parseAccept } from "hono/utils/accept";
import type { z } from "zod";
import type { InvoiceStatus } from "../../engine/invoices/invoice-state.ts";
import type { Invoices } from "../../engine/invoices/invoices.ts";
import { WalletServiceError } from "../../model/error.ts";
import { webUrl } from "../shared/values/text.ts";
import { FONTS, SCRIPT, STYLE } from "./checkout-assets.ts";
import { LANGUAGES } from "./checkout-messages.ts";
import {
  type CheckoutState,
  describeRevision,
  type Notice,
  type PageContext,
  renderCheckout,
  renderNotice,
} from "./checkout-page.ts";

export interface CheckoutSettings {
  /** The address to listen on. Defaults to `127.0.0.1`. */
  readonly host?: string;
  /** The port to listen on. Pass 0 to select a free port. */
  readonly port: number;
  /** The base URL under which payers reach the pages. Defaults to the address that the server listens on. */
  readonly publicUrl?: string | undefined;
  /** The name at the top of each page. */
  readonly shopName?: string | undefined;
  /** The URL of a web wallet that the pages link to. */
  readonly walletUrl?: string | undefined;
}

interface CheckoutOptions extends CheckoutSettings {
  readonly chainId: string;
  readonly tokens: PageContext["tokens"];
  readonly logger: Logger;
  readonly metrics?: MetricsRegistry;
}

/** The age of the deposits above which a page hides its code. A healthy service queries the network every 2 seconds. */
const MAX_DEPOSIT_AGE_MS = 7_000;

/** A URL parser would take a repeated scheme for the host, and skip additional slashes. */
const siteUrl = webUrl.regex(
  /^https?:\/\/(?!https?:?\/|\/)/i,
  "must have one scheme followed by the host, as in https://pay.shop.example",
);

const allow = (source: string) => `'sha256-${createHash("sha256").update(source).digest("base64")}'`;

/**
 * Serves each invoice's checkout page at `/ID`. The server needs no API key, and has no route that lists or changes anything.
 * Unlike the API's routes, it ignores unknown query parameters, and it reads no request body.
 *
 * @throws ServiceError `Listen`, or WalletServiceError `InvalidArgument` if a URL is invalid.
 */
export async function startCheckout(invoices: Invoices, options: CheckoutOptions): Promise<HttpServer> {
  const { host = "127.0.0.1", port, chainId, shopName, publicUrl, walletUrl, logger, metrics } = options;
  const baseUrl = siteUrl.regex(/^[^?#]*$/, "must have no query or fragment");
  requireUrl("public checkout URL (--checkout-url)", baseUrl, publicUrl);
  requireUrl("web wallet URL (--checkout-wallet-url)", siteUrl, walletUrl);
  const readContext = (c: HttpContext): PageContext => ({
    language: chooseLanguage(c),
    chainId,
    tokens: options.tokens,
    shopName,
    walletUrl,
    checkoutUrl: invoices.checkoutUrl,
    now: invoices.now,
  });
  const policy = `default-src 'none'; style-src ${allow(STYLE)}; script-src ${allow(SCRIPT)}; connect-src 'self'; font-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'`;
  const sendPage = async (c: HttpContext, status: number, page: ReturnType<typeof renderNotice>) => {
    c.env.outgoing.setHeader("content-security-policy", policy);
    // The URL is the only secret that protects the invoice.
    c.env.outgoing.setHeader("referrer-policy", "no-referrer");
    return send(c, status, "text/html; charset=utf-8", String(await page));
  };
  const app = httpApp();
  const sendNotice = (c: HttpContext, notice: Notice) =>
    sendPage(c, notice === "missing" ? 404 : 503, renderNotice(notice, readContext(c)));
  for (const name of Object.values(FONTS)) {
    app.get(`/${name}`, async (c) => {
      const font = await readFile(new URL(import.meta.resolve(`@fontsource-variable/inter/files/${name}`)));
      c.env.outgoing.setHeader("cache-control", "public, max-age=2592000");
      return send(c, 200, "font/woff2", font);
    });
  }
  app.get("/:id{[0-9a-f]{32}}/revision", async (c) => {
    const found = await findCheckout(invoices, c.req.param("id"));
    return sendText(c, 200, typeof found === "string" ? found : describeRevision(found.invoice, found.state));
  });
  app.get("/:id{[0-9a-f]{32}}", async (c) => {
    const found = await findCheckout(invoices, c.req.param("id"));
    if (typeof found === "string") return sendNotice(c, found);
    return sendPage(c, 200, renderCheckout(found.invoice, found.state, readContext(c)));
  });
  app.get("*", (c) => sendNotice(c, "missing"));
  // Browsers send an origin when they fetch a font. Another site learns nothing without an invoice's id.
  return startHttpServer({
    host,
    port,
    app,
    logger,
    metrics,
    allowedOrigins: ["*"],
    acceptsAnyHost: () => true,
  });
}

function requireUrl(name: string, schema: z.ZodType<string>, url: string | undefined): void {
  const [issue] = schema.optional().safeParse(url).error?.issues ?? [];
  if (issue !== undefined)
    throw new WalletServiceError("InvalidArgument", `invalid ${name}: ${issue.message}`);
}

/** Returns the language in the query, or else the one that the browser prefers. */
function chooseLanguage(c: HttpContext): PageContext["language"] {
  const accepted = parseAccept(c.env.incoming.headers["accept-language"] ?? "").filter(({ q }) => q > 0);
  const tags = [c.req.query("lang") ?? "", ...accepted.map(({ type }) => type)];
  return tags.flatMap((tag) => LANGUAGES.filter((one) => one === tag.toLowerCase().split("-")[0]))[0] ?? "en";
}

async function findCheckout(
  invoices: Invoices,
  id: string,
): Promise<{ readonly invoice: InvoiceStatus; readonly state: CheckoutState } | Notice> {
  try {
    const invoice = await invoices.get(id);
    const state = findState(invoices, invoice);
    return state === undefined ? "unavailable" : { invoice, state };
  } catch (error) {
    const code = error instanceof CodedError ? error.code : undefined;
    if (code === "InvoiceNotFound") return "missing";
    if (code === "LedgerMismatch" || code === "NotSynced") return "unavailable";
    throw error;
  }
}

/** Returns the state of an invoice's page, if it is tracked. The page requests a payment only if none may have been missed. */
function findState({ engine, now }: Invoices, invoice: InvoiceStatus): CheckoutState | undefined {
  const { state, coverage } = invoice;
  if (invoice.cancelledAt !== undefined) return "cancelled";
  if (state === "unknown") {
    if (coverage === "untracked") return undefined;
    return now < invoice.expiresAt ? "syncing" : "checking";
  }
  if (state !== "open" && state !== "partly_paid") return state;
  const { syncStatus, heights, accounts } = engine;
  const isServing = syncStatus.isServing ?? syncStatus.isReady;
  const ageMs = invoice.scanAgeMs ?? syncStatus.depositAgeMs ?? 0;
  // Another account that is behind does not delay this account's deposits.
  const isCurrent =
    (isServing && ageMs <= MAX_DEPOSIT_AGE_MS) ||
    (!isServing &&
      syncStatus.state === "scanning" &&
      accounts.some(
        ({ id, nextBlockIndex }) => id === invoice.accountId && nextBlockIndex >= heights.network,
      ));
  return isCurrent ? state : "syncing";
}

/**
 * Renders an invoice's checkout page. It requests the amount that is still due, and hides its codes while the service may have
 * missed a payment, so that the payer does not pay twice. Signal for Android scans only plain addresses, so the page has a second
 * code with the invoice's address, whose payer types the amount.
 */
import { formatAmount, type Token } from "@mobilecoin-ts/sdk";
import { addLinkTerms } from "@mobilecoin-ts/sdk/internal/values";
import { MOB_TOKEN_ID } from "@mobilecoin-ts/transaction";
import { formatMobUri } from "@mobilecoin-ts/wire";
import { html, raw } from "hono/html";
import { encodeQR } from "qr";
import { encodeRequest, type InvoiceState, type InvoiceStatus } from "../../engine/invoices/invoice-state.ts";
import { printableAddress } from "../../model/shapes.ts";
import { SCRIPT, STYLE } from "./checkout-assets.ts";
import { LANGUAGES, type Language, MESSAGES } from "./checkout-messages.ts";

type Html = ReturnType<typeof html>;

/**
 * An invoice's state for the payer. While the service may not have found all payments, it is `syncing` before the expiry,
 * and `checking` afterwards.
 */
export type CheckoutState = Exclude<InvoiceState, "unknown"> | "syncing" | "checking" | "cancelled";

export type Notice = "missing" | "unavailable";

/** The parts of a page that do not depend on its invoice. */
export interface PageContext {
  readonly language: Language;
  readonly chainId: string;
  readonly tokens?: readonly Token[] | undefined;
  readonly shopName?: string | undefined;
  readonly walletUrl?: string | undefined;
  /** The base URL under which payers reach the pages. */
  readonly checkoutUrl: string | undefined;
  /** The service's time, in Unix seconds. The countdown does not rely on the payer's clock. */
  readonly now: number;
}

const TONES: Partial<Record<CheckoutState, string>> = { open: "", paid: "success", overpaid: "success" };

const CHECK_MARK = html`<svg class="check" viewBox="0 0 64 64" aria-hidden="true"><path d="m20 33 8 8 16-18"/></svg>`;

/** The interval at which a page reloads if JavaScript is disabled, in seconds. */
const RELOAD_INTERVAL = 30;

/** The number of characters above which an amount is set in smaller type, so that it fits on a phone. */
const LONG_AMOUNT = 12;

/** Returns a string that changes whenever the page does. */
export function describeRevision(invoice: InvoiceStatus, state: CheckoutState): string {
  return `${state} ${invoice.deposits.length}`;
}

/** Returns an invoice's page. The `html` tag escapes every value. It shows nothing about the invoice's account. */
export function renderCheckout(invoice: InvoiceStatus, state: CheckoutState, context: PageContext): Html {
  const { language, chainId, shopName } = context;
  const { amount, received, reference, deposits, returnUrl } = invoice;
  const text = MESSAGES[language];
  const { title, detail } = text.states[state];
  const { figure, unit } = describeAmount(invoice, amount.value, context);
  const isPayable = state === "open" || state === "partly_paid";
  const isPaid = state === "paid" || state === "overpaid";
  const isFunded = isPaid || state === "paid_late";
  const hasOtherToken = deposits.some((deposit) => deposit.amount.tokenId !== amount.tokenId);
  const content = html`
    <header>
      ${chainId !== "main" && chainId !== "" && html`<p class="network">${text.network} <bdi translate="no">${chainId}</bdi></p>`}
      <p class="shop"><bdi translate="${shopName === undefined ? "yes" : "no"}">${shopName ?? text.invoice}</bdi></p>
      <h1 class="${figure.length > LONG_AMOUNT ? "long" : ""}" translate="no">${figure} <small>${unit}</small></h1>
      <bdi translate="no">${reference}</bdi>
    </header>
    <div id="status" role="status">${isPaid && CHECK_MARK}<h2 class="${TONES[state] ?? "warning"}">${title}</h2><p>${detail}</p></div>
    <p id="offline" role="alert" hidden>${text.offline} ${text.doNotRepeat}</p>
    <div id="details">
      ${hasOtherToken && html`<p class="warning">${text.otherToken}</p>`}
      <dl>
        ${isFunded && renderReceipt(invoice, context)}
        ${!isFunded && received > 0n && renderAmount(text.received, invoice, received, context)}
        ${state === "partly_paid" && renderAmount(text.remaining, invoice, amount.value - received, context)}
        ${!isPaid && state !== "cancelled" && renderExpiry(invoice, context)}
      </dl>
      ${isPayable && renderRequest(invoice, context)}
      ${returnUrl !== undefined && html`<a class="${isPaid ? "button main" : "back"}" href="${returnUrl}">${text.back}</a>`}
    </div>`;
  return renderDocument(
    `${shopName ?? text.invoice} · ${figure} ${unit}`,
    describeRevision(invoice, state),
    content,
    language,
  );
}

/** Returns the page that replaces an invoice. Its revision is the name of the notice. */
export function renderNotice(notice: Notice, { language, shopName }: PageContext): Html {
  const text = MESSAGES[language];
  const { title, detail } = text.states[notice];
  const content = html`
    ${shopName !== undefined && html`<p class="shop"><bdi translate="no">${shopName}</bdi></p>`}
    <h1 class="long">${title}</h1><p class="note">${detail} ${text.doNotRepeat}</p>`;
  return renderDocument(title, notice, content, language);
}

/** Returns an amount of an invoice's token, both as a plain decimal number and in a language's format. */
function describeAmount(
  { amount: { tokenId } }: InvoiceStatus,
  value: bigint,
  { language, tokens }: PageContext,
) {
  const [, grouped = "", unit] = /^([\d .]+) (.+)$/.exec(formatAmount({ value, tokenId }, { tokens })) ?? [];
  // Digits are grouped by spaces in every language, because a point or a comma could be read as a decimal separator.
  const figure = language === "en" ? grouped : grouped.replace(".", ",");
  return { plain: grouped.replaceAll(" ", ""), figure, unit };
}

function renderAmount(name: string, invoice: InvoiceStatus, value: bigint, context: PageContext): Html {
  const { figure, unit } = describeAmount(invoice, value, context);
  return html`<dt>${name}</dt><dd translate="no">${figure} ${unit}</dd>`;
}

/** Renders a time in Unix seconds as UTC. The page's script converts it to the payer's time zone. */
function renderTime(seconds: number, language: Language): Html {
  const time = new Date(seconds * 1000);
  const inUtc = time.toLocaleString(language, { dateStyle: "medium", timeStyle: "short", timeZone: "UTC" });
  return html`<time datetime="${time.toISOString()}">${inUtc} UTC</time>`;
}

/** Renders the amount, any excess, the date and the reference of a paid invoice. A block without a timestamp is shown by its index. */
function renderReceipt(invoice: InvoiceStatus, context: PageContext): Html {
  const { language } = context;
  const text = MESSAGES[language];
  const { amount, received, reference } = invoice;
  const { receivedAt, blockIndex } = findCompletingDeposit(invoice) ?? {};
  return html`${renderAmount(text.amountPaid, invoice, received, context)}
    ${received > amount.value && renderAmount(text.excess, invoice, received - amount.value, context)}
    ${receivedAt === undefined ? html`<dt>${text.block}</dt><dd>${blockIndex}</dd>` : html`<dt>${text.paidOn}</dt><dd>${renderTime(Number(receivedAt), language)}</dd>`}
    ${reference !== "" && html`<dt>${text.reference}</dt><dd class="reference"><bdi translate="no">${reference}</bdi></dd>`}`;
}

/** Returns the deposit with which the payments reached the invoice's amount. */
function findCompletingDeposit({ amount, deposits }: InvoiceStatus) {
  let sum = 0n;
  // The feed lists a deposit that was found late after newer ones.
  for (const deposit of deposits.toSorted((a, b) => Number(a.blockIndex - b.blockIndex))) {
    if (deposit.amount.tokenId === amount.tokenId) sum += deposit.amount.value;
    if (sum >= amount.value) return deposit;
  }
  return undefined;
}

function renderQr(content: string, label: string): Html {
  // The data is effectively random, so a fixed mask works as well as the best one and is much faster.
  const qr = encodeQR(content, "svg", { ecc: "low", border: 4, mask: 0 });
  return html`<div class="qr" role="img" aria-label="${label}">${raw(qr)}</div>`;
}

function renderExpiry({ expiresAt }: InvoiceStatus, { language, now }: PageContext): Html {
  const text = MESSAGES[language];
  const time = renderTime(expiresAt, language);
  if (now >= expiresAt) return html`<dt>${text.expiredOn}</dt><dd>${time}</dd>`;
  return html`<dt>${text.payBefore}</dt><dd>${time}</dd>
    <dt class="scripted">${text.timeLeft}</dt><dd class="scripted"><span id="countdown" role="timer" translate="no" data-seconds="${expiresAt - now}"></span></dd>`;
}

function renderRequest(invoice: InvoiceStatus, context: PageContext): Html {
  const { language, walletUrl, checkoutUrl } = context;
  const text = MESSAGES[language];
  const remaining = invoice.amount.value - invoice.received;
  const code = encodeRequest(invoice, remaining);
  const link = addLinkTerms(formatMobUri(code), invoice.amount.value, invoice.expiresAt);
  const address = printableAddress(invoice.address);
  // Signal sends only MOB, and an address does not specify a token.
  const addressTitle = invoice.amount.tokenId === MOB_TOKEN_ID ? text.payWithSignal : text.payByAddress;
  const renderField = (id: "amount" | "address" | "code", value: string) => html`<div class="field">
    <span class="note" id="${id}-name">${text[id]}</span>
    <button class="scripted" data-copy="${id}" data-done="${text.copied}" aria-describedby="${id}-name" aria-live="polite">${text.copy}</button>
    <code id="${id}" translate="no">${value}</code>
  </div>`;
  const query = new URLSearchParams({ code: link });
  if (checkoutUrl !== undefined) query.set("return", `${checkoutUrl}/${invoice.id}?lang=${language}`);
  // The query is in the fragment, so the web wallet's server does not receive it. This page stays open to show the result.
  const webLink = walletUrl && new URL(`#/pay?${query}`, walletUrl);
  return html`<div class="request">
    ${renderQr(link, text.qrCode)}
    ${webLink && html`<a class="button main" href="${webLink.href}" target="_blank">${text.openWebWallet}</a>`}
    <a class="button app ${webLink ? "" : "main"}" href="${link}">${text.openApp}</a>
    <button class="button scripted" data-copy="code" data-done="${text.copied}" aria-live="polite">${text.copyCode}</button>
    <details id="by-address">
      <summary>${addressTitle}</summary>
      <dl>${renderAmount(text.amountDue, invoice, remaining, context)}</dl>
      ${renderQr(address, text.addressQrCode)}
      <p class="note">${text.addressAdvice}</p>
    </details>
    <details>
      <summary>${text.details}</summary>
      ${renderField("amount", describeAmount(invoice, remaining, context).plain)}
      ${renderField("address", address)}
      ${renderField("code", code)}
      <a class="back desktop" href="${link}">${text.openApp}</a>
    </details>
  </div>`;
}

function renderDocument(title: string, revision: string, content: Html, language: Language): Html {
  const choices = LANGUAGES.map(
    (one) =>
      html`<a href="?lang=${one}" lang="${one}" translate="no" aria-current="${String(one === language)}">${MESSAGES[one].name}</a>`,
  );
  return html`<!doctype html>
<html lang="${language}">
  <head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <meta name="robots" content="noindex">
    <noscript><meta http-equiv="refresh" content="${RELOAD_INTERVAL}"></noscript>
    <title translate="no">${title}</title>
    <style>${raw(STYLE)}</style>
  </head>
  <body data-revision="${revision}">
    <main>${content}<nav aria-label="${MESSAGES[language].language}">${choices}</nav></main>
    <script>${raw(SCRIPT)}</script>
  </body>
</html>`;
}

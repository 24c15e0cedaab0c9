import { formatAmount } from "@mobilecoin-ts/sdk";
import { formatMobUri } from "@mobilecoin-ts/wire";
import { html, raw } from "hono/html";
import { encodeQR } from "qr";
import { encodeRequest, type InvoiceState, type InvoiceStatus } from "../invoice-state.ts";
import { SCRIPT, STYLE } from "./checkout-assets.ts";

type Html = ReturnType<typeof html>;

/**
 * An invoice's state for the payer. While the service may not have found all payments, it is `syncing` before the expiry,
 * and `checking` afterwards.
 */
export type CheckoutState = Exclude<InvoiceState, "unknown"> | "syncing" | "checking";

const MESSAGES: Record<
  CheckoutState,
  readonly [tone: "" | "success" | "warning", title: string, detail: string]
> = {
  open: ["", "Waiting for payment", "Scan the code or open it in a MobileCoin wallet."],
  partly_paid: ["warning", "Partly paid", "The code now requests the remaining amount."],
  syncing: ["warning", "Checking for payments", "The code will appear here if a payment is still needed."],
  checking: ["warning", "Checking for payments", "The time to pay has ended. Do not send a payment now."],
  paid: ["success", "Paid", "Your payment is confirmed. You can close this page."],
  overpaid: [
    "success",
    "Overpaid",
    "The invoice is paid. Contact the seller about a refund of the extra amount.",
  ],
  expired: [
    "warning",
    "Expired",
    "Do not pay this invoice. If you have already sent funds, contact the seller.",
  ],
  paid_late: ["warning", "Paid late", "Your payment arrived after the invoice expired. Contact the seller."],
};

const NOTICES = {
  missing: ["Invoice not found", "Check the link, or contact the seller."],
  unavailable: ["Invoice unavailable", "This page will update when the seller can check for payments again."],
} as const;

export type Notice = keyof typeof NOTICES;

/** The number of characters above which an amount is set in smaller type, so that it fits on a phone. */
const LONG_AMOUNT = 12;

/** Returns a string that changes whenever the page does. */
export function describeRevision(invoice: InvoiceStatus, state: CheckoutState): string {
  return `${state} ${invoice.deposits.length}`;
}

/** Returns an invoice's page. The `html` tag escapes every value. It shows nothing about the invoice's account. */
export function renderCheckout(invoice: InvoiceStatus, state: CheckoutState, chainId: string): Html {
  const { amount, received, reference, deposits } = invoice;
  const [tone, title, detail] = MESSAGES[state];
  const format = (value: bigint) => formatAmount({ value, tokenId: amount.tokenId });
  const [, figure = "", unit] = /^([\d .]+) (.+)$/.exec(format(amount.value)) ?? [];
  const isPayable = state === "open" || state === "partly_paid";
  const remaining = amount.value - received;
  const expiry = new Date(invoice.expiresAt * 1000);
  const content = html`
    <header>
      ${chainId !== "main" && chainId !== "" && html`<p class="network">Network: <bdi>${chainId}</bdi></p>`}
      <p>Invoice</p>
      <h1 class="${figure.length > LONG_AMOUNT ? "long" : ""}">${figure} <small>${unit}</small></h1>
      <bdi>${reference}</bdi>
    </header>
    <div id="status" role="status"><h2 class="${tone}">${title}</h2><p>${detail}</p></div>
    <p id="offline" role="alert" hidden>The payment status cannot be loaded. If you have already paid, do not pay again. The page will keep retrying.</p>
    <div id="details">
      ${
        deposits.some((deposit) => deposit.amount.tokenId !== amount.tokenId) &&
        html`<p class="warning">A payment in another token was received, and does not count toward this invoice. Contact the seller.</p>`
      }
      <dl>
        ${received > 0n && html`<dt>Received</dt><dd>${format(received)}</dd>`}
        ${state === "partly_paid" && html`<dt>Remaining</dt><dd>${format(remaining)}</dd>`}
        ${
          tone !== "success" &&
          html`<dt>${isPayable || state === "syncing" ? "Pay before" : "Expired on"}</dt><dd><time datetime="${expiry.toISOString()}">${expiry.toUTCString()}</time></dd>`
        }
      </dl>
      ${isPayable && renderRequest(encodeRequest(invoice, remaining))}
    </div>`;
  return renderDocument(`Invoice for ${format(amount.value)}`, describeRevision(invoice, state), content);
}

/** Returns the page that replaces an invoice. Its revision is the name of the notice. */
export function renderNotice(notice: Notice): Html {
  const [title, detail] = NOTICES[notice];
  const content = html`<h2>${title}</h2><p class="note">${detail} If you have already paid, do not pay again.</p>`;
  return renderDocument(title, notice, content);
}

function renderRequest(code: string): Html {
  const link = formatMobUri(code);
  // The data is effectively random, so a fixed mask works as well as the best one and is much faster.
  const qr = encodeQR(link, "svg", { ecc: "low", border: 4, mask: 0 });
  return html`<div class="request">
    <div class="qr" role="img" aria-label="QR code of the payment request">${raw(qr)}</div>
    <a class="open" href="${link}">Open in wallet</a>
    <details><summary>Show the code to paste into a wallet</summary><code>${code}</code></details>
  </div>`;
}

function renderDocument(title: string, revision: string, content: Html): Html {
  return html`<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <meta name="robots" content="noindex">
    <title>${title}</title>
    <style>${raw(STYLE)}</style>
  </head>
  <body data-revision="${revision}"><main>${content}</main><script>${raw(SCRIPT)}</script></body>
</html>`;
}

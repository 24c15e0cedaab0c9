/** The sections of the OpenAPI document, in order. Their descriptions are Markdown, and docs/reference/http.md shows them. */
import { findStatus, ROUTE_ERRORS } from "./page-error.ts";

export const INTRODUCTION = `Send an API key in the \`X-API-KEY\` header. A GET takes its parameters in the query, and a POST takes a JSON body.
Amounts are in the token's smallest unit, and integers that can exceed 2^53 are decimal strings. \`GET /openapi.json\` returns this description.

A route never ignores a parameter. It fails with \`InvalidArgument\` if a parameter, at any depth, is unknown, has two values, is in the wrong
place, or has no effect in that request. Do not add a cache buster to a query. You can, however, send a whole invoice to \`POST /invoices\`, a listed
API key to \`POST /keys/revoke\`, and a listed webhook to the routes that add, resume or remove one.`;

const FEEDS = `A feed is a list of events that you read in order: \`/deposits\`, \`/withdrawals\`, \`/invoices/events\` or \`/approvals\`. It covers all
accounts, and has no filters. Each event has an opaque \`cursor\`. Store it once you have processed the event, and pass it as \`after\` to resume.

| Transport | Request | Response |
|---|---|---|
| Polling | A GET | One page of events, as JSON |
| Server-sent events | A GET with \`Accept: text/event-stream\` | One event for each entry. The \`Last-Event-ID\` header overrides \`after\`. |
| WebSocket | A connection to the feed's URL, with the \`ws\` scheme | One message for each event |
| Webhook | \`POST /webhooks\` | One request to your server for each event |

A stream takes no \`limit\`, and ends when its API key is revoked or the service stops. Reconnect with your last cursor.

A cursor of deposits, withdrawals or invoices stays valid across restarts, rescans and failover. If resuming would skip or repeat an event, as it can
after a restore, the request fails with \`UnknownCursor\`. The error's message and its \`recovery\` state whether to wait or to pass \`redeliver\`.`;

const INVOICES = `An invoice requests an amount before a deadline, at an address of its own. Its state is derived from the deposit feed, so uncertain
outputs do not count.

**Expiry.** The timestamp of a payment's block decides whether it is late, so downtime never makes it late. The service's clock decides when an
unpaid invoice expires. The invoice is then \`unknown\`, usually for a few seconds, until the service has scanned the blocks that the network reported
after the expiry. An \`expired\` invoice still becomes \`paid\` if the service finds an earlier payment. If a clock that was ahead is corrected,
the invoices that expired too early reopen.

**A lagging watcher.** With \`--watcher-db\`, a block's time is the earliest signing time in the archives. A payment that the service finds after the
expiry waits until the watcher reaches its block. Meanwhile, it is missing from the invoice and from the deposit feed, the invoice is \`unknown\`, and
its expiry event is postponed. Other payments are not delayed.

**Moves.** The service moves invoice funds to the account's change address, where the recovery phrase finds them. A move spends up to 16 payments,
largest first, for one minimum fee. It starts when 16 are waiting, when one has waited for the delay, or when the service restarts, whatever the state of
their invoices. With the default delay, allow 144 fees a day, plus one for every 16 payments. A move must be worth ten fees, so dust waits for a larger payment.

In logs and statements, a move is a merge. It needs no approval, and counts against no API key's limit. Its fee budget is separate from that of
\`--merge\` and survives a restart, but a restored backup does not count the moves that followed it. A withdrawal that needs the funds of a pending move
waits for its block, and a move never takes the inputs of a built transaction. A recovered wallet that has not found a move's inputs lists it as a balance change.

**A full account.** Over Fog (\`--no-verify-blocks\`), an account tracks at most 10,000 subaddresses, including those of its watched invoices. To make
room, the service stops watching the invoice that ended first. It keeps those that are open or \`unknown\`, and those with unspent funds of at least
ten fees. Payments to a full account take several seconds longer to appear.

**Untracked invoices.** If the service cannot track an invoice that is not paid yet, the invoice stays \`unknown\`, also in its expiry event, and its
checkout page requests no payment. Once you have fixed the cause, its payments follow as events. An unpaid invoice gets no new event, so read it again.

| Cause | Remedy |
|---|---|
| The account was removed, or was imported again from a block after the invoice's \`first_block_index\`. | Import the account from block 0, with its original Fog settings. |
| Over Fog, the invoice exceeds the account's limit, or its address does not name the account's Fog service. | Import the account in a service that has a ledger. |
| Fog has lost or withheld one of the account's records, which \`coverage.has_missing_records\` in \`get_account_status\` reports. This affects all of the account's invoices, including new ones. | Call \`recover_account\`, and wait for its scan. |`;

const WEBHOOKS = `A webhook posts each event of one feed to your server, in order. Store the event, and respond with a 2xx status within 15 seconds.

After any other result, the service retries the same message, and the later ones wait. The delay doubles from 5 seconds to at most 6 hours, and
\`Retry-After\` can lengthen it up to that limit. After five days of failures, the webhook stops until you resume it. Other webhooks are not delayed.

A message can arrive more than once, for example if your response is lost or the service is restored. Skip a deposit by its \`public_key\`, and any
other event by its \`webhook-id\`. Messages are signed as [Standard Webhooks](https://www.standardwebhooks.com) specifies, and have these headers:

| Header | Value |
|---|---|
| \`webhook-id\` | The event's id, which is the same for every attempt |
| \`webhook-timestamp\` | The time of the attempt, in Unix seconds |
| \`webhook-signature\` | One signature for each current secret, separated by spaces. A signature is \`v1,\` and the base64 HMAC-SHA-256 of the id, the timestamp and the body, joined by periods. |
| \`User-Agent\` | \`mobilecoin-ts/VERSION\` |

The topic \`accounts\` is full-service's format, which \`MC_DEPOSITS_WEBHOOK_URL\` also receives. Its body is \`{"accounts": ["ID"]}\`, with the ids of
the accounts that have received funds.`;

const ERRORS = `A failed request has an \`Error\` as its body. Any route can fail with \`Unauthorized\`, \`Forbidden\`, \`RateLimited\`, \`InvalidArgument\`,
\`Overloaded\`, \`Closed\` or \`Internal\`, and each route lists its own errors.

An error's \`code\` is an SDK error code, such as \`InsufficientFunds\`, which has status 400, or one of those below. The JSON-RPC API uses the same codes,
and only its errors have the \`data\` fields below. They are in \`data.facts\` in its response, and in \`data\` in the typed client's error.

| Code | Status | Meaning |
|---|---|---|
${Object.entries(ROUTE_ERRORS)
  .map(([code, description]) => `| \`${code}\` | ${findStatus(code)} | ${description} |`)
  .join("\n")}`;

export const TAGS = {
  Feeds: FEEDS,
  Deposits:
    "A deposit is an output that brings funds to one of an account's assigned addresses, from outside the account or from another of its addresses. " +
    "It depends only on the ledger and the account's keys, so a restored or standby service lists the same deposits.",
  Withdrawals:
    "A withdrawal is a payment from one of the service's accounts. Send it with the JSON-RPC method `build_and_submit_transaction`.",
  Statements:
    "A statement lists an account's opening balance, every movement and fee, and its closing balance, for each token.",
  Invoices: INVOICES,
  Webhooks: WEBHOOKS,
  "API keys": "Each API key has its own scopes, and can have limits on what it pays.",
  Approvals: "A payment above its API key's `approval_above` waits until another key approves it.",
  "Audit log": "The audit log records payments, rejections, and changes to keys, approvals and webhooks.",
  "OpenAPI documents": "Use these documents to generate a client in another language.",
  Errors: ERRORS,
};

/** The sections that have no routes, and that every document includes. */
export const GENERAL_TAGS: readonly string[] = ["Feeds", "Errors"] satisfies Tag[];

export type Tag = keyof typeof TAGS;

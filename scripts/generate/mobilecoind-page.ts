/** Builds the reference of mobilecoind's API from the wallet service's declarations. */
import { fileURLToPath } from "node:url";
import { GRPC_CALLS } from "../../packages/wallet/service/src/api/mobilecoind/calls/all-calls.ts";
import type { Call } from "../../packages/wallet/service/src/api/mobilecoind/calls/calls.ts";
import { GATEWAY_ROUTES } from "../../packages/wallet/service/src/api/mobilecoind/json/gateway.ts";
import { isLedgerCall } from "../../packages/wallet/service/src/api/shared/ledger-only.ts";
import {
  MAX_BLOCKS,
  MAX_CANDIDATE_INPUTS,
  MAX_LEDGER_ITEMS,
  MAX_MIXINS,
  MAX_TX_ITEMS,
} from "../../packages/wallet/service/src/api/shared/request-limits.ts";
import { formatGeneratedPage, formatTable, joinParagraphs } from "../reference/markdown.ts";
import { describeAccess } from "./access-sentence.ts";

export const MOBILECOIND_PAGE = fileURLToPath(
  new URL("../../docs/reference/mobilecoind.md", import.meta.url),
);

const LIMITS = {
  "The blocks of `GetBlocksData`": MAX_BLOCKS,
  "The lists of `GetTxOutResultsByPubKey`, `GetMembershipProofs` and `GetMixins`": MAX_LEDGER_ITEMS,
  "`num_mixins`": MAX_MIXINS,
  "An `input_list` from which the service selects inputs": MAX_CANDIDATE_INPUTS,
  "Any other list": MAX_TX_ITEMS,
};

const INTRODUCTION =
  "`mobilecoin wallet-service` and `mobilecoin mobilecoind` serve mobilecoind's gRPC API, and its clients run unchanged, except that they [need an API key](../wallet-service/migration.md#what-your-clients-need) as `x-api-key` metadata. The [protocol](../protocol/03-ledger.md#216-mobilecoind) describes each method. This page lists their scopes, and the behavior that a client may not expect.";

const RULES = joinParagraphs(
  "## Payments",
  "Every transaction that spends a monitor's outputs gets a transaction log. The service resubmits it, even after a crash, until it lands or fails permanently.",
  "The errors of `SendPayment`, `PayAddressCode` and `SubmitTx` report the payment's [outcome](json-rpc.md#payment-errors) in the metadata `payment-outcome`, and its percent-encoded key in `payment-idempotency-key`. **If the outcome is `unknown` or missing, do not send a new payment.** If the outcome is unknown, `OutcomeUnknown` or the node's result code replaces an error name after which clients pay again, such as `InsufficientFunds`.",
  "The service returns `DEADLINE_EXCEEDED` up to a second before a call's deadline, so that it can report the outcome. If the client's own timer expires first, the outcome is unknown.",
  "Methods that need more than the `read` scope reject an idempotency key or a dry run in their metadata, and unknown fields in a JSON-encoded message.",
  "## Receipts",
  "A receipt of any of a payment's transactions reports the [status of the whole payment](json-rpc.md#payment-status). That is `Verified` once it is paid, and `Unknown` while it is pending, unsubmitted or rejected by a node.",
  "The receipt of a paid payment stays `Verified` after its monitor or account is removed. If the payment was still pending, its receipt is `Unknown` until that transaction lands, or until you add the account again, which resumes the payment.",
  "A receipt that matches none of the service's payments is looked up in the ledger, with mobilecoind's results. Over Fog, this lookup reveals the receipt's outputs and key images to Fog's operator. The result describes only that one transaction, so another service may still have paid the recipient with a replacement. A restored service reports `Unknown` instead of a failure while a lost replacement can land, and also afterwards if the ledger has an output with one of the receipt's public keys.",
);

const GATEWAY =
  "The wallet service has the gateway built in, and `mobilecoin mobilecoind-json` serves it for any mobilecoind. A route needs the scope of the method that it calls, with the key in `X-API-KEY`. As in the reference, a failed call returns its error as plain text with status 200. A payment's outcome is in the headers, and an [unknown parameter](json-rpc.md#unknown-parameters) that could restrict a call is rejected with status 422.";

export function buildMobilecoindPage(): string {
  const calls = GRPC_CALLS.toSorted((a, b) => a.method.name.localeCompare(b.method.name, "en"));
  const routes = GATEWAY_ROUTES.map(({ method, path }) => `${method} ${path}`);
  return formatGeneratedPage(
    "mobilecoind API",
    INTRODUCTION,
    RULES,
    "## Request limits",
    "A request can have 4 MiB, or 640 KiB over gRPC with `--ledger-only`. These limits apply to both gRPC and the gateway:",
    formatTable(
      ["List or count", "Limit"],
      Object.entries(LIMITS).map(([name, limit]) => [name, limit.toLocaleString("en-US")]),
    ),
    "## Methods",
    "An *unrestricted* API key is one without [spending limits](../wallet-service/access.md#restricted-keys). Health checks and build information need no key. With `--ledger-only`, a method that is not served fails with `UNIMPLEMENTED`.",
    ...calls.map(formatCall),
    "## JSON gateway",
    GATEWAY,
    formatTable(
      ["Route", "Served with `--ledger-only`"],
      routes.map((route) => [`\`${route}\``, isLedgerCall("gateway", route) ? "Yes" : "No"]),
    ),
  );
}

function formatCall(call: Call): string {
  const { name, parent } = call.method;
  const isServed = isLedgerCall("grpc", `${parent.typeName}/${name}`);
  const access = describeAccess(`This method of \`${parent.name}\``, call, isServed);
  return joinParagraphs(`### ${name}`, access, ...(call.notes ?? []));
}

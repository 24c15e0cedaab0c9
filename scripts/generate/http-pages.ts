/** Builds the reference pages of the HTTP APIs from their OpenAPI documents. */
import { API_ROOT, openApiDocument } from "../../packages/node/explorer-api/src/http/openapi.ts";
import { describeRoutes } from "../../packages/wallet/service/src/api/rest/openapi.ts";
import { ROUTES } from "../../packages/wallet/service/src/api/rest/routes.ts";
import { formatOpenApiPage } from "./openapi-page.ts";

const SERVICE_PREFACE = `The wallet service serves these routes on its API port, which is 9090 by default. Accounts, addresses and payments are in the
[JSON-RPC API](json-rpc.md), and TypeScript programs can call both through the [typed client](sdk/service/client.md). For a guide, start with
[Accept a payment](../wallet-service/accept-payments.md) or [Run an exchange](../wallet-service/exchange.md).`;

const EXPLORER_PREFACE = `\`mobilecoin explorer\` and the devnet serve these routes under \`${API_ROOT}\`, without an API key. \`GET ${API_ROOT}/openapi.json\` returns this
description as an OpenAPI document.`;

/** Returns each page, keyed by its path in the repository. */
export function buildHttpPages(): ReadonlyMap<string, string> {
  const service = describeRoutes("Wallet service", ROUTES);
  return new Map([
    ["docs/reference/http.md", formatOpenApiPage("Wallet service HTTP API", SERVICE_PREFACE, service)],
    [
      "docs/reference/explorer-http.md",
      formatOpenApiPage("Explorer HTTP API", EXPLORER_PREFACE, openApiDocument()),
    ],
  ]);
}

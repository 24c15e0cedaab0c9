import type { Network } from "@mobilecoin-ts/sdk";
import { createDevnetCredentials } from "@mobilecoin-ts/sdk/internal/values";
import type { PageWalletOptions } from "@mobilecoin-ts/sdk/worker";

/** Returns the options for one connection. On a development network, the page's server can issue Fog credentials. */
export function createConnectOptions({
  developmentRoot,
}: Network): NonNullable<PageWalletOptions["connect"]> {
  if (developmentRoot === undefined || typeof document === "undefined") return {};
  return { credentials: createDevnetCredentials(document.baseURI) };
}

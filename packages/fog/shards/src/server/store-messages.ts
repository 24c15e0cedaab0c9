import type { NonceMessage } from "@mobilecoin-ts/attestation";
import type { StoreAnswer } from "./store-connection.ts";

/** The maximum size of a router request, which carries one copy of a client query for each of up to 100 stores. */
export const MAX_ROUTER_REQUEST_BYTES: number = 32 * 1024 * 1024;

/** The failure statuses by code. All services use the same codes (06 section 2.13, 07 section 2.9.3). */
const FAILURES: ReadonlyMap<number, Exclude<StoreAnswer["status"], "success">> = new Map([
  [2, "authenticationError"],
  [3, "notReady"],
  [4, "invalidArgument"],
]);
const SUCCESS = 1;

/**
 * Converts a store's response to a `StoreAnswer`. An unrecognized status, or a success without a reply, counts as a
 * failure.
 */
export function storeAnswerFromApi(response: {
  readonly status: number;
  readonly queryResponse?: NonceMessage | undefined;
}): StoreAnswer {
  const { status, queryResponse } = response;
  if (status !== SUCCESS || queryResponse === undefined) return { status: FAILURES.get(status) ?? "unknown" };
  const { aad, channelId, data, nonce } = queryResponse;
  return { status: "success", reply: { aad, channelId, data, nonce } };
}

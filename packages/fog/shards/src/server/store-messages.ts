import type { CallOptions } from "@connectrpc/connect";
import type { NonceMessage } from "@mobilecoin-ts/attestation";
import { type LimitHeader, readRequestLimit } from "@mobilecoin-ts/wire/internal";
import { parseShardBlocks } from "../shard-blocks.ts";
import type { StoreAnswer, StoreReply } from "./store-connection.ts";

/** The maximum size of a router request, which may carry copies of a client query for several stores. */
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

/** The response header in which a store reports its height. The height is public, like the ledger itself. */
export const BLOCK_COUNT_HEADER = "fog-block-count";

/** The response header in which a store reports its block range. */
export const BLOCK_RANGE_HEADER = "fog-block-range";

/** The response header in which a store reports the number of partitions in its map. */
export const PARTITIONS_HEADER = "fog-partitions";

/**
 * Calls a store's query RPC, and returns the response with the values that the store reported in its headers.
 *
 * @param limitHeader The header in which the service's stores state their request limit, if they do.
 * @throws ShardError `ShardBlocks` if the reported range is invalid; any error from `call`
 */
export async function callStore<Response>(
  signal: AbortSignal | undefined,
  call: (options: CallOptions) => Promise<Response>,
  limitHeader?: LimitHeader,
): Promise<
  { readonly response: Response } & Pick<
    StoreReply,
    "blockCount" | "headerBlocks" | "partitions" | "requestLimit"
  >
> {
  let height = "";
  let range = "";
  let partitions = "";
  let requestLimit: number | undefined;
  const response = await call({
    ...(signal === undefined ? {} : { signal }),
    onHeader(headers) {
      height = headers.get(BLOCK_COUNT_HEADER) ?? "";
      partitions = headers.get(PARTITIONS_HEADER) ?? "";
      range = headers.get(BLOCK_RANGE_HEADER) ?? "";
      requestLimit = limitHeader && readRequestLimit(headers, limitHeader);
    },
  });
  return {
    response,
    ...(/^\d{1,20}$/.test(height) ? { blockCount: BigInt(height) } : {}),
    ...(/^[1-9]\d?$/.test(partitions) ? { partitions: Number(partitions) } : {}),
    ...(range === "" ? {} : { headerBlocks: parseShardBlocks(range) }),
    ...(requestLimit === undefined ? {} : { requestLimit }),
  };
}

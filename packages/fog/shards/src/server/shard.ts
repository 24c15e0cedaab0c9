import type { BlockRange } from "@mobilecoin-ts/fog";
import { type ServiceKind, ServiceUri, WireError } from "@mobilecoin-ts/wire";
import { ShardError } from "../error.ts";
import { ALL_BLOCKS } from "../shard-blocks.ts";
import { parseShardBlocks } from "./sharding-strategy.ts";
import type { StoreConnection } from "./store-connection.ts";

/** A store and the block range that it serves. */
export interface Shard {
  /** The display name: the URI without credentials or parameters. It is unique within a router. */
  readonly name: string;
  readonly blocks: BlockRange;
  /**
   * Whether the operator specified `blocks`. If not, the router uses the range that the store reports, and a store that
   * reports no range is never a replica. Defaults to false.
   */
  readonly isRangeExplicit?: boolean;
  readonly store: StoreConnection;
}

/**
 * Creates a shard from a store URI, whose `sharding_strategy` parameter specifies the block range.
 *
 * @throws ShardError `ShardUri`, `ShardBlocks`
 */
export function shardAt(
  kind: ServiceKind,
  text: string,
  connect: (uri: ServiceUri) => StoreConnection,
): Shard {
  let uri: ServiceUri;
  try {
    uri = new ServiceUri(kind, text);
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    // Do not quote the URI, because it may contain a password.
    throw new ShardError("ShardUri", `invalid store URI: ${cause.message}`, cause);
  }
  const strategy = uri.parameter("sharding_strategy");
  const blocks = strategy === undefined ? ALL_BLOCKS : parseShardBlocks(strategy);
  return { name: String(uri), blocks, isRangeExplicit: strategy !== undefined, store: connect(uri) };
}

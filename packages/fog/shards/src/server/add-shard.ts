import { Code, ConnectError } from "@connectrpc/connect";
import { ShardError } from "../error.ts";
import type { Shard } from "./shard.ts";
import type { ShardRouter } from "./shard-router.ts";

/**
 * Returns a handler for the `AddShard` RPC, which operators use to add a store to a running router (06 section 2.17.1).
 */
export function shardAdder(router: Pick<ShardRouter, "add">, shardOf: (uri: string) => Shard) {
  return ({ shardUri }: { readonly shardUri: string }) => {
    try {
      router.add(shardOf(shardUri));
      return {};
    } catch (error) {
      if (!(error instanceof ShardError)) throw error;
      const code = error.code === "KnownShard" ? Code.FailedPrecondition : Code.InvalidArgument;
      throw new ConnectError(error.message, code);
    }
  };
}

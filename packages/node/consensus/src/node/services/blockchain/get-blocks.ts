import { blockToApi } from "../to-api.ts";
import type { BlockchainRpc, BlockchainServiceOptions } from "./options.ts";

/** The maximum number of blocks in a response. */
const MAX_BLOCKS = 2000;

/** Handles `GetBlocks`, which returns up to `limit` block headers starting at `offset`, capped at `MAX_BLOCKS`. */
export function getBlocks({
  store,
  authenticate,
}: Pick<BlockchainServiceOptions, "store" | "authenticate">): BlockchainRpc<"getBlocks"> {
  return ({ offset, limit }, context) => {
    authenticate(context);
    const count = store.blockCount();
    const wanted = offset + BigInt(Math.min(limit, MAX_BLOCKS));
    const end = wanted < count ? wanted : count;
    const blocks = [];
    for (let index = offset; index < end; index++) blocks.push(blockToApi(store.block(index)));
    return { blocks };
  };
}

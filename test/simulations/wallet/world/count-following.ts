import { ContentsVerifier } from "@mobilecoin-ts/fog/client";
import { ReceivedTxOuts } from "../../../../packages/protocol/fog/src/client/received-tx-outs.ts";
import { TxOutSearch } from "../../../../packages/protocol/fog/src/client/tx-out-search.ts";
import { BlockWatcher } from "../../../../packages/wallet/sdk/src/network/block-watcher.ts";
import { replace } from "../../../testkit/time/virtual-timers.ts";

/**
 * Counts the steps of following until the result is disposed, because wallets do not report which path a sync took. The
 * counts show what a sweep has covered. The oracle does not use them.
 */
export function countFollowing(): Disposable & { readonly counts: Readonly<Record<string, number>> } {
  const counts = { followedBlocks: 0, catchUps: 0, rejectedContents: 0, keptBlockReads: 0 };
  const restorers = [
    observe(ReceivedTxOuts.prototype, "noteBlock", () => counts.followedBlocks++),
    observe(TxOutSearch.prototype, "catchUp", () => counts.catchUps++),
    observe(ContentsVerifier.prototype, "verify", (verified, _start, { blocks }) => {
      if (verified === undefined && blocks.length > 0) counts.rejectedContents++;
    }),
    observe(BlockWatcher.prototype, "findBlock", (block) => {
      if (block !== undefined) counts.keptBlockReads++;
    }),
  ];
  return {
    counts,
    [Symbol.dispose]() {
      for (const restore of restorers) restore();
    },
  };
}

/** Calls `listener` after each call of a method, whose behavior does not change. Returns a function that ends this. */
function observe<Name extends string, Target extends Record<Name, (...args: never[]) => unknown>>(
  prototype: Target,
  name: Name,
  listener: (result: ReturnType<Target[Name]>, ...args: Parameters<Target[Name]>) => unknown,
): () => void {
  const method = prototype[name];
  return replace(prototype, name, function (this: Target, ...args: Parameters<Target[Name]>) {
    const result: ReturnType<Target[Name]> = Reflect.apply(method, this, args);
    listener(result, ...args);
    return result;
  });
}

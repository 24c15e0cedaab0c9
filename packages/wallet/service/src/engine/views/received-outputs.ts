/**
 * Lists the received outputs of several accounts in block order. The table is ordered only within each account, so the
 * list is a merge. Its first page costs one query per account, regardless of the length of their history.
 */

import type { TxoFilter } from "../../model/engine.ts";
import type { OwnTxo } from "../../model/records/own-txo.ts";
import type { Listing, Read } from "../../storage/database/program.ts";
import { BATCH_SIZE, Window } from "../../storage/database/table.ts";
import type { OpenedAccount } from "../wallet/account-wallet.ts";

/** The number of outputs that a merge reads ahead in total. It holds at least one for each account. */
const MAX_READ_AHEAD = 2_000;

export interface AccountTxo {
  readonly account: OpenedAccount;
  readonly txo: OwnTxo;
}

type Convert<Item> = (found: readonly AccountTxo[]) => Read<readonly Item[]>;

/** One account's part of a merge. */
interface Source {
  readonly position: number;
  readonly listing: Listing<AccountTxo>;
  /** Its limit is renewed before each batch. */
  readonly window: Window;
  /** The outputs that were read but not merged yet, with the next one last. */
  ahead: AccountTxo[];
}

/** Lists the matching outputs, and converts each batch of them. Within a block, they are in the order of `accounts`. */
export function* listReceived<Item>(
  accounts: readonly OpenedAccount[],
  filter: TxoFilter,
  convert: Convert<Item>,
  window: Window,
): Listing<Item> {
  // A single account needs no merge, so the database can skip the offset.
  if (accounts.length === 1) return yield* listAccount(accounts[0]!, filter, convert, window);
  const batchSize = Math.min(Math.ceil(MAX_READ_AHEAD / accounts.length), BATCH_SIZE);
  const direction = filter.newestFirst ? -1 : 1;
  const compare = (a: Source, b: Source) =>
    direction * Number(a.ahead.at(-1)!.txo.blockIndex - b.ahead.at(-1)!.txo.blockIndex) ||
    a.position - b.position;
  /** The sources that have outputs left, with the next one last. */
  const queue: Source[] = [];
  function* enqueue(source: Source): Read<void> {
    if (source.ahead.length === 0) source.ahead = (yield* readBatch(source, batchSize)).toReversed();
    if (source.ahead.length === 0) return;
    let [low, high] = [0, queue.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (compare(queue[middle]!, source) > 0) low = middle + 1;
      else high = middle;
    }
    queue.splice(low, 0, source);
  }

  for (const [position, account] of accounts.entries()) {
    const own = new Window();
    yield* enqueue({ position, listing: listAccount(account, filter, keep, own), window: own, ahead: [] });
  }
  while (window.limit > 0 && queue.length > 0) {
    const found: AccountTxo[] = [];
    const wanted = Math.min(window.offset + window.limit, BATCH_SIZE);
    while (found.length < wanted && queue.length > 0) {
      const source = queue.pop()!;
      found.push(source.ahead.pop()!);
      yield* enqueue(source);
    }
    yield { page: yield* convert(window.take(found)) };
  }
}

function listAccount<Item>(
  account: OpenedAccount,
  filter: TxoFilter,
  convert: Convert<Item>,
  window: Window,
) {
  const { index, txos } = account.opened;
  const addAccount = (found: readonly OwnTxo[]) => convert(found.map((txo) => ({ account, txo })));
  return index.outputs.list(filter, txos.reserved, addAccount, window);
}

/** Returns a source's next outputs, or an empty list at its end. */
function* readBatch({ listing, window }: Source, size: number): Read<readonly AccountTxo[]> {
  window.limit = size;
  for (let next = listing.next(); next.done !== true;) {
    if ("page" in next.value) return next.value.page;
    next = listing.next(yield next.value);
  }
  return [];
}

function* keep(found: readonly AccountTxo[]): Read<readonly AccountTxo[]> {
  yield* [];
  return found;
}

/**
 * A statement's balances come from the account's outputs, and its movements come from the history. The two are compared
 * after the last movement, so a statement that ends without an error adds up exactly.
 */

import type { WalletTxOut } from "../account/outputs/wallet-tx-out.ts";
import type { OwnedOutputs } from "../account/state/owned-outputs.ts";
import { INTERNALS } from "../internals-key.ts";
import type { Token } from "../network/network.ts";
import type { HistoryEntry, HistoryOptions, HistoryPage } from "./entry.ts";
import { type RangeOptions, resolveRange } from "./statement-range.ts";

const PAGE_SIZE = 500;

/** The effect of a history entry on one token. The balance changes by `amount` minus `fee`. */
export interface Movement {
  readonly entry: HistoryEntry;
  readonly tokenId: bigint;
  readonly amount: bigint;
  /** Undefined if the account paid no fee in this token, or if the fee is unknown and is part of `amount`. */
  readonly fee: bigint | undefined;
  /** The balance after the movement. */
  readonly balance: bigint;
  readonly comment: string;
}

export interface Statement {
  /** The first block of the statement. */
  readonly start: bigint;
  /** The first block after the statement. */
  readonly end: bigint;
  /** The balances of every token that the account held during the range, in order of token id. */
  readonly balances: readonly TokenBalances[];
  /** The network's token list. */
  readonly tokens?: readonly Token[] | undefined;
  /** The movements in pages, oldest first. They can be read once. */
  readonly pages: AsyncIterable<readonly Movement[]>;
}

interface TokenBalances {
  readonly tokenId: bigint;
  opening: bigint;
  closing: bigint;
}

interface StatementWallet {
  readonly [INTERNALS]: { readonly outputs: OwnedOutputs };
  history(options: HistoryOptions): Promise<HistoryPage>;
}

interface StatementOptions extends RangeOptions, Pick<HistoryOptions, "contacts" | "keys" | "signal"> {
  /** Returns the comment of each entry. */
  readonly readComments: (entries: readonly HistoryEntry[]) => Promise<readonly (string | undefined)[]>;
  /** Runs between reads, so that a server can handle other requests. */
  readonly throttle?: () => Promise<void>;
}

/**
 * Returns an account's statement as of the last sync. It does not read the history that precedes the range.
 *
 * @throws RangeError if the range is invalid, or the wallet cannot determine its balances.
 */
export async function openStatement(wallet: StatementWallet, options: StatementOptions): Promise<Statement> {
  const { outputs } = wallet[INTERNALS];
  if (outputs.coverage.hasMissingRecords) {
    throw new RangeError(
      "Fog is missing a payment to this account, or the account has moved to another Fog, so a statement could be incomplete: run a recovery scan, or use a ledger with --ledger-db",
    );
  }
  const { start, end } = await resolveRange(outputs, options);
  const unverified = outputs.unverified.find(
    ({ blockIndex, amount }) => blockIndex < end && amount.value > 0n,
  );
  if (unverified !== undefined) {
    throw new RangeError(
      `an output in block ${unverified.blockIndex} has no key image, so it may have been spent: sync the account's key images, or end the statement before that block`,
    );
  }
  const tokens = new Map<bigint, TokenBalances>();
  const count = ({ amount: { value, tokenId }, blockIndex, spentIn = end }: WalletTxOut) => {
    if (blockIndex >= end || spentIn < start || value === 0n) return;
    const token = tokens.get(tokenId) ?? { tokenId, opening: 0n, closing: 0n };
    if (blockIndex < start) token.opening += value;
    if (spentIn >= end) token.closing += value;
    tokens.set(tokenId, token);
  };
  // Both lists are captured before the first wait, so a concurrent sync cannot move an output between them.
  outputs.unspent().forEach(count);
  for (const part of outputs.history.parts) {
    if (part.span !== undefined && (part.span.last < start || part.span.first >= end)) continue;
    (await part.readEntries()).spent.forEach(count);
    await options.throttle?.();
  }
  const balances = [...tokens.values()].sort((a, b) => Number(a.tokenId - b.tokenId));
  return {
    start,
    end,
    balances,
    tokens: options.network.tokens,
    pages: listMovements(listEntries(wallet, start, end, options), balances, options),
  };
}

async function* listEntries(
  wallet: StatementWallet,
  start: bigint,
  end: bigint,
  { contacts, keys, signal }: StatementOptions,
): AsyncGenerator<readonly HistoryEntry[]> {
  if (start === end) return;
  const read = (page: HistoryOptions) =>
    wallet.history({ ...page, contacts, keys, signal, acceptsLag: true });
  // No cursor precedes the origin block, so that block is read backward.
  if (start === 0n)
    yield (await read({ before: "1-0", limit: Number.MAX_SAFE_INTEGER })).entries.toReversed();
  let after: string | undefined = `${start === 0n ? 0n : start - 1n}-${"f".repeat(64)}`;
  while (after !== undefined) {
    const page: HistoryPage = await read({ after, limit: PAGE_SIZE });
    const entries = page.entries.filter(({ blockIndex }) => blockIndex < end).reverse();
    yield entries;
    after = entries.length === page.entries.length ? page.cursor : undefined;
  }
}

async function* listMovements(
  pages: AsyncIterable<readonly HistoryEntry[]>,
  balances: readonly TokenBalances[],
  { readComments, findTime, throttle }: StatementOptions,
): AsyncGenerator<readonly Movement[]> {
  const running = new Map(balances.map(({ tokenId, opening }) => [tokenId, opening]));
  for await (const entries of pages) {
    const comments = await readComments(entries);
    yield entries.flatMap((stored, i) => {
      const entry = { ...stored, time: stored.time ?? findTime?.(stored.blockIndex) };
      const changes = new Map(entry.balanceChanges.map(({ tokenId, value }) => [tokenId, value]));
      if (entry.fee !== undefined && !changes.has(entry.fee.tokenId)) changes.set(entry.fee.tokenId, 0n);
      return Array.from(changes, ([tokenId, change]) => {
        // The fee of a claim comes out of the gift, and a store that was restored or rebuilt may not know it.
        const isFromGift = entry.kind === "giftReceived" && change >= 0n;
        const fee = entry.fee?.tokenId === tokenId && !isFromGift ? entry.fee.value : undefined;
        const balance = (running.get(tokenId) ?? 0n) + change;
        running.set(tokenId, balance);
        return { entry, tokenId, amount: change + (fee ?? 0n), fee, balance, comment: comments[i] ?? "" };
      });
    });
    await throttle?.();
  }
  for (const [tokenId, balance] of running) {
    if (balance !== (balances.find((token) => token.tokenId === tokenId)?.closing ?? 0n))
      throw new Error("the account's history changed while the statement was being read: request it again");
  }
}

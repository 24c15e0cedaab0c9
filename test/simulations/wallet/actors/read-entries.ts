/** Reads a wallet's history and looks up its transactions, and records the results for the oracle. */
import { isDeepStrictEqual } from "node:util";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import type { HistoryEntry, OpenWallet, PaymentQuery } from "@mobilecoin-ts/sdk";
import type { LookupReport } from "../oracle/history.ts";
import type { Session } from "./session.ts";

/**
 * Records the whole history, unless a sync changes the account between two pages.
 *
 * @param isSettled Whether every payment in the store has a final status.
 */
export async function recordEntries(session: Session, isSettled: boolean): Promise<void> {
  const { wallet, world } = session;
  const balance = session.recordSnapshot();
  // While payments are being settled, only a single page is consistent.
  const limit = isSettled ? 1 + world.random.below(4) : 1000;
  const { value: entries } = await session.attempt("history()", () => readPages(wallet, limit));
  if (entries === undefined) {
    if (isSettled) session.fail("wrongEntry", "the history cannot be read after faults have stopped");
    return;
  }
  // The snapshot describes the last finished sync, whereas the history includes the blocks of a running one.
  if (wallet.blockCount !== balance.blockCount) return;
  const { ledgerBlockCount } = balance;
  if (!isDeepStrictEqual({ ...session.recordSnapshot(), ledgerBlockCount }, balance)) return;
  for (const { blockIndex, kind, origin, amount, paymentId = "" } of entries)
    session.log(`entry in block ${blockIndex}: ${kind} ${amount.value} ${origin} ${paymentId.slice(0, 40)}`);
  world.history.listings.push({ store: session.parts.store, balance, entries, isSettled });
}

async function readPages(wallet: OpenWallet, limit: number): Promise<HistoryEntry[]> {
  const entries: HistoryEntry[] = [];
  let before: string | undefined;
  do {
    const page = await wallet.history({ before, limit });
    entries.push(...page.entries);
    before = page.cursor;
  } while (before !== undefined);
  return entries;
}

/** Looks up each signed transaction of the run, from any store, by itself, by a key image and by an output. */
export async function recordLookups(session: Session): Promise<void> {
  const { wallet, world, parts } = session;
  for (const exposure of [...world.history.exposures]) {
    const { signed: tx, keyImages, prefix } = exposure;
    if (tx === undefined) continue;
    const keyImage = world.random.pick(keyImages);
    const outputPublicKey = world.random.pick(prefix.outputs).publicKey;
    const queries: [LookupReport["kind"], string, PaymentQuery][] = [
      ["hash", "", { tx }],
      ["key image", keyImage, { keyImage: hexToBytes(keyImage) }],
      ["output", bytesToHex(outputPublicKey), { outputPublicKey }],
    ];
    for (const [kind, key, query] of queries) {
      const { value: found } = await session.attempt("findPayment()", () => wallet.findPayment(query));
      world.history.lookups.push({
        by: parts.name,
        store: parts.store,
        name: world.nameOf(prefix),
        exposure,
        kind,
        key,
        found: found && { id: found.payment.id, state: found.payment.status.state, attempt: found.attempt },
      });
    }
  }
}

/**
 * Finds payments by transaction hash, output public key or key image.
 *
 * A payment's keys are indexed before its record is written, so the index can have extra entries but no missing ones.
 * Every result is therefore checked against the record. Payments that were never indexed, or that the index has lost,
 * are found by reading the list of all payments from the index's position.
 */
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { KeyIndex } from "../../store/key-index.ts";
import type { AttemptSummary } from "./attempt.ts";
import { isOpen, type PaymentSummary } from "./state.ts";

/** The number of listed payments by which each write advances the index's position, so that it keeps up with the list. */
const CATCH_UP_PER_WRITE = 3;

/** A payment that has a key. */
export interface KeyMatch {
  readonly record: PaymentSummary;
  /** The attempt that has the key, or undefined if the key belongs to a transaction that was built elsewhere. */
  readonly attempt: AttemptSummary | undefined;
}

/** Reads up to `limit` listed payments from position `start`. A damaged payment is undefined. */
type ReadListed = (start: number, limit: number) => Promise<readonly (PaymentSummary | undefined)[]>;

/** Maintains the index from keys to payment ids. All methods throw the store's errors. */
export class PaymentKeysIndex {
  readonly #index: KeyIndex;
  readonly #readListed: ReadListed;
  /** Keeps concurrent lookups from indexing the same payments. */
  readonly #lookups = new TaskQueue();

  constructor(index: KeyIndex, readListed: ReadListed) {
    this.#index = index;
    this.#readListed = readListed;
  }

  /**
   * Indexes the keys that `record` has and its earlier revision `indexed` lacks.
   *
   * @param hasNewPage Whether the list has just filled a page. Payments without keys advance the position only then.
   */
  async add(record: PaymentSummary, indexed: PaymentSummary | undefined, hasNewPage: boolean): Promise<void> {
    const known = indexed && matchKeys(indexed);
    const hasNewKeys = [...matchKeys(record).keys()].some((key) => !known?.has(key));
    if (!hasNewKeys && !hasNewPage) return;
    const limit = hasNewKeys ? CATCH_UP_PER_WRITE : Number.POSITIVE_INFINITY;
    const { position: start } = await this.#index.find([]);
    // Unreadable history must not stop a payment. The position stays, so the next lookup reports the error.
    const listed = await this.#readListed(start, limit).catch(() => []);
    await this.#index.add(this.#listEntries([...listed, record]), { start, end: start + listed.length });
  }

  /** Returns the ids of the payments that may have one of the keys. */
  findIds(keys: readonly Uint8Array[]): Promise<readonly string[]> {
    return this.#lookups.run(async () => {
      const { values, position } = await this.#index.find(keys);
      const ids = values.flat();
      const wanted = new Set(keys.map((key) => bytesToHex(key)));
      for (let start = position; ;) {
        const listed = await this.#readListed(start, Number.POSITIVE_INFINITY);
        if (listed.length === 0) return ids;
        const entries = this.#listEntries(listed);
        for (const [key, id] of entries) if (wanted.has(bytesToHex(key))) ids.push(id);
        // If the store is full or read-only, the result is still complete, and the next lookup reads this page again.
        await this.#index.add(entries, { start, end: start + listed.length }).catch(() => {});
        start += listed.length;
      }
    });
  }

  #listEntries(records: readonly (PaymentSummary | undefined)[]) {
    return records.flatMap((record) =>
      record ? [...matchKeys(record).keys()].map((key) => [hexToBytes(key), record.id] as const) : [],
    );
  }
}

/** Returns each of a payment's keys in hex, with its best match. Of attempts that rank equally, the newest wins. */
export function matchKeys(record: PaymentSummary): ReadonlyMap<string, KeyMatch> {
  const { state, attempts, allAttempts } = record;
  const matches = new Map<string, KeyMatch>();
  const add = (attempt: AttemptSummary | undefined, keys: readonly (Uint8Array | string | undefined)[]) => {
    const match = { record, attempt };
    for (const key of keys) {
      if (key === undefined) continue;
      const hex = typeof key === "string" ? key : bytesToHex(key);
      if (compareMatches(match, matches.get(hex) ?? match) <= 0) matches.set(hex, match);
    }
  };
  for (const attempt of allAttempts) {
    const { id, unsignedId, keyImages, outputs } = attempt;
    add(attempt, [id, unsignedId, ...keyImages, ...outputs.map(({ publicKey }) => publicKey)]);
  }
  if (state.kind === "paid" && attempts.length === 0) {
    add(undefined, [state.lock, record.keyImage, ...state.outputs.map(({ publicKey }) => publicKey)]);
  }
  return matches;
}

/**
 * Orders matches from best to worst: the transaction that landed, those that can still land, and then the rest. Within
 * each group, an original precedes an adopted copy, and a newer payment precedes an older one.
 */
export function compareMatches(a: KeyMatch, b: KeyMatch): number {
  return rankMatch(a) - rankMatch(b) || Number(b.record.createdAt - a.record.createdAt);
}

function rankMatch({ record, attempt }: KeyMatch): number {
  const state = attempt === undefined ? "paid" : findAttemptState(record, attempt);
  return 2 * ATTEMPT_STATES.indexOf(state) + Number(record.terms.purpose === "adopted");
}

const ATTEMPT_STATES = ["paid", "open", "superseded", "failed", "discarded"] as const;

/** Returns the state of one of a payment's attempts. See `PaymentAttempt.state`. */
export function findAttemptState(
  record: PaymentSummary,
  attempt: AttemptSummary,
): (typeof ATTEMPT_STATES)[number] {
  const isPaid = record.state.kind === "paid";
  if (isPaid && record.attempts.at(-1)?.id === attempt.id) return "paid";
  if (attempt.isDeleted) return "discarded";
  if (attempt.failure !== undefined) return "failed";
  if (isPaid) return "superseded";
  return isOpen(record) && record.attempts.some(({ id }) => id === attempt.id) ? "open" : "failed";
}

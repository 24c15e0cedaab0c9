import { FIRST_RESERVED_SUBADDRESS, type ViewAccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import { sleep } from "@mobilecoin-ts/runtime";
import { SubaddressTable } from "@mobilecoin-ts/transaction";
import { SCANNED_SUBADDRESSES } from "@mobilecoin-ts/transaction/internal";
import { readField, requireKnownFields } from "../../known-fields.ts";
import { type IndexRange, IndexRanges } from "./index-ranges.ts";
import { isInvoiceIndex } from "./invoice-index.ts";

/** The subaddresses to track: a single index, or the range from `from` to `to - 1`. */
export type Subaddresses = bigint | IndexRange;

/**
 * The default gap limit. The wallet automatically tracks this many subaddresses from index 0, and this many after each
 * subaddress that has received a payment.
 */
export const GAP_LIMIT: bigint = SCANNED_SUBADDRESSES;

/** The maximum size of one range. Each subaddress takes a few hundred bytes, and about 20 microseconds to derive. */
const MAX_RANGE_SIZE = 10_000_000n;

export const INDEX_LIMIT: bigint = 1n << 64n;

/** The number of keys derived in one batch. */
const BATCH_SIZE = 1024n;

/** @throws TypeError unless the value is a subaddress's index or a range of them. */
export function requireSubaddresses(call: string, value: unknown): void {
  if (typeof value === "bigint") return;
  const names = ["from", "to"] satisfies (keyof IndexRange)[];
  if (names.some((name) => typeof readField(value, name) !== "bigint"))
    throw new TypeError(
      `${call}: expected a subaddress such as 7n, or a range such as { from: 10n, to: 20n }`,
    );
  requireKnownFields(call, value, "a subaddress range", names);
}

export function rangeOf(subaddresses: Subaddresses): IndexRange {
  return typeof subaddresses === "bigint" ? { from: subaddresses, to: subaddresses + 1n } : subaddresses;
}

/** Returns the 32-byte spend public keys of a range's first subaddresses, at most `BATCH_SIZE` of them. */
export function deriveFirstBatch(account: ViewAccountKey, { from, to }: IndexRange): readonly Uint8Array[] {
  const points: Point[] = [];
  for (let index = from; index < to && index - from < BATCH_SIZE; index++)
    points.push(account.subaddressSpendPublicKey(index));
  return Point.encodeBatch(points);
}

/**
 * Maps spend public keys to an account's subaddress indexes. It tracks the standard subaddresses and those that the
 * caller added. It also tracks those within the gap limit (see `GAP_LIMIT`), so that a wallet restored from its
 * recovery phrase finds its funds.
 *
 * Keys for a large range are derived lazily, when an output matches none of the keys derived so far.
 */
export class SubaddressBook {
  readonly #account: ViewAccountKey;
  readonly #gapLimit: bigint;
  readonly #table: SubaddressTable;
  readonly #known = new IndexRanges();
  /**
   * The ranges whose keys have not been derived yet. They are in insertion order, so the ranges most likely to match an
   * output come first.
   */
  #underived: IndexRange[] = [];
  #derivedRanges = 0;

  /**
   * @param known The value of `ranges` from an earlier session.
   * @throws TypeError if `gapLimit` is not a bigint, or RangeError if it is negative.
   */
  constructor(account: ViewAccountKey, gapLimit = GAP_LIMIT, known: readonly IndexRange[] = []) {
    if (gapLimit < 0n)
      throw new RangeError(`expected gapLimit to be at least 0, got ${gapLimit}; pass 0n to disable it`);
    this.#account = account;
    this.#gapLimit = gapLimit;
    this.#table = SubaddressTable.ofAccount(account);
    for (const range of [{ from: 0n, to: gapLimit }, ...known]) this.extend(range);
  }

  /** The tracked subaddresses, in addition to the default and reserved ones. */
  get ranges(): readonly IndexRange[] {
    return this.#known.list;
  }

  /**
   * The lookup table for the tracked subaddresses. It omits any keys in large ranges that have not been derived yet.
   */
  get table(): SubaddressTable {
    for (;;) {
      const next = this.#underived[this.#derivedRanges];
      if (next === undefined || next.to - next.from > BATCH_SIZE) return this.#table;
      this.#deriveSome();
    }
  }

  /**
   * Tracks these subaddresses, and returns whether any of them was new.
   *
   * @throws RangeError if an index is not an unsigned 64-bit integer, or the range has more than ten million indexes.
   */
  add(subaddresses: Subaddresses): boolean {
    const range = rangeOf(subaddresses);
    if (range.from < 0n || range.to > INDEX_LIMIT || range.from > range.to) {
      throw new RangeError(
        `invalid subaddress range from ${range.from} to ${range.to}: expected 0 <= from <= to <= 2^64`,
      );
    }
    if (range.to - range.from > MAX_RANGE_SIZE) {
      throw new RangeError(`cannot track more than ${MAX_RANGE_SIZE} subaddresses in one range`);
    }
    return this.extend(range);
  }

  /**
   * Records that a subaddress received a payment, and tracks it and the following ones up to the gap limit. Returns
   * whether any of them were new. A gap limit of 0 tracks none, and neither does a payment to an invoice.
   */
  noteUse(index: bigint): boolean {
    if (index >= FIRST_RESERVED_SUBADDRESS || isInvoiceIndex(index) || this.#gapLimit === 0n) return false;
    return this.extend({ from: index, to: index + 1n + this.#gapLimit });
  }

  /** Adds a previously validated range without applying the size limit. Returns whether any index was new. */
  extend(range: IndexRange): boolean {
    const added = this.#known.add(range);
    for (const { from, to } of added) {
      const last = this.#underived.at(-1);
      if (last?.to === from) this.#underived[this.#underived.length - 1] = { from: last.from, to };
      else this.#underived.push({ from, to });
    }
    return added.length > 0;
  }

  /** Makes `find` and `derive` cover a range, without adding it to `ranges`. */
  recognize(range: IndexRange): void {
    this.#underived.push(range);
  }

  has(index: bigint): boolean {
    return this.#known.has(index);
  }

  /** Returns the index of the tracked subaddress with this spend public key (32 bytes), if there is one. */
  find(spendPublicKey: Uint8Array): bigint | undefined {
    let index = this.#table.find(spendPublicKey);
    while (index === undefined && this.#hasUnderived) {
      this.#deriveSome();
      index = this.#table.find(spendPublicKey);
    }
    return index;
  }

  /** Derives the keys that `find` needs for this spend public key, and yields to the event loop between batches. */
  async prepare(spendPublicKey: Uint8Array, signal: AbortSignal | undefined): Promise<void> {
    for (let derived = 0; this.#hasUnderived && this.#table.find(spendPublicKey) === undefined;) {
      derived += this.#deriveSome().keys.length;
      if (derived < BATCH_SIZE) continue;
      derived = 0;
      await sleep(0, signal);
    }
  }

  /**
   * Derives all remaining keys, including those added during iteration. Yields each hex-encoded spend public key with
   * its index.
   */
  *derive(): Generator<readonly [spendPublicKey: string, index: bigint]> {
    while (this.#hasUnderived) {
      const derived = this.#deriveSome();
      for (const [i, key] of derived.keys.entries()) yield [bytesToHex(key), derived.from + BigInt(i)];
    }
  }

  get #hasUnderived(): boolean {
    return this.#derivedRanges < this.#underived.length;
  }

  #deriveSome(): { readonly from: bigint; readonly keys: readonly Uint8Array[] } {
    const { from, to: end } = this.#underived[this.#derivedRanges]!;
    const keys = deriveFirstBatch(this.#account, { from, to: end });
    const to = from + BigInt(keys.length);
    if (to < end) this.#underived[this.#derivedRanges] = { from: to, to: end };
    else this.#derivedRanges++;
    if (!this.#hasUnderived) {
      this.#underived = [];
      this.#derivedRanges = 0;
    }
    for (const [i, key] of keys.entries()) this.#table.add(key, from + BigInt(i));
    return { from, keys };
  }
}

import { FIRST_RESERVED_SUBADDRESS, type ViewAccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import { SubaddressTable } from "@mobilecoin-ts/transaction";
import { type IndexRange, IndexRanges } from "./index-ranges.ts";

/** Subaddresses to look at: one by its index, or those from `from` to `to - 1`. */
export type Subaddresses = bigint | IndexRange;

/** How many subaddresses are looked at unasked, unless told: the first ones, and as many after each that was ever paid. */
export const GAP_LIMIT = 100n;

/** How many can be asked for together. Each takes some hundred bytes and, once, some twenty microseconds. */
const MAX_ASKED_FOR = 10_000_000n;

const INDEX_LIMIT = 1n << 64n;

/** Keys derived together. */
const BATCH_SIZE = 1024n;

export function rangeOf(subaddresses: Subaddresses): IndexRange {
  return typeof subaddresses === "bigint" ? { from: subaddresses, to: subaddresses + 1n } : subaddresses;
}

/**
 * Tells which subaddress of an account an output was made for. Looked at are the usual ones, those that were asked for,
 * and, so that a wallet restored from its phrase finds its money, the first hundred and the hundred after each in use.
 * The keys of a large range are derived when an output comes that is for none of those derived before.
 */
export class SubaddressBook {
  readonly #account: ViewAccountKey;
  readonly #gapLimit: bigint;
  readonly #table: SubaddressTable;
  readonly #known = new IndexRanges();
  /** In the order in which they came into view: the likeliest first. */
  #underived: IndexRange[] = [];
  #derivedRanges = 0;

  /** @param known what `ranges` gave another time */
  constructor(account: ViewAccountKey, gapLimit = GAP_LIMIT, known: readonly IndexRange[] = []) {
    this.#account = account;
    this.#gapLimit = gapLimit;
    this.#table = SubaddressTable.ofAccount(account);
    for (const range of [{ from: 0n, to: gapLimit }, ...known]) this.extend(range);
  }

  /** What is looked at, beside the default subaddress and those that the account alone pays to. */
  get ranges(): readonly IndexRange[] {
    return this.#known.list;
  }

  /** All but what is not derived yet of large ranges. */
  get table(): SubaddressTable {
    for (;;) {
      const next = this.#underived[this.#derivedRanges];
      if (next === undefined || next.to - next.from > BATCH_SIZE) return this.#table;
      this.#deriveSome();
    }
  }

  /**
   * Looks at these too. Gives whether any was new.
   *
   * @throws RangeError for an index that is no u64, and for more than ten million together.
   */
  add(subaddresses: Subaddresses): boolean {
    const range = rangeOf(subaddresses);
    if (range.from < 0n || range.to > INDEX_LIMIT || range.from > range.to) {
      throw new RangeError(`there are no subaddresses from ${range.from} to before ${range.to}`);
    }
    if (range.to - range.from > MAX_ASKED_FOR) {
      throw new RangeError(`more than ${MAX_ASKED_FOR} subaddresses cannot be looked at together`);
    }
    return this.extend(range);
  }

  /** Notes that a subaddress was paid. Gives whether that brought new ones into view. */
  noteUse(index: bigint): boolean {
    if (index >= FIRST_RESERVED_SUBADDRESS) return false;
    return this.extend({ from: index + 1n, to: index + 1n + this.#gapLimit });
  }

  /** Adds a range that was validated earlier, of any size. Returns whether any index was new. */
  extend(range: IndexRange): boolean {
    const added = this.#known.add(range);
    for (const { from, to } of added) {
      const last = this.#underived.at(-1);
      if (last?.to === from) this.#underived[this.#underived.length - 1] = { from: last.from, to };
      else this.#underived.push({ from, to });
    }
    return added.length > 0;
  }

  /** The index of the subaddress with this spend public key (32 bytes), if it is one that is looked at. */
  find(spendPublicKey: Uint8Array): bigint | undefined {
    let index = this.#table.find(spendPublicKey);
    while (index === undefined && this.#hasUnderived) {
      this.#deriveSome();
      index = this.#table.find(spendPublicKey);
    }
    return index;
  }

  /** Derives what is not derived yet, also what comes into view meanwhile. Gives indices by spend public key (hex). */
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
    const to = end - from > BATCH_SIZE ? from + BATCH_SIZE : end;
    if (to < end) this.#underived[this.#derivedRanges] = { from: to, to: end };
    else this.#derivedRanges++;
    if (!this.#hasUnderived) {
      this.#underived = [];
      this.#derivedRanges = 0;
    }
    const points: Point[] = [];
    for (let index = from; index < to; index++) points.push(this.#account.subaddressSpendPublicKey(index));
    const keys = Point.encodeBatch(points);
    for (const [i, key] of keys.entries()) this.#table.add(key, from + BigInt(i));
    return { from, keys };
  }
}

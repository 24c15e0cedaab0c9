/**
 * An account's stored subaddresses may exceed what the service can search, for example if they were stored over a
 * ledger. Such an account always opens, and reports that it is incomplete. A request that would exceed the limit
 * is rejected before anything is stored.
 */

import { AccountKey, type PublicAddress } from "@mobilecoin-ts/account";
import { WalletServiceError } from "../../model/error.ts";
import type { LedgerReads } from "../../model/ledger-reads.ts";
import type { AccountRecord } from "../../model/records/account-record.ts";
import type { InvoiceWatch } from "../../storage/invoice-index.ts";
import type { AddressOwner } from "../indexing/assigned-addresses.ts";
import { isInvisibleToFog, requireVisibleToFog } from "./admission.ts";

/** A range of subaddress indices. Both bounds are inclusive. */
export type Range = AccountRecord["lookedAt"][number];

interface Limits {
  /** The number of subaddresses per account. */
  readonly total: bigint;
  /** The number of subaddresses that the SDK accepts in one range. */
  readonly range: bigint;
}

/** Fog view is queried with two search keys per subaddress for every new block. */
const FOG_VIEW_LIMITS: Limits = { total: 10_000n, range: 1000n };

/** A block scan needs a key in memory for each subaddress. */
const SCAN_LIMITS: Limits = { total: 50_000_000n, range: 10_000_000n };

/** The subaddresses for which the service finds an account's payments. */
export class TrackedSubaddresses {
  readonly #owner: AddressOwner;
  readonly #isOverFog: boolean;
  readonly #limits: Limits;
  #ranges: readonly Range[] = [];
  /** The caller-named indices that no range covers. */
  readonly #named = new Set<bigint>();
  /** The invoices that Fog view is queried for, with their end times. A block scan looks invoices up in the store instead. */
  readonly invoices = new Map<bigint, number>();
  #omitsInvoices = false;
  /** Whether a stored range was left out because it exceeds the limit. */
  #hasOmissions = false;

  /** @param assigned The number of assigned addresses. They take precedence over the other stored ranges. */
  constructor(
    owner: AddressOwner,
    { isOverFog = false }: Pick<LedgerReads, "isOverFog">,
    assigned: bigint,
    stored: readonly Range[],
    named: Iterable<bigint> = [],
  ) {
    this.#owner = owner;
    this.#isOverFog = isOverFog;
    // A view-only account scans the blocks of Fog ledger instead of querying Fog view.
    this.#limits = isOverFog && owner.keys instanceof AccountKey ? FOG_VIEW_LIMITS : SCAN_LIMITS;
    const { total } = this.#limits;
    if (assigned > total) this.#ranges = [{ first: 0n, last: total - 1n }];
    for (const range of [{ first: 0n, last: assigned - 1n }, ...stored]) {
      const ranges = withRange(this.#ranges, range);
      if (countIndices(ranges) <= total) this.#ranges = ranges;
      else this.#hasOmissions = true;
    }
    const free = Number(total - countIndices(this.#ranges));
    for (const index of named) {
      if (covers(this.#ranges, index)) continue;
      if (this.#named.size < free) this.#named.add(index);
      else this.#hasOmissions = true;
    }
  }

  get queriesFogView(): boolean {
    return this.#limits === FOG_VIEW_LIMITS;
  }

  /** The number of subaddresses that can be added. It is negative during a search for all past invoices. */
  get room(): number {
    return Number(this.#limits.total - countIndices(this.#ranges)) - this.#named.size - this.invoices.size;
  }

  /** Whether the service finds the payments to all of the account's stored subaddresses. */
  get isComplete(): boolean {
    return !this.#hasOmissions && !this.#omitsInvoices && !(this.#isOverFog && isInvisibleToFog(this.#owner));
  }

  /** Returns those of the subaddresses that Fog view can be queried for. */
  limitToFog(): TrackedSubaddresses {
    const assigned = this.#ranges.find(({ first }) => first === 0n)?.last ?? 0n;
    return new TrackedSubaddresses(
      this.#owner,
      { isOverFog: true },
      assigned + 1n,
      this.#ranges,
      this.#named,
    );
  }

  /** Returns ranges in the SDK's form, each within its size limit. Defaults to all tracked ranges. */
  split(
    ranges: readonly Range[] = [...this.#ranges, ...joinIndices(this.#named)],
  ): { readonly from: bigint; readonly to: bigint }[] {
    const size = this.#limits.range;
    const parts = [];
    for (const { first, last } of ranges) {
      for (let from = first; from <= last; from += size)
        parts.push({ from, to: from + size <= last ? from + size : last + 1n });
    }
    return parts;
  }

  /**
   * Adds a range.
   *
   * @throws WalletServiceError `InvalidArgument` if the service could not find payments to it, or `AccountFull` if it
   * would fit without the watched invoices.
   */
  add(range: Range): void {
    const ranges = withRange(this.#ranges, range);
    const covered = [...this.#named].filter((index) => covers([range], index));
    this.#requireRoom(countIndices(ranges) + BigInt(this.invoices.size - covered.length));
    for (const index of covered) this.#named.delete(index);
    this.#ranges = ranges;
  }

  /** Adds a caller-named index. Throws the same errors as `add`. */
  addNamed(index: bigint): void {
    const isNew = !this.#named.has(index) && !covers(this.#ranges, index);
    this.#requireRoom(countIndices(this.#ranges) + BigInt(this.invoices.size + Number(isNew)));
    if (isNew) this.#named.add(index);
  }

  /** Returns false if the service relies on Fog view, and an address does not name the account's Fog service. */
  isVisible({ fogReportUrl, fogReportId }: PublicAddress): boolean {
    if (this.#limits !== FOG_VIEW_LIMITS) return true;
    const own = this.#owner.mainAddress;
    return fogReportUrl !== "" && fogReportUrl === own.fogReportUrl && fogReportId === own.fogReportId;
  }

  isInRanges(index: bigint): boolean {
    return covers(this.#ranges, index);
  }

  /** Adds the first `limit` of the stored invoices. */
  loadInvoices(stored: readonly InvoiceWatch[], limit = this.room): void {
    for (const watch of stored.slice(0, limit)) this.invoices.set(...watch);
    this.#omitsInvoices = stored.length > limit;
  }

  /** Adds an invoice's subaddress once `store` has stored it. Throws the same errors as `add`. */
  async addInvoice([index, endsAt]: InvoiceWatch, store: () => Promise<void>): Promise<void> {
    if (!this.invoices.has(index))
      this.#requireRoom(countIndices(this.#ranges) + BigInt(this.invoices.size + 1));
    await store();
    if (this.queriesFogView) this.invoices.set(index, endsAt);
  }

  /** @param others The number of subaddresses to track in addition to `#named`. */
  #requireRoom(others: bigint): void {
    const count = others + BigInt(this.#named.size);
    if (this.#isOverFog) requireVisibleToFog(this.#owner);
    const { total } = this.#limits;
    if (count > total && count - BigInt(this.invoices.size) <= total) {
      throw new WalletServiceError(
        "AccountFull",
        `an account can track at most ${total} subaddresses over Fog, but this request needs ${count}, including ${this.invoices.size} watched invoices: retry when the service is synced, more of them have ended and their funds have moved`,
        { retryable: true },
      );
    }
    if (count > total) {
      const [where, fix] =
        this.#limits === FOG_VIEW_LIMITS
          ? [" over Fog", "start the service with `--ledger-db`"]
          : ["", "use another account"];
      throw new WalletServiceError(
        "InvalidArgument",
        `an account can track at most ${total} subaddresses${where}, but this request needs ${count}: use fewer subaddresses, or ${fix}`,
      );
    }
  }
}

/**
 * Returns `ranges` with a new range added, merging any ranges that overlap or are adjacent. If the new range is already
 * covered, returns the same `ranges` array.
 */
export function withRange(ranges: readonly Range[], { first, last }: Range): readonly Range[] {
  if (ranges.some((range) => range.first <= first && last <= range.last)) return ranges;
  const touches = (range: Range) => range.first <= last + 1n && first <= range.last + 1n;
  const touching = ranges.filter(touches);
  for (const range of touching) {
    if (range.first < first) first = range.first;
    if (range.last > last) last = range.last;
  }
  return [...ranges.filter((range) => !touching.includes(range)), { first, last }];
}

function countIndices(ranges: readonly Range[]): bigint {
  return ranges.reduce((count, { first, last }) => count + last - first + 1n, 0n);
}

function covers(ranges: readonly Range[], index: bigint): boolean {
  return ranges.some(({ first, last }) => first <= index && index <= last);
}

/** Returns a range for each run of consecutive indices. */
function joinIndices(indices: Iterable<bigint>): readonly Range[] {
  const ranges: { first: bigint; last: bigint }[] = [];
  for (const index of indices) {
    const previous = ranges.at(-1);
    if (previous?.last === index - 1n) previous.last = index;
    else ranges.push({ first: index, last: index });
  }
  return ranges;
}

import { formatDecimal } from "@mobilecoin-ts/documents/internal";
import { date } from "@mobilecoin-ts/ui/format";
import { splitByToken, timeOf } from "../../activity/entry-facts.ts";
import type { EntryText } from "../../activity/entry-title.ts";
import { listedAmount } from "../../activity/listed-amount.ts";
import { toAsciiDigits } from "../../pay/amount/digits.ts";
import type { HistoryEntry } from "../../session/session.ts";

export interface EntryFilter {
  /** The search terms. Each must match the entry's label, name, address, note, amount, block or date. */
  readonly text: string;
  readonly direction: "all" | "received" | "sent";
  readonly tokenId: bigint | undefined;
  /** A contact id. */
  readonly person: string | undefined;
}

export const NO_FILTER: EntryFilter = {
  text: "",
  direction: "all",
  tokenId: undefined,
  person: undefined,
};

/** The length of the shortest search term that can match a part of an address. */
const MIN_ADDRESS_TERM = 8;

export interface FindOptions {
  readonly decimalsOf: (tokenId: bigint) => number;
  /** The selected language's decimal separator: `,` or `.`. */
  readonly decimalPoint: string;
  readonly labels: Readonly<Record<HistoryEntry["category"], string>>;
  readonly describe: (entry: HistoryEntry) => EntryText;
}

/**
 * Searches history entries. Each entry's searchable text is cached, so searching stays fast with ten thousand entries.
 */
export class EntryFinder {
  readonly #options: FindOptions;
  readonly #texts = new WeakMap<HistoryEntry, string>();
  readonly #days = new Map<number, string>();

  constructor(options: FindOptions) {
    this.#options = options;
  }

  find(entries: readonly HistoryEntry[], filter: EntryFilter): readonly HistoryEntry[] {
    const terms = normalize(filter.text).split(/\s+/).filter(Boolean);
    const wanted = terms.map((term) => this.#formsOf(term));
    const { direction, tokenId, person } = filter;
    return entries.filter(
      (entry) =>
        splitByToken(entry).some(
          (side) =>
            (direction === "all" || directionOf(side) === direction) &&
            (tokenId === undefined || side.tokenId === tokenId),
        ) &&
        (person === undefined || entry.person?.id === person) &&
        (wanted.length === 0 || this.#has(entry, wanted)),
    );
  }

  #has(entry: HistoryEntry, wanted: readonly (readonly string[])[]): boolean {
    let text = this.#texts.get(entry);
    if (text === undefined) {
      text = this.#textOf(entry);
      this.#texts.set(entry, text);
    }
    // Any short term occurs in some address by chance, so only a long one is compared with it.
    const isAddress = (form: string) =>
      form.length >= MIN_ADDRESS_TERM && entry.address?.toLowerCase().includes(form);
    return wanted.every((forms) => forms.some((form) => text.includes(form) || isAddress(form)));
  }

  /** Returns the forms of a search term: as typed and, for a localized number, as it appears in the searchable text. */
  #formsOf(term: string): readonly string[] {
    const { decimalPoint } = this.#options;
    const number = toAsciiDigits(term).replace("\u066b", decimalPoint);
    if (!/^[+\-−]?[\d.,'’]*\d[\d.,'’]*$/.test(number)) return [term];
    const plain = [...number].flatMap((character) =>
      character === decimalPoint ? "." : /\d/.test(character) ? character : [],
    );
    return [term, plain.join("")];
  }

  #textOf(entry: HistoryEntry): string {
    const { category, giftNote, blockIndex } = entry;
    const { decimalsOf, labels, describe } = this.#options;
    const { title, name, note } = describe(entry);
    const amounts = splitByToken(entry).map((side) =>
      formatDecimal(listedAmount(side).value, { decimals: decimalsOf(side.tokenId) }, "keep"),
    );
    return normalize(
      [labels[category], title, name, note, giftNote, ...amounts, blockIndex, this.#dayOf(entry)].join(" \n"),
    );
  }

  /** Returns the entry's date in every format that a user might search for. */
  #dayOf(entry: HistoryEntry): string {
    const moment = timeOf(entry);
    if (moment === undefined) return "";
    const then = new Date(moment);
    const [year, month, dayOfMonth] = [then.getFullYear(), then.getMonth() + 1, then.getDate()];
    const key = (year * 12 + month) * 31 + dayOfMonth;
    let text = this.#days.get(key);
    if (text === undefined) {
      const iso = [year, month, dayOfMonth].map((part) => String(part).padStart(2, "0")).join("-");
      text = `${iso} ${date(then)} ${dayOfMonth}.${month}.${year} ${iso.split("-").reverse().join(".")}`;
      this.#days.set(key, text);
    }
    return text;
  }
}

/** Returns the direction in which an entry is listed. A canceled gift counts as received, because it adds funds. */
function directionOf({ kind, change }: HistoryEntry): EntryFilter["direction"] {
  return change > 0n ? "received" : kind;
}

/** Removes case and accents, so that a search for `cafe` also matches `Café`. */
function normalize(text: string): string {
  // Fast path: most strings have no accents, and there may be thousands of them.
  if (/^[\n -~]*$/.test(text)) return text.toLowerCase();
  return text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
}

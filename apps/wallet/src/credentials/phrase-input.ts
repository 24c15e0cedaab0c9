import { TaskQueue } from "@mobilecoin-ts/runtime";
import { type ReadonlySignal, signal } from "@preact/signals";
import type { PhraseReading, Vault } from "../vault/vault.ts";
import {
  commitDraft,
  entryOf,
  FULL_LENGTH,
  insertWords,
  isUnfinished,
  type PhraseEntry,
} from "./phrase-entry.ts";

export interface PhraseState {
  readonly entry: PhraseEntry;
  /** The verdict on the entry's words, if there is one to show. */
  readonly reading?: PhraseReading | undefined;
  /** The error that prevented the last input from being read. */
  readonly failure?: unknown;
}

/** Holds the phrase being entered. The vault reads all text of several words, in the order in which it arrives. */
export class PhraseInput {
  readonly #vault: Pick<Vault, "readPhrase">;
  readonly #state = signal<PhraseState>({ entry: entryOf([]) });
  readonly #reads = new TaskQueue();
  /** Whether the entry has several parts, which may be repeated or out of order. No change of one word corrects that. */
  #hasParts = false;

  constructor(vault: Pick<Vault, "readPhrase">) {
    this.#vault = vault;
  }

  get state(): ReadonlySignal<PhraseState> {
    return this.#state;
  }

  /** Applies an edit of single words, and checks the phrase once it has all of them. */
  async change(entry: PhraseEntry): Promise<void> {
    const before = this.#state.value;
    if (entry.words.length === 0) this.#hasParts = false;
    this.#state.value = entry.words === before.entry.words ? { ...before, entry } : { entry };
    if (entry.words === before.entry.words || entry.words.length < FULL_LENGTH || entry.draft !== "") return;
    await this.#enqueue(() => this.#check());
  }

  /** Adds a phrase or a part of one. A part is not reported as invalid for being too short. */
  async insert(text: string, list: readonly string[]): Promise<void> {
    await this.#enqueue(async () => {
      const added = await this.#vault.readPhrase(text);
      const entry = insertWords(this.#state.value.entry, added, list);
      if (added.words.length > 0) this.#hasParts = entry.words.length > added.words.length;
      this.#state.value = { entry };
      await this.#check();
    });
  }

  /** Replaces the entry with a text that is meant to be complete. Returns undefined if it could not be read. */
  replace(text: string): Promise<PhraseReading | undefined> {
    return this.#enqueue(() => {
      this.#hasParts = false;
      return this.#read(text);
    });
  }

  /** Reads the entry as a complete phrase. Returns undefined if it could not be read. */
  finish(list: readonly string[]): Promise<PhraseReading | undefined> {
    return this.#enqueue(() => this.#read(commitDraft(this.#state.value.entry, list).words.join(" ")));
  }

  async #read(text: string): Promise<PhraseReading> {
    const reading = await this.#readEntry(text);
    this.#state.value = { entry: entryOf(reading.words), reading };
    return reading;
  }

  async #check(): Promise<void> {
    const { words } = this.#state.value.entry;
    const reading = await this.#readEntry(words.join(" "));
    const { entry } = this.#state.value;
    // The user may have edited the words in the meantime.
    if (entry.words !== words || isUnfinished(reading)) return;
    this.#state.value = { entry: entry.draft === "" ? entryOf(reading.words) : entry, reading };
  }

  async #readEntry(text: string): Promise<PhraseReading> {
    const reading = await this.#vault.readPhrase(text);
    if (!this.#hasParts || reading.isValid || reading.mistake.type !== "checksum") return reading;
    return { ...reading, mistake: { type: "checksum", swapped: [], mistaken: [] } };
  }

  #enqueue<T>(read: () => Promise<T>): Promise<T | undefined> {
    return this.#reads.run(read).catch((failure: unknown) => {
      this.#state.value = { ...this.#state.value, failure };
      return undefined;
    });
  }
}

/** Keeps one conversation's results, and recomputes only those whose facts have changed. */

import { createFogTrustError } from "@mobilecoin-ts/sdk/internal/values";
import { type BookEntry, Books, listAddressEntries, listRequestEntries } from "./books.ts";
import { BubbleList } from "./bubble-list.ts";
import { type BubbleActions, type Drawn, drawDraft, drawMessage } from "./bubbles.ts";
import type { Contacts } from "./contacts.ts";
import type { LedgerView } from "./ledger-view.ts";
import { MessageIndex } from "./message-index.ts";
import type { Outbox } from "./outbox.ts";
import type { Facts } from "./rules.ts";
import { name, type Observer } from "./topics.ts";
import type { Bubble, Conversation } from "./types.ts";

export type ConversationMethods = Pick<Conversation, "review" | "request">;

interface StateOptions {
  readonly id: string;
  readonly user: string;
  readonly ledger: LedgerView;
  readonly outbox: Outbox;
  readonly contacts: Contacts;
  readonly createActions: (facts: Facts) => BubbleActions & ConversationMethods;
  /** Called when a result may be outdated. */
  readonly onOutdated: () => void;
}

/** One result. `update` recomputes it, and returns whether it has changed. */
interface Part {
  readonly observer: Observer;
  readonly update: () => Promise<boolean>;
}

export class ConversationState {
  readonly facts: Facts;
  readonly #options: StateOptions;
  readonly #actions: BubbleActions & ConversationMethods;
  readonly #parts = new Map<string, Part>();
  readonly #outdated = new Set<Part>();
  readonly #bubbles = new BubbleList();
  readonly #books = new Books();
  /** The observers of the requests that each key pays. */
  readonly #keyObservers = new Map<string, Set<Observer>>();
  #result: Conversation;
  /** The last result that the app was given without its books, so that an unchanged result is the same object. */
  #guarded: { readonly source: Conversation; readonly result: Conversation } | undefined;

  constructor(options: StateOptions) {
    const { user, ledger } = options;
    this.#options = options;
    const messages: MessageIndex = new MessageIndex(user, {
      onBubble: (id) => this.#markMessage(id),
      onAddress: (hash) => {
        options.contacts.replace(options.id, hash, messages.listHolders(hash));
        this.#markBooks(name("paid by", hash), (observer) => listAddressEntries(this.facts, hash, observer));
      },
      onRequest: (id) =>
        this.#markBooks(name("paid for", id), async (observer) =>
          listRequestEntries(this.facts, id, observer),
        ),
    });
    this.facts = { user, ledger, messages };
    this.#actions = options.createActions(this.facts);
    const { review, request } = this.#actions;
    this.#result = { bubbles: [], ...this.#books.lists, payees: [], isAddressShared: false, review, request };
    this.#mark("payees", async (observer) => this.#updatePayees(observer));
    for (const key of options.outbox.listKeys(options.id)) this.markDraft(key);
  }

  /** The result of the last `refresh`. */
  get result(): Conversation {
    const { bubbles } = this.#bubbles;
    if (bubbles !== this.#result.bubbles) this.#result = { ...this.#result, bubbles };
    const { received, unattributed } = this.#books.lists;
    if (received !== this.#result.received || unattributed !== this.#result.unattributed)
      this.#result = { ...this.#result, received, unattributed };
    if (!this.#options.ledger.trustsFogByDefault) return this.#result;
    if (this.#guarded?.source !== this.#result)
      this.#guarded = { source: this.#result, result: guardBooks(this.#result) };
    return this.#guarded.result;
  }

  /** Recomputes the outdated results, and calls `onChange` for each that differs. If it fails, the rest stay outdated. */
  async refresh(onChange: () => void): Promise<void> {
    for (const part of [...this.#outdated]) {
      this.#outdated.delete(part);
      try {
        if (await part.update()) onChange();
      } catch (error) {
        part.observer();
        throw error;
      }
    }
  }

  /** Records that the draft of an idempotency key has changed. */
  markDraft(key: string): void {
    const { id, outbox } = this.#options;
    this.#markBubble(name("draft", key), async (observer) => {
      const item = outbox.find(key);
      return item?.state.draft.conversation === id
        ? drawDraft(this.facts, this.#actions, item, observer)
        : undefined;
    });
    for (const observer of this.#keyObservers.get(key) ?? []) observer();
  }

  #markMessage(id: string): void {
    this.#markBubble(id, (observer) => {
      const isSending = (key: string) => {
        this.#keyObservers.set(key, (this.#keyObservers.get(key) ?? new Set()).add(observer));
        return (this.#options.outbox.find(key)?.state.outcome ?? "unpaid") !== "unpaid";
      };
      return drawMessage(this.facts, this.#actions, id, isSending, observer);
    });
  }

  #markBubble(id: string, draw: (observer: Observer) => Promise<Drawn | undefined>): void {
    this.#mark(id, async (observer) => {
      const drawn = await draw(observer);
      const known = this.#bubbles.find(id);
      if (drawn?.order === known?.order && isSameBubble(drawn?.bubble, known?.bubble)) return false;
      this.#bubbles.set(id, drawn);
      return true;
    });
  }

  #markBooks(section: string, list: (observer: Observer) => Promise<readonly BookEntry[]>): void {
    this.#mark(section, async (observer) => this.#books.replace(section, await list(observer)));
  }

  #mark(id: string, update: (observer: Observer) => Promise<boolean>): void {
    const part: Part = this.#parts.get(id) ?? {
      observer: () => {
        this.#outdated.add(part);
        this.#options.onOutdated();
      },
      update: () => update(part.observer),
    };
    this.#parts.set(id, part);
    part.observer();
  }

  #updatePayees(observer: Observer): boolean {
    const { user, messages } = this.facts;
    const payees = messages
      .listMembers(observer)
      .filter(
        (member) => member !== user && messages.findAddress(member, observer)?.from.isOwnAccount === false,
      );
    const isAddressShared = messages.findAddress(user, observer)?.from.isOwn === true;
    const known = this.#result;
    if (isAddressShared === known.isAddressShared && name(...payees) === name(...known.payees)) return false;
    this.#result = { ...known, payees, isAddressShared };
    return true;
  }
}

/** Returns a copy whose `received` and `unattributed` throw. They are not enumerable, so logs, copies and comparisons omit them. */
function guardBooks(conversation: Conversation): Conversation {
  const guard = (list: string) => ({
    enumerable: false,
    get() {
      throw createFogTrustError(`read \`${list}\``);
    },
  });
  return Object.defineProperties(
    { ...conversation },
    { received: guard("received"), unattributed: guard("unattributed") },
  );
}

function isSameBubble(a: Bubble | undefined, b: Bubble | undefined): boolean {
  const describe = ({ id, messageId, to, amount, note, time, status, reason, requestId, actions }: Bubble) =>
    name(
      id,
      messageId,
      to,
      amount?.value,
      amount?.tokenId,
      note,
      time,
      status,
      reason,
      requestId,
      ...Object.keys(actions),
    );
  return a === undefined || b === undefined ? a === b : a.error === b.error && describe(a) === describe(b);
}

/** Collects the proven addresses of all conversations, which name the counterparties in the wallet's history. */
import type { Holder } from "./message-index.ts";
import { compare } from "./topics.ts";
import type { Chat } from "./types.ts";

export class Contacts {
  readonly #user: string;
  /** The proofs by address hash, and then by conversation id. */
  readonly #proofs = new Map<string, Map<string, readonly Holder[]>>();
  #byUser: Chat["contacts"] = new Map();
  #isOutdated = false;

  constructor(user: string) {
    this.#user = user;
  }

  /** Replaces one conversation's claims to the address with this hash. */
  replace(conversation: string, hash: string, holders: readonly Holder[]): void {
    const proofs = holders.filter(({ isSigned }) => isSigned);
    this.#proofs.set(hash, (this.#proofs.get(hash) ?? new Map()).set(conversation, proofs));
    this.#isOutdated = true;
  }

  /** Implements `Chat.contacts`. The users and their addresses are sorted, so the order of reading does not matter. */
  get byUser(): Chat["contacts"] {
    if (!this.#isOutdated) return this.#byUser;
    const found = new Map<string, readonly string[]>();
    for (const conversations of this.#proofs.values()) {
      const [first, ...others] = [...conversations.values()].flat();
      if (first === undefined || others.some(({ member }) => member !== first.member)) continue;
      if (first.member === this.#user || first.party.isOwnAccount) continue;
      found.set(first.member, [...(found.get(first.member) ?? []), first.party.code].sort(compare));
    }
    const sorted = [...found].sort(([a], [b]) => compare(a, b));
    if (JSON.stringify(sorted) !== JSON.stringify([...this.#byUser])) this.#byUser = new Map(sorted);
    this.#isOutdated = false;
    return this.#byUser;
  }
}

/**
 * Decides whom to credit for each output, and never guesses. An output belongs to the only member who has proved its
 * sender's address or, among several, to the only one who has announced it. Like a bubble, the result depends only on one
 * conversation's set of messages and the synced ledger.
 *
 * The user counts as a member, but an output is not listed if only the user has its sender's address. A transfer from the
 * wallet's default address to itself is never listed. A conversation has each output in at most one of its two lists.
 */
import type { ReceivedEntry } from "@mobilecoin-ts/sdk/internal/values";
import { namePayment } from "./message-index.ts";
import { type Facts, judgePayment } from "./rules.ts";
import { compare, name, type Observer } from "./topics.ts";
import type { Conversation } from "./types.ts";

type Lists = Pick<Conversation, "received" | "unattributed">;
type Received = Lists["received"][number];
type Unattributed = Lists["unattributed"][number];
export type BookEntry = Received | Unattributed;

/** Returns the entries for the outputs that the address with this hash has paid. */
export async function listAddressEntries(
  facts: Facts,
  hash: string,
  observer: Observer,
): Promise<readonly BookEntry[]> {
  const { user, messages, ledger } = facts;
  const holders = messages.listHolders(hash, observer);
  const provers = holders.filter(({ isSigned }) => isSigned);
  const strongest = provers.length > 0 ? provers : holders;
  // A transfer from the user's own former wallet is not a member's payment.
  const other = strongest.find(({ member }) => member !== user);
  if (other === undefined) return [];

  const candidates = strongest.map(({ member }) => member).sort(compare);
  const outputs = await ledger.listPaidBy(other.party, observer);
  if (provers.length === 0) return outputs.map((output) => withhold(output, "unproven", candidates));
  if (provers.length === 1) return outputs.map((output) => credit(output, other.member));

  const entries: BookEntry[] = [];
  for (const output of outputs) {
    const [payer, ...rivals] = await listAnnouncers(facts, output, candidates, observer);
    const isDecided = payer !== undefined && rivals.length === 0;
    entries.push(isDecided ? credit(output, payer) : withhold(output, "disputed", candidates));
  }
  return entries;
}

/** Returns the members whose payment message for an output verifies. */
async function listAnnouncers(
  facts: Facts,
  output: ReceivedEntry,
  members: readonly string[],
  observer: Observer,
): Promise<readonly string[]> {
  const announcers = new Set<string>();
  for (const member of members) {
    for (const { message } of facts.messages.listCopies(namePayment(member, output.id), observer)) {
      if (message.kind !== "payment") continue;
      if ((await judgePayment(facts, message, observer)).status === "paid") announcers.add(member);
    }
  }
  return [...announcers];
}

/** Returns the entries for the outputs that carry the id of one of the user's requests, from any sender. */
export function listRequestEntries(
  { messages, ledger }: Facts,
  requestId: bigint,
  observer: Observer,
): readonly BookEntry[] {
  const candidates = messages.listAskedMembers(requestId, observer);
  if (candidates.length === 0) return [];
  return ledger.listPaidFor(requestId, observer).map((output) => withhold(output, "request", candidates));
}

function credit({ id, amount, blockIndex, time, requestId }: ReceivedEntry, from: string): Received {
  return { id, from, amount, blockIndex, time, requestId };
}

function withhold(
  { id, amount, blockIndex, time, requestId }: ReceivedEntry,
  reason: Unattributed["reason"],
  candidates: readonly string[],
): Unattributed {
  return { id, reason, candidates, amount, blockIndex, time, requestId };
}

/** Stores the entries of each address and request, so that a change recomputes only its own. */
export class Books {
  readonly #sections = new Map<string, readonly BookEntry[]>();
  #lists: Lists = { received: [], unattributed: [] };
  #isOutdated = false;

  /** Replaces the entries of one address or request, and returns whether they have changed. */
  replace(section: string, entries: readonly BookEntry[]): boolean {
    if (areSame(entries, this.#sections.get(section) ?? [])) return false;
    this.#sections.set(section, entries);
    this.#isOutdated = true;
    return true;
  }

  /** Both lists, oldest first. An unchanged list is the same object. */
  get lists(): Lists {
    if (!this.#isOutdated) return this.#lists;
    const byId = new Map<string, BookEntry>();
    for (const entries of this.#sections.values()) {
      // An output has one sender and one request id. Anyone can copy the id, so the sender decides.
      for (const entry of entries)
        if (!byId.has(entry.id) || "from" in entry || entry.reason !== "request") byId.set(entry.id, entry);
    }
    const sorted = [...byId.values()].sort(
      (a, b) => compare(a.blockIndex, b.blockIndex) || compare(a.id, b.id),
    );
    const received = sorted.filter((entry) => "from" in entry);
    const unattributed = sorted.filter((entry) => "reason" in entry);
    const known = this.#lists;
    this.#lists = {
      received: areSame(received, known.received) ? known.received : received,
      unattributed: areSame(unattributed, known.unattributed) ? known.unattributed : unattributed,
    };
    this.#isOutdated = false;
    return this.#lists;
  }
}

function areSame(a: readonly BookEntry[], b: readonly BookEntry[]): boolean {
  return a.length === b.length && a.every((entry, i) => isSameEntry(entry, b[i]!));
}

function isSameEntry(a: BookEntry, b: BookEntry): boolean {
  if (a.id !== b.id) return false;
  if ("from" in a) return "from" in b && a.from === b.from;
  return "reason" in b && a.reason === b.reason && name(...a.candidates) === name(...b.candidates);
}

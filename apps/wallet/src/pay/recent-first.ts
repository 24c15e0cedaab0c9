import type { HistoryEntry } from "../session/session.ts";
import type { Contact } from "../vault/records/contact-records.ts";

/** Sorts contacts by their most recent payment. Contacts without payments follow in their original order. */
export function recentFirst(
  people: readonly Contact[],
  history: readonly Pick<HistoryEntry, "person">[],
): readonly Contact[] {
  const ranks = new Map<string, number>();
  for (const [index, { person }] of history.entries()) {
    if (person !== undefined && !ranks.has(person.id)) ranks.set(person.id, index);
  }
  const rankOf = ({ id }: Contact) => ranks.get(id) ?? history.length;
  return people.toSorted((a, b) => rankOf(a) - rankOf(b));
}

import { type Document, formatJson, parseJson } from "@mobilecoin-ts/documents";

/**
 * Returns a stored record without the values that an older wallet could save but not read, which are gift reminders before
 * 1970. The gifts themselves stay. Returns `json` if it needs no repair, and throws `DocumentError` if it is malformed.
 */
export function repairRecord(kind: string, json: string): string {
  if (!kind.startsWith("gifts ")) return json;
  const gifts = parseJson(json, { name: kind });
  if (!Array.isArray(gifts) || !gifts.some(hasNegativeReminder)) return json;
  return formatJson(
    gifts.map((gift: Document) => (hasNegativeReminder(gift) ? new Map(gift).set("remind_at", null) : gift)),
  );
}

function hasNegativeReminder(gift: Document): gift is ReadonlyMap<string, Document> {
  const time: unknown = gift instanceof Map ? gift.get("remind_at") : undefined;
  return typeof time === "number" && time < 0;
}

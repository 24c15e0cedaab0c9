/** Parses the parts of a message that need no keys. A page imports this module, so it must load no cryptography. */
import { MAX_MESSAGE_LENGTH, MAX_NOTE_LENGTH } from "./limits.ts";
import type { UnreadableMessage } from "./model.ts";
import { readRequestNote } from "./request-note.ts";

export const VERSION = 1;
const KINDS: readonly UnverifiedMessage["kind"][] = ["address", "payment", "request", "decline", "withdraw"];

export type Fields = Readonly<Record<string, unknown>>;

/** The claims of a chat message. Anyone can write them, so they do not show that money has arrived. */
export interface UnverifiedMessage {
  /** The kind that the message claims to be. Only a `payment` or a `request` has a bubble. */
  readonly kind: "address" | "payment" | "request" | "decline" | "withdraw";
  /** The text that the author wrote for a payment or a request, or an empty string. */
  readonly note: string;
}

/**
 * Returns a chat message's kind and note without a wallet, for a notification or a list of conversations.
 *
 * The result is unverified: a forged or replayed payment looks like a real one. Only a bubble's status shows that money
 * has arrived. The function never throws.
 *
 * @param text A string that a chat has passed to `send`, or any other text.
 * @returns The message's claims, or undefined if the text is not a message that this version can read.
 * @example
 * ```ts
 * import { readUnverifiedMessage } from "@mobilecoin-ts/client";
 *
 * declare const text: string;
 *
 * const message = readUnverifiedMessage(text);
 * if (message?.kind === "request") console.log(`Payment request: ${message.note}`);
 * ```
 */
export function readUnverifiedMessage(text: string): UnverifiedMessage | undefined {
  const parsed = parseMessage(text);
  if (typeof parsed === "string") return undefined;
  const { kind, fields } = parsed;
  let note: string | undefined = "";
  if (kind === "payment") note = readPaymentNote(fields);
  if (kind === "request")
    note = typeof fields.content === "string" ? readRequestNote(fields.content) : undefined;
  return note === undefined ? undefined : { kind, note };
}

/** Returns a message's kind and unchecked fields, or the status of a text that cannot be read. */
export function parseMessage(
  text: unknown,
): { readonly kind: UnverifiedMessage["kind"]; readonly fields: Fields } | UnreadableMessage["status"] {
  const fields = parseFields(text);
  if (typeof fields?.mobilecoin !== "number" || typeof fields.kind !== "string") return "invalid";
  const kind = KINDS.find((known) => known === fields.kind);
  return fields.mobilecoin === VERSION && kind !== undefined ? { kind, fields } : "unverified";
}

/** Returns a payment's note, or undefined if it is invalid. */
export function readPaymentNote(fields: Fields): string | undefined {
  const note = fields.note ?? "";
  return typeof note === "string" && note.length <= MAX_NOTE_LENGTH ? note : undefined;
}

function parseFields(text: unknown): Fields | undefined {
  if (typeof text !== "string" || text.length > MAX_MESSAGE_LENGTH) return undefined;
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === "object" && value !== null ? { ...value } : undefined;
  } catch {
    // The text is not JSON.
    return undefined;
  }
}

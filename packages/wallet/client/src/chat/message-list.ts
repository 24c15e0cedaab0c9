/**
 * Finds what has changed in the list that an app passes for a conversation. The app may change its array and its message
 * objects in place, so the list compares their fields with its own copies. An unchanged message costs one comparison.
 * That comparison is fastest if the app passes the same strings in the same order.
 */
import type { ChatMessage } from "./types.ts";

/** The messages that the set has gained or lost. A message is the same object from its addition until its removal. */
export type MessageChanges = ReadonlyMap<ChatMessage, "add" | "remove">;

type Unchecked = Readonly<Partial<Record<keyof ChatMessage, unknown>>>;

interface Version {
  readonly input: ChatMessage;
  /** The number of times that the list contains the message. */
  count: number;
}

export class MessageList {
  /** The copies, in the app's order. */
  readonly #inputs: ChatMessage[] = [];
  /** The copies by message id. A messenger can deliver several versions of one message. */
  readonly #versions = new Map<string, readonly Version[]>();

  /** Replaces the list, and returns the changes to its set of messages. @throws TypeError, and then changes nothing. */
  replace(messages: readonly Unchecked[]): MessageChanges {
    if (!Array.isArray(messages))
      throw new TypeError("expected the messages to be an array of { id, author, text }");
    const inputs = this.#inputs;
    const shared = Math.min(messages.length, inputs.length);
    let start = 0;
    while (start < shared && isSame(messages[start], inputs[start]!)) start++;
    const { rest, gained, lost } = this.#align(messages, start);

    // Counting gains first keeps a moved message in the set.
    const changes = new Map<ChatMessage, "add" | "remove">();
    for (const position of gained) {
      const version = this.#findVersion(rest[position]!);
      if (version.count++ === 0) changes.set(version.input, "add");
      rest[position] = version.input;
    }
    for (const input of lost) if (this.#release(input)) changes.set(input, "remove");
    inputs.length = start + rest.length;
    for (let i = 0; i < rest.length; i++) inputs[start + i] = rest[i]!;
    return changes;
  }

  /**
   * Pairs the messages from `start` with their copies, in one pass. A message that it fails to pair is both lost and
   * gained, which only takes longer.
   *
   * @returns The new copies from `start`, the positions of the unpaired ones among them, and the unpaired old copies.
   */
  #align(messages: readonly Unchecked[], start: number) {
    const inputs = this.#inputs;
    const rest: ChatMessage[] = [];
    const gained: number[] = [];
    const lost: ChatMessage[] = [];
    let next = start;
    for (let i = start; i < messages.length; i++) {
      const message = messages[i]!;
      if (next < inputs.length && isSame(message, inputs[next]!)) {
        rest.push(inputs[next++]!);
        continue;
      }
      const copy = copyMessage(message);
      // A known id means that the messages before it were deleted, or that it was edited.
      if (this.#versions.has(copy.id))
        while (next < inputs.length && inputs[next]!.id !== copy.id) lost.push(inputs[next++]!);
      if (next < inputs.length && isSame(copy, inputs[next]!)) {
        rest.push(inputs[next++]!);
        continue;
      }
      gained.push(rest.length);
      rest.push(copy);
    }
    return { rest, gained, lost: lost.concat(inputs.slice(next)) };
  }

  /** Returns a message's version, which it creates if necessary. */
  #findVersion(input: ChatMessage): Version {
    const versions = this.#versions.get(input.id) ?? [];
    const known = versions.find((version) => isSame(input, version.input));
    if (known !== undefined) return known;
    const version = { input, count: 0 };
    this.#versions.set(input.id, [...versions, version]);
    return version;
  }

  /** Removes one occurrence of a message, and returns whether it was the last. */
  #release(input: ChatMessage): boolean {
    const version = this.#findVersion(input);
    if (--version.count > 0) return false;
    const others = this.#versions.get(input.id)?.filter((other) => other !== version) ?? [];
    if (others.length > 0) this.#versions.set(input.id, others);
    else this.#versions.delete(input.id);
    return true;
  }
}

function isSame({ id, author, text, address }: Unchecked, copy: ChatMessage): boolean {
  return (
    id === copy.id &&
    author === copy.author &&
    readText(text) === copy.text &&
    readAddress(address) === copy.address
  );
}

/** @throws TypeError */
function copyMessage({ id, author, text, address }: Unchecked): ChatMessage {
  if (typeof id !== "string" || typeof author !== "string")
    throw new TypeError(
      `expected a message's id and author to be strings, got ${typeof id} and ${typeof author}`,
    );
  return { id, author, text: readText(text), address: readAddress(address) };
}

/** The text comes from another user, so a wrong type makes only that message invalid. */
function readText(text: unknown): string {
  return typeof text === "string" ? text : "";
}

function readAddress(address: unknown): string | undefined {
  return typeof address === "string" ? address : undefined;
}

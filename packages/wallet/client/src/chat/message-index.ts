/** The set of one conversation's messages. No result depends on the order in which they were added. */
import {
  type AddressMessage,
  MAX_MESSAGE_LENGTH,
  type MessageInput,
  type Party,
  type PaymentMessage,
  type ReadMessage,
  type RequestMessage,
} from "@mobilecoin-ts/sdk/internal/values";
import type { MessageChanges } from "./message-list.ts";
import { compare, name, type Observer, TopicLists, Topics } from "./topics.ts";
import type { ChatMessage } from "./types.ts";

export interface Entry {
  readonly input: ChatMessage;
  readonly message: ReadMessage;
}

/** An address that a member has had. */
export interface Claim {
  readonly party: Party;
  readonly isSigned: boolean;
}

/** A member's claim, with the number of messages that show it. */
export interface Holder extends Claim {
  readonly member: string;
  count: number;
}

/** The callbacks that report what an added or removed message affects. */
interface IndexListener {
  /** Called with a bubble's id whenever it gains or loses a message. */
  readonly onBubble: (id: string) => void;
  /** Called with an address's hash whenever a member gains or loses a claim to it. */
  readonly onAddress: (hash: string) => void;
  /** Called with a request's id whenever the user's copy of that request is added or removed. */
  readonly onRequest: (requestId: bigint) => void;
}

/** The number of messages in one call to the wallet, which does nothing else during that call. */
const BATCH_SIZE = 200;

/** Returns the id of a message's bubble, if it has one. A payment is its output, whatever else its copies say. */
function nameBubble({ input, message }: Entry): string | undefined {
  if (message.kind === "unreadable") return name(message.kind, message.author, input.id);
  if (message.kind === "payment") return namePayment(message.author, message.output);
  if (message.kind !== "request") return undefined;
  return name(
    message.kind,
    message.author,
    message.to,
    message.name,
    message.amount.value,
    message.amount.tokenId,
  );
}

export function namePayment(author: string, output: string): string {
  return name("payment", author, output);
}

/** Returns the topic under which other bubbles find a message. */
function findTopic(message: ReadMessage): string | undefined {
  if (message.kind === "unreadable") return undefined;
  if (message.kind === "address") return name(message.kind, message.author);
  if (message.kind !== "payment") return name(message.kind, message.author, message.name);
  const { author, toAddress, requestId } = message;
  return requestId === undefined ? undefined : name("claim", author, toAddress.hash, requestId);
}

/** Returns the topic under which a repeated call finds the request of its idempotency key. */
function findKeyTopic(message: ReadMessage): string | undefined {
  if (message.kind !== "request" || message.keyHash === undefined) return undefined;
  return name("key", message.author, message.keyHash);
}

export class MessageIndex {
  readonly #user: string;
  readonly #listener: IndexListener;
  readonly #entries = new Map<ChatMessage, Entry>();
  readonly #lists = new TopicLists<Entry>();
  readonly #topics = new Topics();
  /** Each member's addresses, with the number of messages that show them with and without a proof. */
  readonly #addresses = new Map<string, Map<string, Holder>>();
  /** The claims by address hash. */
  readonly #holders = new TopicLists<Holder>();

  constructor(user: string, listener: IndexListener) {
    this.#user = user;
    this.#listener = listener;
  }

  /** Changes the set of messages. The new ones are passed to `read`. If it fails, the set is unchanged. */
  async apply(
    changes: MessageChanges,
    read: (inputs: readonly MessageInput[]) => Promise<readonly ReadMessage[]>,
  ): Promise<void> {
    const unread = [...changes.keys()].filter((input) => changes.get(input) === "add");
    const added: Entry[] = [];
    for (let start = 0; start < unread.length; start += BATCH_SIZE) {
      const batch = unread.slice(start, start + BATCH_SIZE);
      const messages = await read(batch.map(limitInput));
      for (const [i, message] of messages.entries()) added.push({ input: batch[i]!, message });
    }

    for (const [input, change] of changes)
      if (change === "remove") this.#change(this.#entries.get(input)!, change);
    for (const entry of added) this.#change(entry, "add");
  }

  #change(entry: Entry, change: "add" | "remove"): void {
    const { input, message } = entry;
    if (change === "add") this.#entries.set(input, entry);
    else this.#entries.delete(input);

    const bubble = nameBubble(entry);
    for (const topic of [bubble, findTopic(message), findKeyTopic(message)])
      if (topic !== undefined) this.#lists[change](topic, entry);
    if (bubble !== undefined) this.#listener.onBubble(bubble);
    if (message.kind === "unreadable") return;
    if (message.kind === "request" && message.author === this.#user) {
      this.#lists[change](name("own request", message.requestId), entry);
      this.#listener.onRequest(message.requestId);
    }

    const step = change === "add" ? 1 : -1;
    this.#countAddress(message.author, { party: message.from, isSigned: message.isSigned }, step);
    // The user's own messages remember a member's address, which a profile forgets when it is replaced.
    if (message.author === this.#user && "to" in message && message.toAddress !== undefined)
      this.#countAddress(message.to, { party: message.toAddress, isSigned: false }, step);
  }

  #countAddress(member: string, claim: Claim, step: number): void {
    const addresses = this.#addresses.get(member) ?? new Map<string, Holder>();
    const id = `${claim.party.hash} ${claim.isSigned}`;
    const known = addresses.get(id) ?? { ...claim, member, count: 0 };
    known.count += step;
    if (known.count > 0) addresses.set(id, known);
    else addresses.delete(id);
    if (addresses.size > 0) this.#addresses.set(member, addresses);
    else this.#addresses.delete(member);
    if (known.count !== (step > 0 ? 1 : 0)) return;
    this.#topics.fire(name("addresses", member));
    this.#topics.fire("members");
    this.#holders[step > 0 ? "add" : "remove"](claim.party.hash, known);
    this.#listener.onAddress(claim.party.hash);
  }

  listCopies(bubble: string, observer?: Observer): readonly Entry[] {
    return this.#lists.list(bubble, observer);
  }

  /** Returns the members who have an address, in a fixed order. */
  listMembers(observer: Observer): readonly string[] {
    this.#topics.observe("members", observer);
    return [...this.#addresses.keys()].sort(compare);
  }

  /** Returns every address that a member has had in this conversation. One may appear both with and without a proof. */
  listAddresses(member: string, observer?: Observer): readonly Claim[] {
    this.#topics.observe(name("addresses", member), observer);
    return [...(this.#addresses.get(member)?.values() ?? [])];
  }

  /** Returns the claims to the address with this hash. A member may appear both with and without a proof. */
  listHolders(hash: string, observer?: Observer): readonly Readonly<Holder>[] {
    return this.#holders.list(hash, observer);
  }

  /** Returns the members to whom the user has sent a request with this id, in a fixed order. */
  listAskedMembers(requestId: bigint, observer: Observer): readonly string[] {
    const copies = this.#list(name("own request", requestId), observer);
    return [...new Set(copies.flatMap((copy) => (copy.kind === "request" ? [copy.to] : [])))].sort(compare);
  }

  /** Returns a member's latest address message, which decides where to pay. */
  findAddress(member: string, observer?: Observer): AddressMessage | undefined {
    return this.listAddressMessages(member, observer).at(-1);
  }

  /** Returns a member's address messages, oldest first. */
  listAddressMessages(member: string, observer?: Observer): readonly AddressMessage[] {
    return this.#list(name("address", member), observer)
      .filter((message) => message.kind === "address")
      .sort((a, b) => compare(a.time, b.time) || compare(a.from.code, b.from.code));
  }

  /** Returns the copies of a member's request. */
  listRequests(requester: string, request: string, observer?: Observer): readonly RequestMessage[] {
    return this.#list(name("request", requester, request), observer).filter(
      (message) => message.kind === "request",
    );
  }

  /** Returns the requests that the user has sent with an idempotency key. */
  listKeyedRequests(keyHash: string): readonly RequestMessage[] {
    return this.#list(name("key", this.#user, keyHash), undefined).filter(
      (message) => message.kind === "request",
    );
  }

  /** Returns a member's payment messages that name a request. */
  listClaims(
    payer: string,
    { from, requestId }: RequestMessage,
    observer?: Observer,
  ): readonly PaymentMessage[] {
    return this.#list(name("claim", payer, from.hash, requestId), observer).filter(
      (message) => message.kind === "payment",
    );
  }

  hasEnded(kind: "decline" | "withdraw", author: string, request: string, observer?: Observer): boolean {
    return this.#list(name(kind, author, request), observer).length > 0;
  }

  #list(topic: string, observer: Observer | undefined): readonly ReadMessage[] {
    return this.#lists.list(topic, observer).map(({ message }) => message);
  }
}

/** Keeps an oversized text from being copied to the wallet. The empty string is just as invalid. */
function limitInput({ author, text, address }: ChatMessage): MessageInput {
  const limit = (value: string | undefined) => ((value?.length ?? 0) > MAX_MESSAGE_LENGTH ? "" : value);
  return { author, text: limit(text) ?? "", address: limit(address) };
}

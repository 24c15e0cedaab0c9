/** Acts as a user of the example's messenger from Node.js, without the app. */
import { randomUUID } from "node:crypto";
import { type Chat, type Conversation, openChat } from "@mobilecoin-ts/client";
import type { ChatBackend } from "../../testkit/react-native/chat-backend.ts";
import type { TestAccount } from "../../testkit/react-native/phone-devnet.ts";

/** The example's `DOMAIN`. */
const DOMAIN = "chat.example.org";

interface Profile {
  readonly name: string;
  readonly profile: readonly string[];
}

interface Inbox {
  readonly me: Profile;
  readonly contacts: readonly Profile[];
  readonly messages: readonly Record<"id" | "from" | "to" | "kind" | "content", string>[];
}

export function post(backend: ChatBackend, from: string, to: string, content: string, kind = "mobilecoin") {
  // A bubble appears at the copy with the lowest id, so these ids sort after the app's, and by time.
  return backend.call(from, "/messages", { nonce: `z${Date.now()}-${randomUUID()}`, to, kind, content });
}

/** Returns the kit's messages of one kind that a user has sent or received, oldest first. */
export async function listRelayed(backend: ChatBackend, user: string, kind: string): Promise<string[]> {
  const { messages } = await backend.call<Inbox>(user, "/inbox");
  return messages.map(({ content }) => content).filter((content) => content.includes(`"kind":"${kind}"`));
}

export class ScriptedContact {
  readonly #backend: ChatBackend;
  readonly #user: string;
  readonly #account: TestAccount;

  constructor(backend: ChatBackend, user: string, account: TestAccount) {
    this.#backend = backend;
    this.#user = user;
    this.#account = account;
  }

  /** Publishes the account's address, and returns its message. */
  publish(): Promise<string> {
    return this.inRoom(this.#user, async (_room, chat) => {
      const text = await chat.addressMessage();
      await this.#backend.call(this.#user, "/profile", { text });
      return text;
    });
  }

  /** Syncs, and runs `work` on the conversation with `contact`. */
  async inRoom<Result>(
    contact: string,
    work: (room: Conversation, chat: Chat) => Promise<Result> | Result,
  ): Promise<Result> {
    const { wallet } = this.#account;
    const send = (to: string, text: string) => post(this.#backend, this.#user, to, text);
    const chat = openChat(wallet, { domain: DOMAIN, user: this.#user, send });
    try {
      await wallet.sync();
      const { me, contacts, messages } = await this.#backend.call<Inbox>(this.#user, "/inbox");
      const profiles = [me, ...contacts].flatMap(({ name, profile }) =>
        profile.map((text, index) => ({ id: `/${name}/${index}`, author: name, text })),
      );
      const relayed = messages
        .filter(({ kind, from, to }) => kind === "mobilecoin" && (from === contact || to === contact))
        .map(({ id, from, content }) => ({ id, author: from, text: content }));
      return await work(await chat.read(contact, [...profiles, ...relayed]), chat);
    } finally {
      await chat.close();
    }
  }

  /** Sends a request, and returns its message. */
  async request(request: Parameters<Conversation["request"]>[0]): Promise<string> {
    await this.inRoom(request.to, (room) => room.request(request));
    const text = (await listRelayed(this.#backend, this.#user, "request")).at(-1);
    if (text === undefined) throw new Error("the backend did not relay the request");
    return text;
  }
}

/** Returns a message with some fields replaced. Its proof stays valid, because it covers only the author's address. */
export function edit(message: string, fields: Record<string, unknown>): string {
  return JSON.stringify({ ...JSON.parse(message), ...fields });
}

/** Returns a message's receipt or request code. */
export function readContent(message: string): string {
  return String(JSON.parse(message).content);
}

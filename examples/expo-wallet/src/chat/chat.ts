/** A minimal messenger. It stores each outgoing message first, and posts it until the backend lists it. */
import { randomUUID } from "expo-crypto";
import type { Backend, Inbox, Message } from "./backend";
import { readItems, writeItem } from "./storage";

const POLL_INTERVAL_MS = 1_000;

export class Chat {
  /** The payment address to publish in the user's profile. */
  address: string | undefined;
  readonly backend: Backend;
  private readonly outbox = new Map<string, Message>();
  private inbox: Inbox = { contacts: [], messages: [] };
  private state: Inbox & { error?: unknown } = this.inbox;
  private listener: (() => void) | undefined;

  private constructor(backend: Backend) {
    this.backend = backend;
  }

  static async open(backend: Backend): Promise<Chat> {
    const chat = new Chat(backend);
    for (const item of await readItems(`inbox/${backend.user}/`)) chat.inbox = JSON.parse(item);
    for (const item of await readItems(`outbox/${backend.user}/`)) {
      const message: Message = JSON.parse(item);
      chat.outbox.set(message.id, message);
    }
    chat.publish(undefined);
    return chat;
  }

  readonly read = () => this.state;

  /** Polls the backend for one subscriber. Returns an unsubscribe function. */
  readonly subscribe = (listener: () => void) => {
    this.listener = listener;
    let isActive = true;
    const poll = async () => {
      if (!isActive) return;
      await this.exchange().catch((error) => this.publish(error));
      setTimeout(poll, POLL_INTERVAL_MS);
    };
    void poll();
    return () => {
      isActive = false;
    };
  };

  send(to: string, kind: Message["kind"], content: string): Promise<void> {
    return this.store(this.createMessage(to, kind, content));
  }

  /** Stores a payment message that is not posted until `sendDraft` adds its receipt. */
  saveDraft(to: string, idempotencyKey: string): Promise<void> {
    return this.store({ ...this.createMessage(to, "payment", ""), idempotencyKey });
  }

  readonly sendDraft = (idempotencyKey: string, receipt: string): void => {
    const draft = [...this.outbox.values()].find((message) => message.idempotencyKey === idempotencyKey);
    // If the write fails, the draft remains, and the next launch sends it.
    if (draft) this.store({ ...draft, content: receipt }).catch((error) => this.publish(error));
  };

  private createMessage(to: string, kind: Message["kind"], content: string): Message {
    const from = this.backend.user;
    return { id: `${from}/${randomUUID()}`, from, to, time: Date.now(), kind, content };
  }

  private async store(message: Message): Promise<void> {
    await writeItem(`outbox/${message.id}`, JSON.stringify(message));
    this.outbox.set(message.id, message);
    this.publish(this.state.error);
  }

  private async exchange(): Promise<void> {
    // The stand-in backend loses its data when it restarts, so every poll repeats the address.
    if (this.address) await this.backend.publishAddress(this.address);
    for (const message of this.listUnsent()) if (message.content) await this.backend.post(message);
    const inbox = await this.backend.fetchInbox();
    if (JSON.stringify(inbox) === JSON.stringify(this.inbox) && this.state.error === undefined) return;
    await writeItem(`inbox/${this.backend.user}/`, JSON.stringify(inbox));
    this.inbox = inbox;
    this.publish(undefined);
  }

  private listUnsent(): Message[] {
    const sent = new Set(this.inbox.messages.map(({ id }) => id));
    return [...this.outbox.values()].filter(({ id }) => !sent.has(id)).sort(compareTimes);
  }

  private publish(error: unknown): void {
    const relayed = this.inbox.messages.map((message) => ({ ...this.outbox.get(message.id), ...message }));
    const messages = [...relayed, ...this.listUnsent()].sort(compareTimes);
    this.state = { contacts: this.inbox.contacts, messages, error };
    this.listener?.();
  }
}

const compareTimes = (first: Message, second: Message) => first.time - second.time;

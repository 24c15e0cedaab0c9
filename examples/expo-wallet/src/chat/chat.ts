/** A minimal messenger. It stores each outgoing message first, and posts it until the backend lists it. */
import { randomUUID } from "expo-crypto";
import type { Backend, Inbox, Message } from "./backend";
import { readItems, writeItem } from "./storage";

const POLL_INTERVAL_MS = 1_000;

interface State extends Inbox {
  /** Whether the last poll succeeded, so that the newest messages are loaded. */
  isCurrent: boolean;
  error?: unknown;
}

export class Chat {
  readonly backend: Backend;
  private readonly outbox = new Map<string, Message>();
  private unsent: Message[] = [];
  private inbox: Inbox;
  private state: State;
  private listener: (() => void) | undefined;

  private constructor(backend: Backend) {
    this.backend = backend;
    this.inbox = { me: { name: backend.user, profile: [] }, contacts: [], messages: [] };
    this.state = { ...this.inbox, isCurrent: false };
  }

  static async open(backend: Backend): Promise<Chat> {
    const chat = new Chat(backend);
    for (const item of await readItems(`received/${backend.user}/`)) chat.inbox = JSON.parse(item);
    await chat.loadOutbox();
    chat.publish();
    return chat;
  }

  readonly read = () => this.state;

  /** Polls the backend for one subscriber. Returns an unsubscribe function. */
  readonly subscribe = (listener: () => void) => {
    this.listener = listener;
    let isActive = true;
    const poll = async () => {
      if (!isActive) return;
      await this.exchange().then(() => this.report(undefined), this.report);
      setTimeout(poll, POLL_INTERVAL_MS);
    };
    void poll();
    return () => {
      isActive = false;
    };
  };

  /** Resolves when the message is stored, so that a restart cannot lose it. */
  async send(to: string, kind: Message["kind"], content: string): Promise<void> {
    const from = this.backend.user;
    const message = { id: `${from}/${randomUUID()}`, from, to, time: Date.now(), kind, content };
    await writeItem(`sent/${message.id}`, JSON.stringify(message));
    this.outbox.set(message.id, message);
    this.publish();
  }

  /** Adds the stored messages that are not in memory, which another tab may have written. */
  private async loadOutbox(): Promise<void> {
    for (const item of await readItems(`sent/${this.backend.user}/`)) {
      const message: Message = JSON.parse(item);
      if (!this.outbox.has(message.id)) this.outbox.set(message.id, message);
    }
  }

  /** Posts and fetches messages. If nothing has changed, its cost does not depend on their number. */
  private async exchange(): Promise<void> {
    for (const message of this.unsent) await this.backend.post(message);
    const inbox = await this.backend.fetchInbox(this.inbox.version);
    if (inbox === null) return;
    await writeItem(`received/${this.backend.user}/`, JSON.stringify(inbox));
    await this.loadOutbox();
    this.inbox = inbox;
    this.publish();
  }

  /** Notifies the subscriber of an error or its end, unless the previous poll had the same result. */
  private readonly report = (error: unknown): void => {
    const isCurrent = error === undefined;
    if (isCurrent === this.state.isCurrent && String(error) === String(this.state.error)) return;
    this.state = { ...this.state, isCurrent, error };
    this.listener?.();
  };

  private publish(): void {
    const sent = new Set(this.inbox.messages.map(({ id }) => id));
    this.unsent = [...this.outbox.values()].filter(({ id }) => !sent.has(id)).sort(compareTimes);
    const messages = [...this.inbox.messages, ...this.unsent].sort(compareTimes);
    this.state = { ...this.state, ...this.inbox, messages };
    this.listener?.();
  }
}

const compareTimes = (first: Message, second: Message) => first.time - second.time;

/**
 * Reads and writes Matrix rooms. It calls `/sync` itself, because `startClient` advances its token whether or not the
 * bot has stored the events, and drops those that a limited timeline leaves out.
 */
import { createHash } from "node:crypto";
import { unescape as decodeUrlPart } from "node:querystring";
import {
  createClient,
  type IContent,
  type IRoomEvent,
  type ISyncResponse,
  type ITimeline,
  type MatrixClient,
  MatrixError,
  Method,
  MsgType,
} from "matrix-js-sdk";
import type { Batch, Message } from "./books.ts";

/** The event type whose `text` is a string from `openChat`. The members' apps must use the same one. */
const PAYMENT_EVENT = "org.example.mobilecoin";

/** A banned user can no longer page back, so the last sync should include as much as possible. */
const SYNC_FILTER = JSON.stringify({ room: { include_leave: true, timeline: { limit: 100 } } });

/** The SDK would otherwise log every request. */
const logger = {
  trace() {},
  debug() {},
  info() {},
  warn: console.warn,
  error: console.error,
  getChild: () => logger,
};

/** Returns a transaction id with which the homeserver recognizes a retry. Synapse remembers it for 24 hours. */
function createTransactionId(subject: string): string {
  return createHash("sha256").update(subject).digest("hex");
}

/** Returns whether the homeserver has rejected a request for a reason that a retry will not change. */
export function isRejection(error: unknown): boolean {
  return error instanceof MatrixError && [400, 403, 404].includes(error.httpStatus ?? 0);
}

export class Matrix {
  readonly #client: MatrixClient;
  readonly #user: string;

  constructor(baseUrl: string, userId: string, accessToken: string) {
    this.#client = createClient({ baseUrl, userId, accessToken, logger, localTimeoutMs: 60_000 });
    this.#user = userId;
  }

  /** Sends a string from `openChat`. The homeserver responds only after it has stored the event. */
  async send(room: string, text: string): Promise<void> {
    await this.#sendEvent(room, PAYMENT_EVENT, { text }, text);
  }

  /** Replies with a notice, to which other bots must not respond. */
  async reply({ id, room }: Message, body: string): Promise<void> {
    const relation = { "m.in_reply_to": { event_id: id } };
    const content = { msgtype: MsgType.Notice, body, "m.relates_to": relation };
    await this.#sendEvent(room, "m.room.message", content, id);
  }

  /** Waits for the events after `since`, and accepts invitations. A room that is new or rejoined is read from its start. */
  async readBatch(since: string | undefined, knownRooms: readonly string[], waitMs: number): Promise<Batch> {
    const query = { since, filter: SYNC_FILTER, timeout: String(waitMs), set_presence: "offline" };
    const response = await this.#client.http.authedRequest<Partial<ISyncResponse> & { next_batch: string }>(
      Method.Get,
      "/sync",
      query,
    );
    for (const room of Object.keys(response.rooms?.invite ?? {})) await this.#join(room);

    const { join = {}, leave = {} } = response.rooms ?? {};
    const rooms = Object.entries({ ...leave, ...join });
    const parts = [];
    for (const [room, { timeline }] of rooms) {
      const to = knownRooms.includes(room) ? since : undefined;
      let events = await this.#readBackward(room, timeline, to);
      // No sync has delivered the events from the bot's absence.
      if (to !== undefined && events.some((event) => this.#isOwnJoin(event)))
        events = await this.#readBackward(room, timeline, undefined);
      parts.push(this.#sortEvents(room, events, room in join));
    }
    return {
      token: response.next_batch,
      rooms: rooms.map(([room]) => room),
      messages: parts.flatMap(({ messages }) => messages),
      commands: parts.flatMap(({ commands }) => commands),
      replies: parts.flatMap(({ replies }) => replies),
    };
  }

  /** Returns the payment messages, commands and replies among a room's events, which must be newest first. */
  #sortEvents(room: string, events: readonly IRoomEvent[], isMemberNow: boolean) {
    const messages: Message[] = [];
    const commands: Message[] = [];
    const replies: { command: string; text: string }[] = [];
    let isMember = isMemberNow;
    for (const event of events) {
      const { type, content, event_id: id, sender: author } = event;
      if (this.#isOwnMembership(event)) isMember = event.unsigned?.prev_content?.membership === "join";
      // A redacted event has no content, and fails these checks.
      if (type === PAYMENT_EVENT && typeof content.text === "string")
        messages.push({ id, room, author, text: content.text });
      if (type !== "m.room.message" || typeof content.body !== "string") continue;

      const command = content["m.relates_to"]?.["m.in_reply_to"]?.event_id;
      if (author === this.#user && typeof command === "string") replies.push({ command, text: content.body });
      // Commands from the bot's absence were not meant for it, but addresses from that time still count.
      const text = isMember && author !== this.#user ? readCommand(content.body, content) : undefined;
      if (text !== undefined) commands.push({ id, room, author, text });
    }
    return { messages, commands: commands.reverse(), replies };
  }

  /** Returns a timeline's events, newest first, and then the older ones back to the token `to`. */
  async #readBackward(room: string, timeline: ITimeline | undefined, to: string | undefined) {
    const events: IRoomEvent[] = timeline?.events.toReversed() ?? [];
    let from = timeline?.limited || to === undefined ? timeline?.prev_batch : undefined;
    try {
      // Only a missing `end` marks the last page. An empty page does not.
      while (from) {
        const page = await this.#client.http.authedRequest<{ chunk: IRoomEvent[]; end?: string }>(
          Method.Get,
          `/rooms/${encodeURIComponent(room)}/messages`,
          { dir: "b", from, to, limit: "100" },
        );
        events.push(...page.chunk);
        from = page.end;
      }
    } catch (error) {
      // A ban must not hold up the other rooms. The bot reads the rest if it joins again.
      if (!(error instanceof MatrixError && error.httpStatus === 403)) throw error;
      console.warn(`Cannot read all of ${room}: ${error.message}`);
    }
    return events;
  }

  /** Sends an event directly. The SDK's `sendEvent` has one queue for all rooms, and fails all of it after one rejection. */
  async #sendEvent(room: string, type: string, content: IContent, subject: string): Promise<void> {
    const path = `/rooms/${encodeURIComponent(room)}/send/${type}/${createTransactionId(subject)}`;
    await this.#client.http.authedRequest(Method.Put, path, undefined, content);
  }

  async #join(room: string): Promise<void> {
    try {
      await this.#client.joinRoom(room);
    } catch (error) {
      // A room that cannot be joined must not hold up the others.
      if (!(error instanceof MatrixError) || error.isRateLimitError()) throw error;
      console.warn(`Cannot join ${room}: ${error.message}`);
    }
  }

  /** The sender of a kick or a ban is the moderator, so only the state key names the member. */
  #isOwnMembership(event: IRoomEvent): boolean {
    return event.type === "m.room.member" && "state_key" in event && event.state_key === this.#user;
  }

  /** A change of the display name is also a `join`, whose previous membership is `join` too. */
  #isOwnJoin(event: IRoomEvent): boolean {
    const wasMember = event.unsigned?.prev_content?.membership === "join";
    return this.#isOwnMembership(event) && event.content.membership === "join" && !wasMember;
  }
}

/** Returns a message's command, if it is one. In a tip, the user id replaces a mention. */
function readCommand(body: string, content: IContent): string | undefined {
  const relation = content["m.relates_to"];
  // An edit is a new event with a new id, so treating it as a command would tip twice.
  if (content.msgtype !== MsgType.Text || relation?.rel_type === "m.replace") return undefined;
  // Older apps start a reply with a quotation of the original message.
  const isReply = relation?.["m.in_reply_to"] !== undefined;
  const text = isReply ? body.replace(/^(> .*\n)+\n?/, "") : body;
  if (!/^!(start|deposit|balance|tip|withdraw)(\s|$)/.test(text)) return undefined;
  if (!text.startsWith("!tip")) return text;

  const hasHtml = content.format === "org.matrix.custom.html" && typeof content.formatted_body === "string";
  const html: string = hasHtml ? content.formatted_body.replace(/^<mx-reply>.*<\/mx-reply>/s, "") : "";
  if (/<a\s/.test(html)) return readPill(html) ?? text;

  // `m.mentions` does not say where a mention is. It also lists users in a note, and the author of a quoted message.
  const mentions: unknown = content["m.mentions"]?.user_ids;
  const amount = /^!tip\s+(?!@\S+:)[^\d\s]\D*\s(\d[\d.]*\s*\p{L}+)\s*$/u.exec(text)?.[1];
  const isClear = Array.isArray(mentions) && mentions.length === 1 && !isReply && amount !== undefined;
  return isClear && typeof mentions[0] === "string" ? `!tip ${mentions[0]} ${amount}` : text;
}

/**
 * Returns the tip whose recipient is a pill, the link that an app inserts for a mention. The amount is read after the
 * link, because a display name can contain spaces, numbers or another user's id.
 */
function readPill(html: string): string | undefined {
  const pattern = /^\s*(?:<p>)?!tip\s+<a\s[^>]*?href=["']([^"']*)["'][^>]*>(.*?)<\/a>(.*)/s;
  const [, link, label = "", rest = ""] = pattern.exec(html.replaceAll("&nbsp;", " ")) ?? [];
  if (link === undefined) return undefined;
  const name = /^(?:https:\/\/matrix\.to\/#\/(?:@|%40)|matrix:u\/)([^/?\s]+)(?:\?|$)/.exec(link)?.[1];
  const user = name && `@${decodeUrlPart(name)}`;
  const namesOtherUser = /^@\S+:/.test(label) && label !== user;
  // The bot's reply to a tip without a recipient explains how to name one.
  if (user === undefined || /\s/.test(user) || namesOtherUser) return "!tip";
  return `!tip ${user} ${rest
    .replace(/<[^>]*>/g, " ")
    .replace(/^[:,]?\s*/, "")
    .trim()}`;
}

/**
 * Reads and writes Matrix rooms. It calls `/sync` itself, because `startClient` advances its token whether or not the
 * bot has stored the events, and drops those that a limited timeline leaves out.
 */
import { createHash } from "node:crypto";
import {
  createClient,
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

declare module "matrix-js-sdk" {
  interface TimelineEvents {
    [PAYMENT_EVENT]: { text: string };
  }
}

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
    await this.#client.sendEvent(room, PAYMENT_EVENT, { text }, createTransactionId(text));
  }

  /** Replies with a notice, to which other bots must not respond. */
  async reply({ id, room }: Message, body: string): Promise<void> {
    const relation = { "m.in_reply_to": { event_id: id } };
    const content = { msgtype: MsgType.Notice, body, "m.relates_to": relation } as const;
    await this.#client.sendMessage(room, content, createTransactionId(id));
  }

  /** Waits for the events after `since`, and accepts invitations. A room that is not yet known is read from its start. */
  async readBatch(since: string | undefined, knownRooms: readonly string[], waitMs: number): Promise<Batch> {
    const query = { since, timeout: String(waitMs), set_presence: "offline" };
    const response = await this.#client.http.authedRequest<Partial<ISyncResponse> & { next_batch: string }>(
      Method.Get,
      "/sync",
      query,
    );
    for (const room of Object.keys(response.rooms?.invite ?? {})) await this.#join(room);

    const joined = response.rooms?.join ?? {};
    const messages: Message[] = [];
    const commands: Message[][] = [];
    for (const [room, { timeline }] of Object.entries(joined)) {
      const newestFirst: Message[] = [];
      let isMember = true;
      for await (const event of this.#readBackward(
        room,
        timeline,
        knownRooms.includes(room) ? since : undefined,
      )) {
        const { type, content, event_id: id, sender: author } = event;
        // Commands from before the bot joined were not meant for it, but addresses from that time still count.
        if (this.#isOwnJoin(event)) isMember = false;
        // A redacted event has no content, and fails both checks.
        if (type === PAYMENT_EVENT && typeof content.text === "string")
          messages.push({ id, room, author, text: content.text });
        else if (isMember && author !== this.#user && isCommand(event))
          newestFirst.push({ id, room, author, text: String(content.body) });
      }
      commands.push(newestFirst.reverse());
    }
    return { token: response.next_batch, rooms: Object.keys(joined), messages, commands: commands.flat() };
  }

  /** Yields a timeline's events, newest first, and then the older ones back to the token `to`. */
  async *#readBackward(room: string, timeline: ITimeline | undefined, to: string | undefined) {
    yield* timeline?.events.toReversed() ?? [];
    let from = timeline?.limited || to === undefined ? timeline?.prev_batch : undefined;
    // Only a missing `end` marks the last page. An empty page does not.
    while (from) {
      const page = await this.#client.http.authedRequest<{ chunk: IRoomEvent[]; end?: string }>(
        Method.Get,
        `/rooms/${encodeURIComponent(room)}/messages`,
        { dir: "b", from, to, limit: "100" },
      );
      yield* page.chunk;
      from = page.end;
    }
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

  /** A change of the display name is also a `join`, whose previous membership is `join` too. */
  #isOwnJoin({ type, sender, content, unsigned }: IRoomEvent): boolean {
    if (type !== "m.room.member" || sender !== this.#user) return false;
    return content.membership === "join" && unsigned?.prev_content?.membership !== "join";
  }
}

/** An edit is a new event with a new id, so treating it as a command would tip twice. */
function isCommand({ type, content }: IRoomEvent): boolean {
  if (type !== "m.room.message" || content.msgtype !== MsgType.Text) return false;
  if (content["m.relates_to"]?.rel_type === "m.replace") return false;
  return (
    typeof content.body === "string" && /^!(start|deposit|balance|tip|withdraw)(\s|$)/.test(content.body)
  );
}

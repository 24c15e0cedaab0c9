import { CHAT_USERS } from "../world/parties.ts";
import type { World } from "../world/world.ts";
import { parseFields } from "./oracle/read-facts.ts";
import type { ChatRecord, Message, Origin } from "./oracle/record.ts";

export const GROUP = "group";
export const ROOMS: ReadonlyMap<string, readonly string[]> = new Map([
  [GROUP, CHAT_USERS],
  ["direct", CHAT_USERS.slice(0, 2)],
]);

export function listRooms(user: string): string[] {
  return [...ROOMS].filter(([, members]) => members.includes(user)).map(([room]) => room);
}

interface Recipient {
  readonly user: string;
  deliver(room: string, message: Message): void;
}

/** A server that authenticates authors. While faults are active, it delays, repeats and drops deliveries. */
export class Messenger {
  readonly recipients: Recipient[] = [];
  readonly #world: World;
  readonly #record: ChatRecord;
  readonly #posts: { readonly room: string; readonly message: Message }[] = [];

  constructor(world: World, record: ChatRecord) {
    this.#world = world;
    this.#record = record;
  }

  list(room: string): Message[] {
    return this.#posts.filter((post) => post.room === room).map(({ message }) => message);
  }

  /** Accepts a message from a chat. */
  send({ account, store }: Origin, room: string, text: string): void {
    this.#record.originals.push({ account, store, room, text, blockCount: this.#world.ledger.blockCount });
    this.#post(room, account.user, text, "sends");
  }

  /** Lets a message's author post a changed copy, either as a new message or as a new version of the old one. */
  edit(): void {
    const { random } = this.#world;
    const { room, message } = this.#pickPost();
    const fields = parseFields(message.text);
    if (fields === undefined) return;
    const other = parseFields(this.#pickPost().message.text);
    const changes = [
      { note: "edited" },
      { time: Number(fields.time) + random.below(20_000) - 10_000 },
      { own: other?.own },
      { requestId: other?.requestId },
      { proof: other?.proof },
      { fromAddress: other?.fromAddress, proof: other?.proof },
      other?.kind === fields.kind ? { content: other?.content } : {},
    ];
    const text = JSON.stringify({ ...fields, ...random.pick(changes) });
    this.#record.counts.edited++;
    const id = random.once(2) ? message.id : undefined;
    this.#post(
      room,
      message.author,
      random.once(8) ? text.slice(0, -9) : text,
      `edits ${message.id} into`,
      id,
    );
  }

  /** Lets any member post a message again in any room, either unchanged or with the member's own address and proof. */
  forward(): void {
    const { random } = this.#world;
    const { message } = this.#pickPost();
    const [room, members] = random.pick([...ROOMS]);
    const author = random.pick(members);
    const original = this.#record.originals.findLast(({ account }) => account.user === author);
    const { fromAddress, proof } = parseFields(original?.text ?? "") ?? {};
    const text = random.once(2)
      ? message.text
      : JSON.stringify({ ...parseFields(message.text), fromAddress, proof });
    this.#record.counts.forwarded++;
    this.#post(room, author, text, `forwards ${message.id} as`);
  }

  /** Prefers payments and requests, which address messages would otherwise outnumber. */
  #pickPost() {
    const { random } = this.#world;
    const others = this.#posts.filter(({ message }) => parseFields(message.text)?.kind !== "address");
    return random.pick(others.length === 0 || random.once(4) ? this.#posts : others);
  }

  #post(room: string, author: string, text: string, verb: string, id = `m${this.#posts.length + 1}`): void {
    const world = this.#world;
    const message = { id, author, text };
    this.#posts.push({ room, message });
    world.log(author, `${verb} ${id} (${parseFields(text)?.kind}) in ${room}`);
    for (const recipient of this.recipients.filter(({ user }) => ROOMS.get(room)?.includes(user))) {
      if (!world.faults.isActive) {
        recipient.deliver(room, message);
        continue;
      }
      const copies = world.random.pick([0, 1, 1, 1, 1, 1, 1, 2]);
      if (copies === 0) this.#record.counts.dropped++;
      for (let i = 0; i < copies; i++)
        void world.sleepUpTo(world.random.pick([1, 1, 20])).then(() => recipient.deliver(room, message));
    }
  }
}

export function shuffle<T>({ random }: World, items: readonly T[]): T[] {
  const ranked = items.map((item) => ({ item, rank: random.u32() }));
  return ranked.sort((a, b) => a.rank - b.rank).map(({ item }) => item);
}

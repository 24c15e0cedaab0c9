import { CHAT_USERS } from "../world/parties.ts";
import type { World } from "../world/world.ts";
import { parseFields } from "./oracle/read-facts.ts";
import type { ChatRecord, Message, Origin } from "./oracle/record.ts";

export const GROUP = "group";
export const DIRECT = "direct";
/** The id under which one of the users' recovery phrases is restored. It sorts before every other id. */
export const RESTORED_USER = "ada";
export const ROOMS: ReadonlyMap<string, readonly string[]> = new Map([
  [GROUP, [...CHAT_USERS, RESTORED_USER]],
  [DIRECT, CHAT_USERS.slice(0, 2)],
  ["restored", [RESTORED_USER, ...CHAT_USERS.slice(1, 2)]],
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

  /** Accepts a message from a chat. A request sometimes loses its `toAddress`, as if its author did not know that address. */
  send(origin: Origin, room: string, written: string, isUnsigned: boolean): void {
    const { random, ledger } = this.#world;
    const fields = { ...parseFields(written) };
    if (fields.kind === "request" && random.once(2)) delete fields.toAddress;
    if (isUnsigned) {
      delete fields.proof;
      this.#record.counts.unsignedMessages++;
    }
    const text = JSON.stringify(fields);
    this.#record.originals.push({ ...origin, room, text, blockCount: ledger.blockCount });
    const address = isUnsigned ? String(fields.fromAddress) : undefined;
    this.#post(room, { author: origin.user, text, address }, "sends");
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
      { ...message, text: random.once(8) ? text.slice(0, -9) : text },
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
    const original = this.#record.originals.findLast(({ user }) => user === author);
    const { fromAddress, proof } = parseFields(original?.text ?? "") ?? {};
    const text = random.once(2)
      ? message.text
      : JSON.stringify({ ...parseFields(message.text), fromAddress, proof });
    this.#record.counts.forwarded++;
    this.#post(room, { author, text }, `forwards ${message.id} as`);
  }

  /** Lets a member list any address as a former one, without a proof. The server reports it without checking it. */
  copyAddress(): void {
    const { random } = this.#world;
    const [room, members] = random.pick([...ROOMS]);
    const address = parseFields(random.pick(this.#record.originals).text)?.fromAddress;
    if (typeof address !== "string") throw new Error("a chat wrote a message without an address");
    const text = JSON.stringify({ mobilecoin: 1, kind: "address", time: 0, fromAddress: address });
    this.#record.counts.copiedAddresses++;
    this.#post(room, { author: random.pick(members), text, address }, "copies an address into");
  }

  /** Prefers payments and requests, which address messages would otherwise outnumber. */
  #pickPost() {
    const { random } = this.#world;
    const others = this.#posts.filter(({ message }) => parseFields(message.text)?.kind !== "address");
    return random.pick(others.length === 0 || random.once(4) ? this.#posts : others);
  }

  #post(room: string, content: Omit<Message, "id">, verb: string, id = `m${this.#posts.length + 1}`): void {
    const world = this.#world;
    const { author, text, address } = content;
    const message = { id, author, text, address };
    this.#posts.push({ room, message });
    world.log(
      author,
      `${verb} ${id} (${address === undefined ? "" : "unsigned "}${parseFields(text)?.kind}) in ${room}`,
    );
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

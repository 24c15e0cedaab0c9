/**
 * Every entry has a key from outside the bot: a deposit has its output's id, and a transfer has its command's event id.
 * Balances are sums of those entries, so reading a room or the ledger again changes nothing.
 */
import { DatabaseSync } from "node:sqlite";

const SCHEMA = `
  CREATE TABLE IF NOT EXISTS sync (id INTEGER PRIMARY KEY, token TEXT);
  CREATE TABLE IF NOT EXISTS rooms (id TEXT PRIMARY KEY);
  CREATE TABLE IF NOT EXISTS messages (id TEXT PRIMARY KEY, room TEXT, author TEXT, text TEXT);
  CREATE INDEX IF NOT EXISTS messages_by_room ON messages (room);
  CREATE TABLE IF NOT EXISTS commands (
    id TEXT PRIMARY KEY, room TEXT, author TEXT, text TEXT, reply TEXT, is_done INTEGER DEFAULT 0
  );
  CREATE INDEX IF NOT EXISTS open_commands ON commands (is_done) WHERE NOT is_done;
  CREATE TABLE IF NOT EXISTS deposits (id TEXT PRIMARY KEY, user TEXT, value INTEGER);
  CREATE TABLE IF NOT EXISTS posted_replies (command TEXT PRIMARY KEY, text TEXT);
  -- The payments that were reported to the operator. A value or a token id can exceed SQLite's signed integers.
  CREATE TABLE IF NOT EXISTS reports (id TEXT PRIMARY KEY, value TEXT, token TEXT, hint TEXT);
  -- Values are in picoMOB. A withdrawal is a transfer without a payee, and its value is 0 once it is refunded.
  CREATE TABLE IF NOT EXISTS transfers (id TEXT PRIMARY KEY, payer TEXT, payee TEXT, value INTEGER, fee INTEGER);
  CREATE VIEW IF NOT EXISTS entries AS
    SELECT user, value FROM deposits
    UNION ALL SELECT payee, value FROM transfers WHERE payee IS NOT NULL
    UNION ALL SELECT payer, -value - fee FROM transfers`;

/** A payment message or a command. Its id is the Matrix event's. */
export interface Message {
  readonly id: string;
  readonly room: string;
  readonly author: string;
  readonly text: string;
}

/** Everything that happened between two sync tokens. */
export interface Batch {
  readonly token: string;
  readonly rooms: readonly string[];
  readonly messages: readonly Message[];
  /** Each room's commands, oldest first. */
  readonly commands: readonly Message[];
  /** The bot's own replies, each with its command's id. */
  readonly replies?: readonly { readonly command: string; readonly text: string }[];
}

/** A payment to the bot's wallet. Its id is its output's. */
export interface Payment {
  readonly id: string;
  readonly amount: { readonly value: bigint; readonly tokenId: bigint };
  /** What is known about the payer. */
  readonly hint: string;
}

/** The result of a command, which is stored before the bot acts on it. */
export interface Decision {
  readonly reply: string;
  readonly transfer?: { readonly payee: string | null; readonly value: bigint; readonly fee: bigint };
}

function toMessage({ id, room, author, text }: Record<string, unknown>): Message {
  return { id: String(id), room: String(room), author: String(author), text: String(text) };
}

export class Books {
  readonly #database: DatabaseSync;

  constructor(path: string) {
    this.#database = new DatabaseSync(path, { readBigInts: true, timeout: 5000 });
    this.#database.exec(SCHEMA);
  }

  readToken(): string | undefined {
    return this.#database.prepare("SELECT token FROM sync").get()?.token?.toString();
  }

  /** Stores a batch together with its token, so that a crash cannot skip an event. */
  saveBatch({ token, rooms, messages, commands, replies = [] }: Batch): void {
    const addRoom = this.#database.prepare("INSERT OR IGNORE INTO rooms VALUES (?)");
    const columns = "(id, room, author, text) VALUES (:id, :room, :author, :text)";
    const addMessage = this.#database.prepare(`INSERT OR IGNORE INTO messages ${columns}`);
    const addCommand = this.#database.prepare(`INSERT OR IGNORE INTO commands ${columns}`);
    const addReply = this.#database.prepare("INSERT OR IGNORE INTO posted_replies VALUES (:command, :text)");
    this.#transact(() => {
      for (const room of rooms) addRoom.run(room);
      for (const message of messages) addMessage.run({ ...message });
      for (const command of commands) addCommand.run({ ...command });
      for (const reply of replies) addReply.run(reply);
      this.#database.prepare("REPLACE INTO sync VALUES (1, ?)").run(token);
    });
  }

  listRooms(): string[] {
    const rows = this.#database.prepare("SELECT id FROM rooms").all();
    return rows.map(({ id }) => String(id));
  }

  listMessages(room: string): Message[] {
    return this.#database.prepare("SELECT * FROM messages WHERE room = ?").all(room).map(toMessage);
  }

  listOpenCommands(): Message[] {
    const rows = this.#database.prepare("SELECT * FROM commands WHERE NOT is_done ORDER BY rowid").all();
    return rows.map(toMessage);
  }

  creditOnce(deposits: readonly { id: string; user: string; value: bigint }[]): void {
    const insert = this.#database.prepare("INSERT OR IGNORE INTO deposits VALUES (:id, :user, :value)");
    this.#transact(() => {
      for (const deposit of deposits) insert.run(deposit);
    });
  }

  /** Stores the payments that are neither credited nor stored yet, and returns them. */
  addUncredited(payments: readonly Payment[]): Payment[] {
    const insert = this.#database.prepare(
      "INSERT OR IGNORE INTO reports SELECT :id, :value, :token, :hint WHERE :id NOT IN (SELECT id FROM deposits)",
    );
    const add = ({ id, amount, hint }: Payment) =>
      insert.run({ id, value: String(amount.value), token: String(amount.tokenId), hint }).changes > 0;
    return this.#transact(() => payments.filter(add));
  }

  listUncredited(): Payment[] {
    const rows = this.#database
      .prepare("SELECT * FROM reports WHERE id NOT IN (SELECT id FROM deposits)")
      .all();
    return rows.map(({ id, value, token, hint }) => {
      const amount = { value: BigInt(String(value)), tokenId: BigInt(String(token)) };
      return { id: String(id), amount, hint: String(hint) };
    });
  }

  /** Credits a reported payment under its own id, so that no room can credit it again, and returns its value. */
  creditByHand(id: string, user: string): bigint {
    return this.#transact(() => {
      const amount = this.listUncredited().find((payment) => payment.id === id)?.amount;
      if (amount === undefined) throw new Error(`payment ${id} is unknown or already credited; check its id`);
      if (amount.tokenId !== 0n)
        throw new Error(`payment ${id} is not in MOB; return it from the wallet instead`);
      const findUser =
        "SELECT 1 FROM messages WHERE author = :user UNION SELECT 1 FROM commands WHERE author = :user";
      if (this.#database.prepare(findUser).get({ user }) === undefined)
        throw new Error(
          `the bot has no message from ${user}; check the id, or ask that user to send !balance`,
        );
      this.#database.prepare("INSERT INTO deposits VALUES (?, ?, ?)").run(id, user, amount.value);
      return amount.value;
    });
  }

  /** Returns the sum of all balances. */
  readTotal(): bigint {
    return BigInt(
      String(this.#database.prepare("SELECT sum(value) AS total FROM entries").get()?.total ?? 0),
    );
  }

  readBalance(user: string): bigint {
    const row = this.#database.prepare("SELECT sum(value) AS total FROM entries WHERE user = ?").get(user);
    return BigInt(String(row?.total ?? 0));
  }

  isDecided(id: string): boolean {
    return (
      this.#database.prepare("SELECT 1 FROM commands WHERE id = ? AND reply NOTNULL").get(id) !== undefined
    );
  }

  /** Returns the bot's reply to a command, if a sync has delivered one. */
  findPostedReply(id: string): string | undefined {
    return this.#database
      .prepare("SELECT text FROM posted_replies WHERE command = ?")
      .get(id)
      ?.text?.toString();
  }

  /** Returns a command's stored reply. If it has none, calls `decide` and stores the result in the same transaction. */
  decideOnce({ id, author }: Message, decide: () => Decision): string {
    return this.#transact(() => {
      const stored = this.#database.prepare("SELECT reply FROM commands WHERE id = ?").get(id)?.reply;
      if (typeof stored === "string") return stored;
      const { reply, transfer } = decide();
      if (transfer !== undefined)
        this.#database
          .prepare("INSERT INTO transfers VALUES (:id, :author, :payee, :value, :fee)")
          .run({ id, author, ...transfer });
      this.#database.prepare("UPDATE commands SET reply = ? WHERE id = ?").run(reply, id);
      return reply;
    });
  }

  /** Returns the value that a command has withdrawn from the books, if any. */
  findWithdrawal(id: string): bigint | "refunded" | undefined {
    const row = this.#database.prepare("SELECT value FROM transfers WHERE id = ? AND payee IS NULL").get(id);
    if (typeof row?.value !== "bigint") return undefined;
    return row.value === 0n ? "refunded" : row.value;
  }

  /** Returns a withdrawal's value to its payer. The fee stays, because the cancellation has cost one too. */
  refund(id: string): void {
    this.#database.prepare("UPDATE transfers SET value = 0 WHERE id = ? AND payee IS NULL").run(id);
  }

  finish(id: string): void {
    this.#database.prepare("UPDATE commands SET is_done = 1 WHERE id = ?").run(id);
  }

  #transact<Result>(work: () => Result): Result {
    this.#database.exec("BEGIN IMMEDIATE");
    try {
      const result = work();
      this.#database.exec("COMMIT");
      return result;
    } catch (error) {
      if (this.#database.isTransaction) this.#database.exec("ROLLBACK");
      throw error;
    }
  }
}

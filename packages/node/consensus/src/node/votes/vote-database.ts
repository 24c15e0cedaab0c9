import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync, type SQLOutputValue, type StatementSync } from "node:sqlite";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { pathExists } from "@mobilecoin-ts/runtime/files";
import type { SlotVotes, VoteDisk } from "@mobilecoin-ts/scp/internal";
import type { ConsensusValue } from "../../messages/index.ts";
import { NodeError } from "../error.ts";
import type { CandidateBlock } from "../worker/block-maker.ts";
import { completeBasis } from "./block-rules.ts";
import { decodeBallots, encodeBallots, storedBlockCodec } from "./vote-codec.ts";
import { DATABASE_FILE } from "./vote-files.ts";

const FORMAT_VERSION = 1;

/** The version while a wait for lost votes is pending. Releases that would ignore the wait reject it. */
const WAITING_VERSION = 2;

/** On macOS, only `fullfsync` makes a write survive a power failure. */
const SETTINGS =
  "PRAGMA locking_mode = EXCLUSIVE; PRAGMA fullfsync = ON; PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL";

const SCHEMA = `
  BEGIN;
  CREATE TABLE slots (origin BLOB, slot INTEGER, basis TEXT, ballots BLOB, PRIMARY KEY (origin, slot)) STRICT;
  CREATE TABLE blocks (origin BLOB, slot INTEGER, position INTEGER, block BLOB, PRIMARY KEY (origin, slot, position)) STRICT;
  PRAGMA user_version = ${FORMAT_VERSION};
  COMMIT`;

const WAITS_SCHEMA =
  "CREATE TABLE IF NOT EXISTS waits (origin BLOB PRIMARY KEY, until TEXT, pending INTEGER) STRICT";

const QUERIES = {
  getWait: "SELECT until, pending FROM waits WHERE origin = ?",
  putWait: "INSERT OR REPLACE INTO waits VALUES (?, ?, ?)",
  findPendingWait: "SELECT 1 FROM waits WHERE pending",
  listSlots: "SELECT slot, basis, ballots FROM slots WHERE origin = ?",
  listBlocks: "SELECT block FROM blocks WHERE origin = ? AND slot = ? ORDER BY position",
  countBlocks: "SELECT count(*) AS count FROM blocks WHERE origin = ? AND slot = ?",
  putSlot: "INSERT OR REPLACE INTO slots VALUES (?, ?, ?, ?)",
  addBlock: "INSERT INTO blocks VALUES (?, ?, ?, ?)",
  deleteSlots: "DELETE FROM slots WHERE origin = ? AND slot < ?",
  deleteBlocks: "DELETE FROM blocks WHERE origin = ? AND slot < ?",
} as const;

type Votes = SlotVotes<ConsensusValue, CandidateBlock>;

/** The wait of a node that has lost its votes. */
export interface StoredWait {
  /** The first slot in which the node may vote, or undefined if it is not known yet. */
  readonly until: bigint | undefined;
  readonly isPending: boolean;
}

export interface VoteDatabaseOptions {
  readonly directory: string;
  /** The id of the ledger's origin block. Votes on other chains are ignored but kept, in case the ledger is the wrong one. */
  readonly originId: Uint8Array;
  /** Whether to create the directory if it is missing. Otherwise, it is treated as empty. */
  readonly create: boolean;
  /** Called when votes are durable, before `write` returns. */
  readonly afterWrite?: () => void;
}

/** A node's stored votes, in an SQLite file that only one process can open. Methods throw NodeError `Votes`. */
export class VoteDatabase implements VoteDisk<ConsensusValue, CandidateBlock>, Disposable {
  readonly #options: VoteDatabaseOptions;
  readonly #database: DatabaseSync;
  readonly #statements = new Map<string, StatementSync>();

  constructor(options: VoteDatabaseOptions) {
    this.#options = options;
    const { directory, create } = options;
    const path = join(directory, DATABASE_FILE);
    let database: DatabaseSync | undefined;
    try {
      // The blocks in it are private until they are externalized.
      if (create) mkdirSync(directory, { recursive: true, mode: 0o700 });
      database = new DatabaseSync(create || pathExists(path) ? path : ":memory:");
      database.exec(SETTINGS);
      const version = database.prepare("PRAGMA user_version").get()?.user_version;
      if (version === 0) database.exec(SCHEMA);
      else if (version !== FORMAT_VERSION && version !== WAITING_VERSION)
        throw new Error(
          `expected format version ${FORMAT_VERSION} or ${WAITING_VERSION}, got ${version} from a later release`,
        );
      database.exec(WAITS_SCHEMA);
      this.#database = database;
    } catch (cause) {
      database?.close();
      throw explainFailure("open", directory, cause);
    }
  }

  read(): readonly Votes[] {
    const { directory, originId } = this.#options;
    try {
      return this.#prepare("listSlots")
        .all(originId)
        .map(({ slot, basis, ballots }) => {
          if (typeof slot !== "bigint" || typeof basis !== "string")
            throw new TypeError("a slot is incomplete");
          const blocks = this.#prepare("listBlocks").all(originId, slot);
          return {
            slotIndex: slot,
            basis: completeBasis(basis),
            ballots: decodeBallots(requireBytes(ballots)),
            blocks: blocks.map(({ block }) => storedBlockCodec.decode(requireBytes(block))),
          };
        });
    } catch (cause) {
      throw explainFailure("read", directory, cause);
    }
  }

  write({ slotIndex, basis, ballots, blocks }: Votes, oldestSlot: bigint): void {
    const { originId, afterWrite } = this.#options;
    this.#transact(() => {
      this.#prepare("deleteSlots").run(originId, oldestSlot);
      this.#prepare("deleteBlocks").run(originId, oldestSlot);
      this.#prepare("putSlot").run(originId, slotIndex, basis, encodeBallots(ballots));
      const storedCount = Number(this.#prepare("countBlocks").get(originId, slotIndex)?.count);
      for (const [position, block] of [...blocks.entries()].slice(storedCount))
        this.#prepare("addBlock").run(originId, slotIndex, position, storedBlockCodec.encode(block));
    });
    afterWrite?.();
  }

  /** Returns the pending or finished wait, or undefined if the node has never had one. */
  readWait(): StoredWait | undefined {
    const { directory, originId } = this.#options;
    try {
      const row = this.#prepare("getWait").get(originId);
      return (
        row && {
          until: typeof row.until === "string" ? BigInt(row.until) : undefined,
          isPending: row.pending !== 0n,
        }
      );
    } catch (cause) {
      throw explainFailure("read", directory, cause);
    }
  }

  writeWait({ until, isPending }: StoredWait): void {
    this.#transact(() => {
      // A faulty peer can report a height that does not fit in an SQLite integer.
      this.#prepare("putWait").run(this.#options.originId, until?.toString() ?? null, Number(isPending));
      const isWaiting = this.#prepare("findPendingWait").get() !== undefined;
      this.#database.exec(`PRAGMA user_version = ${isWaiting ? WAITING_VERSION : FORMAT_VERSION}`);
    });
  }

  #transact(change: () => void): void {
    try {
      this.#database.exec("BEGIN IMMEDIATE");
      change();
      this.#database.exec("COMMIT");
    } catch (cause) {
      if (this.#database.isTransaction) this.#database.exec("ROLLBACK");
      throw explainFailure("write", this.#options.directory, cause);
    }
  }

  [Symbol.dispose](): void {
    this.#database.close();
  }

  #prepare(name: keyof typeof QUERIES): StatementSync {
    let statement = this.#statements.get(name);
    if (statement === undefined) {
      statement = this.#database.prepare(QUERIES[name]);
      statement.setReadBigInts(true);
      this.#statements.set(name, statement);
    }
    return statement;
  }
}

function requireBytes(value: SQLOutputValue | undefined): Uint8Array {
  if (!(value instanceof Uint8Array)) throw new TypeError("a record is missing");
  return value;
}

function explainFailure(action: string, directory: string, cause: unknown): NodeError {
  return new NodeError(
    "Votes",
    `cannot ${action} the node's votes in ${directory}: ${reasonOf(cause)}; check that the disk has space, that the directory is writable and that no other node uses it; deleting the votes can fork the chain, so first read docs/operators/restarts.md`,
    { cause },
  );
}

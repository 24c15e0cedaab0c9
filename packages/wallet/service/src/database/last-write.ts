import { existsSync } from "node:fs";
import { join } from "node:path";
import { utf8 } from "@mobilecoin-ts/crypto";
import { formatJson, readJson, struct, text, u64 } from "@mobilecoin-ts/documents";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import { writeFileAtomically } from "@mobilecoin-ts/runtime/files";

/** A position in a database's history. */
export interface WritePosition {
  /** A random id, which changes only if an operator accepts lost writes. */
  readonly history: string;
  /** The lease version at which a record was last written. */
  readonly version: bigint;
}

const POSITION = struct<WritePosition>({ history: ["history", text], version: ["version", u64] });

/**
 * The latest write that this machine has seen in the database. It is stored in the service's directory, so that a
 * failover to a lagging replica is detected even if the service restarts during the outage.
 */
export class LastWrite {
  readonly #file: string;
  readonly #saves = new TaskQueue();
  #position: WritePosition;

  /** @throws DocumentError if the stored file is damaged. */
  constructor(directory: string) {
    this.#file = join(directory, "last-database-write.json");
    this.#position = existsSync(this.#file)
      ? readJson(readTextFile(this.#file), POSITION)
      : { history: "", version: 0n };
  }

  get position(): WritePosition {
    return this.#position;
  }

  /** Returns whether a database at this position lacks a write that this machine has seen. */
  isAheadOf({ history, version }: WritePosition): boolean {
    return history === this.#position.history && version < this.#position.version;
  }

  advance(position: WritePosition): void {
    if (!this.isAheadOf(position)) this.#position = position;
  }

  /** Stores the position. @throws The file system's error. */
  save(): Promise<void> {
    return this.#saves.run(() =>
      writeFileAtomically(this.#file, utf8(formatJson(POSITION.write(this.#position)))),
    );
  }
}

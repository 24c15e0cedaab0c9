import { existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { syncDirectory, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";

export const DATABASE_FILE = "votes.sqlite";

/** An operator's permission to vote on the block that follows `blockId` (hex), despite lost votes. */
interface Waiver {
  readonly blockId: string;
  /** Whether the database was already missing. Otherwise, the waiver does not cover a later loss of that database. */
  readonly followsLoss: boolean;
}

/** The files that accompany a node's vote database: its mark and any waiver. Methods throw the system's errors. */
export class VoteFiles {
  readonly directory: string;
  readonly #mark: string;
  readonly #waiver: string;

  constructor(sealedKeyPath: string, originId: Uint8Array) {
    this.directory = `${sealedKeyPath}.votes`;
    this.#mark = `${sealedKeyPath}.voted-${bytesToHex(originId)}`;
    this.#waiver = join(this.directory, "waiver");
  }

  /** Whether the node has ever voted on this chain. The mark is outside the directory, so that it can outlive the votes. */
  get isMarked(): boolean {
    return existsSync(this.#mark);
  }

  /** Writes the mark durably, unless it exists. */
  mark(): void {
    if (!this.isMarked) writeFileAtomicallySync(this.#mark, "");
  }

  /** Leaves a waiver for the node, which may be running and holding the database's lock. */
  writeWaiver(blockId: Uint8Array): void {
    mkdirSync(this.directory, { recursive: true, mode: 0o700 });
    const database = existsSync(join(this.directory, DATABASE_FILE)) ? "present" : "missing";
    writeFileAtomicallySync(this.#waiver, `${bytesToHex(blockId)} ${database}\n`);
  }

  /** Deletes the waiver durably and then returns it, so that it applies at most once. Returns undefined if there is none. */
  async takeWaiver(): Promise<Waiver | undefined> {
    if (!existsSync(this.#waiver)) return undefined;
    const [blockId = "", database] = readFileSync(this.#waiver, "utf8").trim().split(" ");
    rmSync(this.#waiver);
    await syncDirectory(this.directory);
    return { blockId, followsLoss: database === "missing" };
  }
}

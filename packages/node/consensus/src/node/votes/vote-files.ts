import { mkdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { pathExists, syncDirectory, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";

export const DATABASE_FILE = "votes.sqlite";

/** An operator's permission to vote on the block that follows `blockId` (hex), despite lost votes. */
interface Waiver {
  readonly blockId: string;
  /** Whether the database was already missing. Otherwise, the waiver does not cover a later loss of that database. */
  readonly followsLoss: boolean;
}

/** A node's decision on a waiver. */
interface WaiverResult {
  /** The reason why the node discarded the waiver, or undefined if it applied it. */
  readonly objection: string | undefined;
  /** The peers whose ledgers the node could not compare before it applied the waiver. */
  readonly silentPeers?: readonly string[];
}

const APPLIED = "applied";

const locateVotes = (sealedKeyPath: string): string => `${sealedKeyPath}.votes`;

/** Returns whether a node has run with this sealed key file. An enclave upgrade replaces that file, but not the votes. */
export function hasStartedBefore(sealedKeyPath: string): boolean {
  return pathExists(sealedKeyPath) || pathExists(locateVotes(sealedKeyPath));
}

/** The files that accompany a node's vote database: its mark and any waiver. Methods throw the system's errors. */
export class VoteFiles {
  readonly directory: string;
  readonly #mark: string;
  readonly #waiver: string;
  readonly #waiverResult: string;

  constructor(sealedKeyPath: string, originId: Uint8Array) {
    this.directory = locateVotes(sealedKeyPath);
    this.#mark = `${sealedKeyPath}.voted-${bytesToHex(originId)}`;
    this.#waiver = join(this.directory, "waiver");
    this.#waiverResult = join(this.directory, "waiver-result");
  }

  /** Whether the node has ever voted on this chain. The mark is outside the directory, so that it can outlive the votes. */
  get isMarked(): boolean {
    return pathExists(this.#mark);
  }

  get hasDatabase(): boolean {
    return pathExists(join(this.directory, DATABASE_FILE));
  }

  /** Whether there is a waiver that the node has not taken yet. */
  get hasWaiver(): boolean {
    return pathExists(this.#waiver);
  }

  /** Writes the mark durably, unless it exists. */
  mark(): void {
    if (!this.isMarked) writeFileAtomicallySync(this.#mark, "");
  }

  /** Leaves a waiver for the node, which may be running and holding the database's lock. */
  writeWaiver(blockId: Uint8Array): void {
    mkdirSync(this.directory, { recursive: true, mode: 0o700 });
    rmSync(this.#waiverResult, { force: true });
    const database = this.hasDatabase ? "present" : "missing";
    writeFileAtomicallySync(this.#waiver, `${bytesToHex(blockId)} ${database}\n`);
  }

  /** Deletes the waiver durably and then returns it, so that it applies at most once. Returns undefined if there is none. */
  async takeWaiver(): Promise<Waiver | undefined> {
    if (!this.hasWaiver) return undefined;
    const [blockId = "", database] = readFileSync(this.#waiver, "utf8").trim().split(" ");
    // The node may have decided on an earlier waiver since this one was written.
    rmSync(this.#waiverResult, { force: true });
    rmSync(this.#waiver);
    await syncDirectory(this.directory);
    return { blockId, followsLoss: database === "missing" };
  }

  /** Leaves the node's decision for the command that wrote the waiver. */
  writeWaiverResult({ objection, silentPeers = [] }: WaiverResult): void {
    writeFileAtomicallySync(this.#waiverResult, `${objection ?? [APPLIED, ...silentPeers].join(" ")}\n`);
  }

  /** Returns the node's decision on the latest waiver, or undefined if there is none yet. */
  readWaiverResult(): WaiverResult | undefined {
    if (this.hasWaiver || !pathExists(this.#waiverResult)) return undefined;
    const text = readFileSync(this.#waiverResult, "utf8").trim();
    const [first, ...silentPeers] = text.split(" ");
    return first === APPLIED ? { objection: undefined, silentPeers } : { objection: text };
  }
}

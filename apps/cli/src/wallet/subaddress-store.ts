import { mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { DEFAULT_SUBADDRESS, FIRST_RESERVED_SUBADDRESS } from "@mobilecoin-ts/account";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { UserError } from "@mobilecoin-ts/operations";
import { pathExists, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";

/** A subaddress that the user has created, with its optional name. */
export interface StoredSubaddress {
  readonly index: bigint;
  readonly name: string | undefined;
}

/** The subaddresses that every command searches, even for an account that was just restored from its recovery phrase. */
export const STANDARD_SUBADDRESSES = { from: 0n, to: 100n } as const;

const FILE = /^(\d{1,19})\.json$/;

/** The pattern for a valid subaddress name: a single line that is neither a number nor a path. */
const NAME = /^(?!\d+$)[^\p{C}\p{Zl}\p{Zp}/]{1,64}$/u;

/**
 * Records an account's subaddresses and their names. Each subaddress is stored in a small file named after its index,
 * so two processes can never create the same subaddress.
 */
export class SubaddressStore {
  readonly #directory: string;

  constructor(directory: string) {
    this.#directory = directory;
  }

  /** Returns the recorded indices in ascending order. */
  indices(): readonly bigint[] {
    if (!pathExists(this.#directory)) return [];
    return readdirSync(this.#directory)
      .flatMap((file) => FILE.exec(file)?.[1] ?? [])
      .map(BigInt)
      .sort((a, b) => (a < b ? -1 : 1));
  }

  list(): readonly StoredSubaddress[] {
    return this.indices().map((index) => ({ index, name: this.#nameOf(index) }));
  }

  /** Returns the first index above `highest` that is not recorded. */
  findUnused(highest: bigint): bigint {
    const usedIndices = new Set(this.indices());
    let index = highest + 1n;
    while (usedIndices.has(index)) index++;
    return index;
  }

  /**
   * Records a new subaddress. Returns false if another command has recorded its index first.
   *
   * @throws UserError if the name is invalid or in use
   */
  create(index: bigint, name: string | undefined): boolean {
    this.requireFree(name);
    return this.#write(index, name);
  }

  /** Records a subaddress that the user requested by index. */
  note(index: bigint): void {
    if (index !== DEFAULT_SUBADDRESS) this.#write(index, undefined);
  }

  /**
   * Returns the index of a subaddress that is specified by name or number.
   *
   * @throws UserError if the name is unknown or the index is reserved
   */
  find(text: string): bigint {
    if (/^\d+$/.test(text)) {
      const index = BigInt(text);
      if (index < FIRST_RESERVED_SUBADDRESS) return index;
      throw new UserError(`${text} is not a subaddress that can receive payments`, {
        advice: `use an index below ${FIRST_RESERVED_SUBADDRESS}`,
      });
    }
    const stored = this.list();
    const found = stored.find(({ name }) => name === text);
    if (found !== undefined) return found.index;
    const names = stored.flatMap(({ name }) => name ?? []);
    throw new UserError(`there is no subaddress "${text}"`, {
      advice: names.length === 0 ? "use its index" : `use its index, or one of: ${names.join(", ")}`,
    });
  }

  /** Checks a name for a new subaddress. @throws UserError if the name is invalid or in use */
  requireFree(name: string | undefined): void {
    if (name === undefined) return;
    if (!NAME.test(name) || name.trim() !== name) {
      throw new UserError(`"${name}" is not a valid subaddress name`, {
        advice: "use up to 64 characters, with no / and at least one non-digit",
      });
    }
    const conflict = this.list().find((stored) => stored.name === name);
    if (conflict === undefined) return;
    throw new UserError(`subaddress ${conflict.index} is already named "${name}"`, {
      advice: "choose another name; nothing was changed",
    });
  }

  /** Records a subaddress and returns whether it is new. */
  #write(index: bigint, name: string | undefined): boolean {
    const path = join(this.#directory, `${index}.json`);
    try {
      mkdirSync(this.#directory, { recursive: true, mode: 0o700 });
      return writeFileAtomicallySync(path, `${JSON.stringify({ name })}\n`, {
        secret: true,
        exclusive: true,
      });
    } catch (cause) {
      throw new UserError(`cannot save the subaddress to ${path}`, {
        cause,
        advice: "check that you can write to the directory",
      });
    }
  }

  /** Returns a subaddress's name, if it has one. If its file is unreadable, the index still counts as used. */
  #nameOf(index: bigint): string | undefined {
    try {
      const note: unknown = JSON.parse(readTextFile(join(this.#directory, `${index}.json`)));
      const name = typeof note === "object" && note !== null && "name" in note ? note.name : undefined;
      return typeof name === "string" ? name : undefined;
    } catch {
      return undefined;
    }
  }
}

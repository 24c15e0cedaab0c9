import { access, readdir, readFile, rm } from "node:fs/promises";
import { join, resolve } from "node:path";
import { syncDirectory, writeFileAtomically } from "@mobilecoin-ts/runtime/files";
import { SdkError } from "../error.ts";
import { rejectExtraArguments } from "../known-fields.ts";
import { preventProxy } from "../prevent-proxy.ts";
import { makeDisposable } from "../store/disposable-store.ts";
import { requireStoreName, type Store } from "../store/store.ts";
import { DirectoryLock } from "./directory-lock.ts";
import { diskFailure } from "./disk-failure.ts";

const EXTENSION = ".record";
const LMDB_FILE = "data.mdb";

/**
 * Returns a store that uses one file per record in a directory, which is the usual choice for Node.js.
 *
 * Files are replaced atomically. Several processes or containers can share the store if the file system supports locks.
 * If the directory holds an `lmdbStore` instead, the methods throw `StoreUnavailable`.
 *
 * @param directory The directory's path. Use a separate one for each network.
 * @returns The store to pass to `openWallet`. Close it after the wallet, or declare it with `await using`.
 * @example
 * ```ts
 * import { openWallet, testnet } from "@mobilecoin-ts/client";
 * import { fileStore } from "@mobilecoin-ts/client/files";
 *
 * declare const mnemonic: string; // The recovery phrase.
 *
 * await using store = fileStore("./wallet-data");
 * await using wallet = await openWallet({ network: testnet, account: mnemonic, store });
 * await wallet.sync();
 * ```
 */
export function fileStore(directory: string): Store & AsyncDisposable;
export function fileStore(directory: string, ...extra: unknown[]): Store & AsyncDisposable {
  rejectExtraArguments("fileStore(directory)", extra);
  return makeDisposable(new FileStore(resolve(directory)));
}

class FileStore implements Store {
  readonly #directory: string;
  readonly #lock: DirectoryLock;
  #isFormatChecked = false;

  constructor(directory: string) {
    preventProxy(this, "FileStore");
    this.#directory = directory;
    this.#lock = new DirectoryLock(directory);
  }

  async get(name: string): Promise<Uint8Array | undefined> {
    requireStoreName(name);
    if (!this.#isFormatChecked) await this.#checkFormat();
    try {
      const { buffer, byteOffset, length } = await readFile(this.#path(name));
      return new Uint8Array(buffer, byteOffset, length);
    } catch (cause) {
      if (isMissing(cause)) return undefined;
      throw diskFailure(this.#directory, cause);
    }
  }

  async update(
    name: string,
    change: (current: Uint8Array | undefined) => Uint8Array | undefined,
  ): Promise<Uint8Array | undefined> {
    requireStoreName(name);
    return this.#lock.run(async () => {
      const current = await this.get(name);
      const next = change(current);
      if (next !== undefined) await this.#write(name, next);
      else if (current !== undefined) await this.#remove(name);
      return next;
    });
  }

  async names(prefix: string): Promise<readonly string[]> {
    if (!this.#isFormatChecked) await this.#checkFormat();
    return (await this.#listFiles())
      .filter((file) => file.startsWith(prefix) && file.endsWith(EXTENSION))
      .map((file) => file.slice(0, -EXTENSION.length))
      .filter((name) => name.startsWith(prefix))
      .sort();
  }

  close(): Promise<void> {
    return this.#lock.close();
  }

  #listFiles(): Promise<string[]> {
    return readdir(this.#directory).catch((cause): string[] => {
      if (isMissing(cause)) return [];
      throw diskFailure(this.#directory, cause);
    });
  }

  /** Throws for an LMDB store, which would look like a wallet without pending payments. */
  async #checkFormat(): Promise<void> {
    // Listing a long history is slow, so look for the database first.
    const hasDatabase = await access(join(this.#directory, LMDB_FILE)).then(
      () => true,
      (cause) => {
        if (isMissing(cause)) return false;
        throw diskFailure(this.#directory, cause);
      },
    );
    if (hasDatabase && !(await this.#listFiles()).some((file) => file.endsWith(EXTENSION))) {
      throw new SdkError(
        "StoreUnavailable",
        `${this.#directory} contains an LMDB database, which fileStore cannot read: open it with lmdbStore from mobilecoin-ts/sdk/files, or use another directory`,
        { data: { folder: this.#directory } },
      );
    }
    this.#isFormatChecked = true;
  }

  #path(name: string): string {
    return join(this.#directory, name + EXTENSION);
  }

  async #write(name: string, bytes: Uint8Array): Promise<void> {
    try {
      await writeFileAtomically(this.#path(name), bytes, { secret: true });
    } catch (cause) {
      throw diskFailure(this.#directory, cause);
    }
  }

  async #remove(name: string): Promise<void> {
    try {
      await rm(this.#path(name));
      await syncDirectory(this.#directory);
    } catch (cause) {
      throw diskFailure(this.#directory, cause);
    }
  }
}

function isMissing(error: unknown): boolean {
  return error instanceof Error && "code" in error && error.code === "ENOENT";
}

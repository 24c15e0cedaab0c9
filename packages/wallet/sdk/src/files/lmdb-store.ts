import { resolve } from "node:path";
import { utf8 } from "@mobilecoin-ts/crypto";
import type { Environment } from "@mobilecoin-ts/ledger-store";
import { CodedError } from "@mobilecoin-ts/runtime";
import { toPlainBytes } from "@mobilecoin-ts/runtime/internal";
import { SdkError } from "../error.ts";
import { rejectExtraArguments } from "../known-fields.ts";
import { preventProxy } from "../prevent-proxy.ts";
import { makeDisposable } from "../store/disposable-store.ts";
import { requireStoreName, type Store } from "../store/store.ts";
import { DirectoryLock } from "./directory-lock.ts";
import { diskFailure } from "./disk-failure.ts";

/** The name of the store's only LMDB table. Its presence identifies an LMDB environment as a wallet store. */
const TABLE = "wallet_records";

/** An upper bound for range scans. This character sorts after every character that is allowed in a record name. */
const AFTER_NAMES = "\x7f";

/**
 * Returns a store backed by an LMDB environment in a dedicated directory.
 *
 * It suits thousands of payments, and many processes on one machine can share it. It requires the native module of the
 * `lmdb` package; if that is unavailable, use `fileStore`.
 *
 * @param directory The directory's path. Use a separate one for each network.
 * @returns The store to pass to `openWallet`. Close it after the wallet, or declare it with `await using`.
 * @example
 * ```ts
 * import { openWallet, testnet } from "mobilecoin-ts/sdk";
 * import { lmdbStore } from "mobilecoin-ts/sdk/files";
 *
 * declare const mnemonic: string; // The recovery phrase.
 *
 * await using store = lmdbStore("./wallet-db");
 * await using wallet = await openWallet({ network: testnet, account: mnemonic, store });
 * await wallet.sync();
 * ```
 */
export function lmdbStore(directory: string): Store & AsyncDisposable;
export function lmdbStore(directory: string, ...extra: unknown[]): Store & AsyncDisposable {
  rejectExtraArguments("lmdbStore(directory)", extra);
  return makeDisposable(new LmdbStore(resolve(directory)));
}

interface Opened {
  readonly root: Environment;
  readonly records: Omit<Environment, "openDB">;
}

/** Opens the record table in a directory. Throws LedgerError or any error from `lmdb`. */
export async function openRecords(
  directory: string,
  { readOnly }: { readonly readOnly: boolean },
): Promise<Opened> {
  const { openEnvironment } = await import("@mobilecoin-ts/ledger-store");
  const root = openEnvironment(directory, { readOnly, maxTables: 1, mark: TABLE });
  return { root, records: root.openDB({ name: TABLE, keyEncoding: "binary", encoding: "binary" }) };
}

class LmdbStore implements Store {
  readonly #directory: string;
  /** The lock that serializes writes. LMDB has its own lock, but waiting for that one would block the thread. */
  readonly #lock: DirectoryLock;
  #opened: Promise<Opened> | undefined;

  constructor(directory: string) {
    preventProxy(this, "LmdbStore");
    this.#directory = directory;
    this.#lock = new DirectoryLock(directory);
  }

  async get(name: string): Promise<Uint8Array | undefined> {
    requireStoreName(name);
    return this.#run(({ root, records }) => {
      // Without a reset, the read could see a snapshot that is a few milliseconds old.
      root.resetReadTxn();
      return plain(records.get(utf8(name)));
    });
  }

  async update(
    name: string,
    change: (current: Uint8Array | undefined) => Uint8Array | undefined,
  ): Promise<Uint8Array | undefined> {
    requireStoreName(name);
    const key = utf8(name);
    const step =
      ({ root, records }: Opened) =>
      async () => {
        // Commit synchronously. If the disk is full, a background commit would crash the process.
        const committed = root.transactionSync(() => {
          let next: Uint8Array | undefined;
          try {
            next = change(plain(records.get(key)));
          } catch (error) {
            return { error };
          }
          if (next === undefined) records.removeSync(key);
          else records.putSync(key, next);
          return { next };
        });
        await root.flushed;
        return committed;
      };
    const outcome = await this.#run((opened) =>
      this.#lock.run(step(opened)).catch(async (error: unknown) => {
        // LMDB reports the first write to a full disk as a generic I/O error.
        const { explainFailedWrite } = await import("@mobilecoin-ts/ledger-store");
        explainFailedWrite(this.#directory, error);
        throw error;
      }),
    );
    if ("error" in outcome) throw outcome.error;
    return outcome.next;
  }

  async names(prefix: string): Promise<readonly string[]> {
    return this.#run(({ root, records }) => {
      root.resetReadTxn();
      const range = { start: utf8(prefix), end: utf8(prefix + AFTER_NAMES) };
      return Array.from(records.getKeys(range), (key) => new TextDecoder().decode(key));
    });
  }

  async close(): Promise<void> {
    await this.#lock.close();
    const opened = this.#opened;
    this.#opened = undefined;
    await (await opened?.catch(() => undefined))?.root.close();
  }

  async #run<T>(work: (opened: Opened) => T | Promise<T>): Promise<T> {
    try {
      this.#opened ??= this.#lock.run(() => this.#open());
      return await work(await this.#opened);
    } catch (cause) {
      throw this.#failure(cause);
    }
  }

  async #open(): Promise<Opened> {
    try {
      return await openRecords(this.#directory, { readOnly: false });
    } catch (cause) {
      this.#opened = undefined;
      throw cause;
    }
  }

  #failure(cause: unknown): SdkError {
    const codedError = cause instanceof CodedError ? cause : undefined;
    const code = codedError?.code;
    const options = { cause, data: { folder: this.#directory } };
    if (code === "Corrupt" || /MDB_(CORRUPTED|PAGE_NOTFOUND|INVALID)/.test(String(cause))) {
      return new SdkError(
        "StoreDamaged",
        `the wallet store in ${this.#directory} is damaged: restore it from a backup, or check the outcome of any pending payments and then move the directory away so that the wallet rescans`,
        options,
      );
    }
    if (code === "VersionIncompatible") {
      return new SdkError(
        "StoreTooNew",
        `the wallet store in ${this.#directory} uses the data format of a different LMDB version: update the application, or use another directory`,
        options,
      );
    }
    if (code === "ForeignDatabase" || code === "CannotLock") {
      return new SdkError("StoreUnavailable", codedError?.message ?? "", options);
    }
    return diskFailure(this.#directory, cause);
  }
}

/** Returns a plain `Uint8Array` view of a Node.js `Buffer`. */
function plain(bytes: Uint8Array | undefined): Uint8Array | undefined {
  return bytes && toPlainBytes(bytes);
}

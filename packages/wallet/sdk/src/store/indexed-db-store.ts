import { reasonOf } from "@mobilecoin-ts/runtime";
import { isBytes } from "@mobilecoin-ts/runtime/internal";
import { requireType } from "../check-options.ts";
import { SdkError } from "../error.ts";
import { rejectExtraArguments } from "../known-fields.ts";
import { preventProxy } from "../prevent-proxy.ts";
import { makeDisposable } from "./disposable-store.ts";
import { requireStoreName, type Store } from "./store.ts";

/** The version of the database schema: a single table keyed by record name. Records are versioned separately. */
const DATABASE_VERSION = 1;
const TABLE = "records";

/**
 * The error names that browsers report if a large record's backing file is lost. The store reads such a record as
 * empty, so that the wallet treats it as damaged.
 */
const LOST_RECORD_ERRORS = ["NotReadableError", "NotFoundError"];
const LOST = new Error("the browser has lost the record");

/**
 * Returns a store backed by the browser's IndexedDB, which all pages and workers of an origin share.
 *
 * Unless `navigator.storage.persist()` was granted, browsers may evict the database when space is low, and Safari
 * evicts it after seven days without a visit.
 *
 * @param name The name of the database, which must not be used for anything else.
 * @returns The store to pass to `openWallet`. Close it after the wallet, or declare it with `await using`.
 * @example
 * ```ts
 * import { indexedDbStore, openWallet, testnet } from "@mobilecoin-ts/client";
 *
 * declare const mnemonic: string; // The recovery phrase.
 *
 * await navigator.storage.persist();
 * const wallet = await openWallet({ network: testnet, account: mnemonic, store: indexedDbStore("wallet") });
 * ```
 */
export function indexedDbStore(name: string): Store & AsyncDisposable;
export function indexedDbStore(name: string, ...extra: unknown[]): Store & AsyncDisposable {
  rejectExtraArguments("indexedDbStore(name)", extra);
  requireType("indexedDbStore", "name", "string", name);
  return makeDisposable(new IndexedDbStore(name));
}

class IndexedDbStore implements Store {
  readonly #name: string;
  #connection: Promise<IDBDatabase> | undefined;
  /** The transactions that have not finished, each with the function that rejects its promise. */
  readonly #pending = new Map<IDBTransaction, (error: unknown) => void>();

  constructor(name: string) {
    preventProxy(this, "IndexedDbStore");
    this.#name = name;
  }

  async get(name: string): Promise<Uint8Array | undefined> {
    requireStoreName(name);
    let found: Uint8Array | undefined;
    try {
      await this.#transact("readonly", (records, giveUp) => {
        readRecord(records.get(name), giveUp, (bytes) => {
          found = bytes;
        });
      });
      return found;
    } catch (error) {
      if (error === LOST) return new Uint8Array(0);
      throw error;
    }
  }

  async update(
    name: string,
    change: (current: Uint8Array | undefined) => Uint8Array | undefined,
  ): Promise<Uint8Array | undefined> {
    requireStoreName(name);
    for (;;) {
      try {
        return await this.#update(name, change);
      } catch (error) {
        if (error !== LOST) throw error;
        await this.#transact("readwrite", (records) => records.put(new Uint8Array(0), name));
      }
    }
  }

  async #update(
    name: string,
    change: (current: Uint8Array | undefined) => Uint8Array | undefined,
  ): Promise<Uint8Array | undefined> {
    let next: Uint8Array | undefined;
    await this.#transact("readwrite", (records, giveUp) => {
      readRecord(records.get(name), giveUp, (current) => {
        next = change(current);
        if (next === undefined) records.delete(name);
        // If the value is a view of part of a buffer, copy it. Otherwise, the browser would store the entire underlying
        // buffer.
        else records.put(next.byteLength === next.buffer.byteLength ? next : next.slice(), name);
      });
    });
    return next;
  }

  async names(prefix: string): Promise<readonly string[]> {
    let names: readonly string[] = [];
    await this.#transact("readonly", (records) => {
      const request = records.getAllKeys(IDBKeyRange.bound(prefix, `${prefix}\uffff`));
      request.onsuccess = () => {
        names = request.result.map(String);
      };
    });
    return names;
  }

  async close(): Promise<void> {
    const connection = this.#connection;
    this.#connection = undefined;
    // The browser closes the connection after its last transaction finishes.
    (await connection?.catch(() => undefined))?.close();
  }

  /**
   * Runs `work` in a transaction. Calling `giveUp` aborts the transaction and rejects the promise with the given error.
   */
  async #transact(
    mode: "readonly" | "readwrite",
    work: (records: IDBObjectStore, giveUp: (error: unknown) => void) => void,
  ): Promise<void> {
    const transaction = await this.#begin(mode);
    return new Promise<void>((resolve, reject) => {
      this.#pending.set(transaction, reject);
      transaction.oncomplete = () => resolve();
      transaction.onabort = () => reject(this.#failure(transaction.error));
      work(transaction.objectStore(TABLE), (error) => {
        reject(error);
        transaction.abort();
      });
    }).finally(() => this.#pending.delete(transaction));
  }

  async #begin(mode: "readonly" | "readwrite"): Promise<IDBTransaction> {
    for (let attempt = 1; ; attempt++) {
      const database = await this.#connect();
      try {
        return database.transaction(TABLE, mode, { durability: "strict" });
      } catch (cause) {
        this.#connection = undefined;
        // Browsers may close a connection in a background page or after an internal error, so reconnect once.
        if (attempt > 1 || !isNamed(cause, "InvalidStateError")) throw this.#failure(cause);
      }
    }
  }

  #connect(): Promise<IDBDatabase> {
    if (this.#connection === undefined) {
      const connection = this.#open();
      const forget = () => {
        if (this.#connection === connection) this.#connection = undefined;
      };
      this.#connection = connection;
      connection.then((database) => {
        // The browser closed the connection, for example to clear site data. Its transactions may never fire an event.
        database.onclose = () => {
          forget();
          for (const [{ db }, reject] of this.#pending) {
            if (db === database) reject(this.#failure(new Error("the browser closed the connection")));
          }
        };
        // Another page is upgrading or deleting the database, and is blocked until this connection closes.
        database.onversionchange = () => {
          forget();
          database.close();
        };
      }, forget);
    }
    return this.#connection;
  }

  #open(): Promise<IDBDatabase> {
    return new Promise<IDBDatabase>((resolve, reject) => {
      if (globalThis.indexedDB === undefined) {
        const advice = "use fileStore in Node.js, or a custom store on other platforms";
        return reject(new SdkError("StoreUnavailable", `IndexedDB is not available: ${advice}`));
      }
      // This throws synchronously if the page is not allowed to use storage.
      const request = indexedDB.open(this.#name, DATABASE_VERSION);
      request.onupgradeneeded = () => request.result.createObjectStore(TABLE);
      request.onsuccess = () => resolve(request.result);
      request.onerror = () => reject(this.#failure(request.error));
      request.onblocked = () => {
        request.onsuccess = () => request.result.close();
        reject(
          new SdkError(
            "StoreUnavailable",
            `another page is blocking the database ${this.#name}: close the app's other tabs and retry`,
            { retryable: true },
          ),
        );
      };
    }).catch((cause) => {
      throw cause instanceof SdkError ? cause : this.#failure(cause);
    });
  }

  #failure(cause: unknown): SdkError {
    const database = `the database ${this.#name}`;
    const options = { cause, data: { database: this.#name } };
    if (isNamed(cause, "QuotaExceededError")) {
      return new SdkError(
        "StoreFull",
        `${database} exceeds this site's storage quota: free some space on the device or delete other data for this site, then retry`,
        { ...options, retryable: true },
      );
    }
    if (isNamed(cause, "VersionError")) {
      return new SdkError(
        "StoreTooNew",
        `${database} was created by a newer version of this app: reload the page to update`,
        options,
      );
    }
    if (isNamed(cause, "NotFoundError")) {
      return new SdkError(
        "StoreUnavailable",
        `${database} is used by another part of this site: choose a unique name for the wallet store`,
        options,
      );
    }
    if (isNamed(cause, "SecurityError")) {
      return new SdkError(
        "StoreUnavailable",
        `the browser is blocking storage for this page: allow cookies and site data for it, or open it in a normal window instead of a frame or a private window`,
        options,
      );
    }
    return new SdkError(
      "StoreUnavailable",
      `cannot access ${database} (${reasonOf(cause)}): reload the page; if that does not help, restart the browser or leave private browsing`,
      { ...options, retryable: true },
    );
  }
}

/** Passes the result of a read to `use` within the transaction. If `use` throws, the transaction is aborted. */
function readRecord(
  request: IDBRequest<unknown>,
  giveUp: (error: unknown) => void,
  use: (bytes: Uint8Array | undefined) => void,
): void {
  request.onsuccess = () => {
    const { result } = request;
    try {
      use(result === undefined || isBytes(result) ? result : new Uint8Array(0));
    } catch (error) {
      giveUp(error);
    }
  };
  request.onerror = () => {
    if (LOST_RECORD_ERRORS.some((name) => isNamed(request.error, name))) giveUp(LOST);
  };
}

function isNamed(error: unknown, name: string): boolean {
  return error instanceof Error && error.name === name;
}

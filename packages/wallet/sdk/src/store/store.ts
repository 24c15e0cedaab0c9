/**
 * A key-value store that one or more processes can use concurrently.
 *
 * Names have 1 to 128 characters: lowercase letters (`a-z`), digits, `.`, `_` and `-`. The caller owns any bytes that a
 * method returns. A store opens lazily on its first call. Its methods throw SdkError `StoreUnavailable`, `StoreFull`,
 * `StoreTooNew` or `StoreDamaged`.
 */
export interface Store {
  /**
   * Reads a record.
   *
   * @param name The record's name.
   * @returns The record's bytes, or undefined if it is absent.
   */
  get(name: string): Promise<Uint8Array | undefined>;

  /**
   * Updates a record atomically with respect to all users of the store. The change is durable when the promise
   * resolves.
   *
   * @param name The record's name.
   * @param change Receives the current value and returns the new one; undefined means that the record is absent. It may
   * run more than once. If it throws, nothing is changed and `update` rejects with that error.
   * @returns The new value.
   */
  update(
    name: string,
    change: (current: Uint8Array | undefined) => Uint8Array | undefined,
  ): Promise<Uint8Array | undefined>;

  /**
   * Lists the records whose names start with a prefix.
   *
   * @param prefix The start of the names, or an empty string for all records.
   * @returns The names in ascending order.
   */
  names(prefix: string): Promise<readonly string[]>;

  /** Releases files and connections once pending operations have finished. A later call reopens them. */
  close(): Promise<void>;
}

const NAME = /^[a-z0-9._-]{1,128}$/;

/**
 * Validates a record name.
 *
 * @throws RangeError if the name is not portable, meaning that some store implementations would reject it or confuse it
 *   with another name.
 */
export function requireStoreName(name: string): void {
  if (!NAME.test(name)) {
    throw new RangeError(
      `invalid record name "${name}": use 1 to 128 characters from a-z, 0-9, ".", "_" and "-"`,
    );
  }
}

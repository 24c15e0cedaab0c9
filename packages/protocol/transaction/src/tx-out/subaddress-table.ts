import {
  CHANGE_SUBADDRESS,
  DEFAULT_SUBADDRESS,
  GIFT_CODE_SUBADDRESS,
  type ViewAccountKey,
} from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";

/** The subaddresses that every wallet scans: default, change and gift code. */
export const USUAL_SUBADDRESSES: readonly bigint[] = [
  DEFAULT_SUBADDRESS,
  CHANGE_SUBADDRESS,
  GIFT_CODE_SUBADDRESS,
];

/** A map from subaddress spend public key to subaddress index, used to identify an account's outputs. */
export class SubaddressTable {
  readonly #indexOfKey = new Map<string, bigint>();

  /** Builds the table for the given subaddresses of an account. Defaults to `USUAL_SUBADDRESSES`. */
  static ofAccount(account: ViewAccountKey, indices: Iterable<bigint> = USUAL_SUBADDRESSES): SubaddressTable {
    const table = new SubaddressTable();
    for (const index of indices) table.add(account.subaddressSpendPublicKey(index).encode(), index);
    return table;
  }

  /** Adds a subaddress by its 32-byte spend public key. */
  add(spendPublicKey: Uint8Array, index: bigint): void {
    this.#indexOfKey.set(bytesToHex(spendPublicKey), index);
  }

  /** Returns the index of the subaddress with this 32-byte spend public key, or undefined if it is not in the table. */
  find(spendPublicKey: Uint8Array): bigint | undefined {
    return this.#indexOfKey.get(bytesToHex(spendPublicKey));
  }

  get size(): number {
    return this.#indexOfKey.size;
  }
}

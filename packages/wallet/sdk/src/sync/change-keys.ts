import { CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { hasPaymentTag, isUnusedMemo } from "./lock-output.ts";
import { readMemo } from "./wallet-tx-out.ts";

/**
 * The maximum number of subaddresses that are listed because they received an output with an unused memo. Any sender
 * can create such an output, so only the first subaddresses are listed.
 */
const MAX_WITH_UNUSED_MEMO = 100;

export interface StoredChangeKeys {
  /** The spend public keys, 32 bytes each. */
  readonly keys: readonly Uint8Array[];
  /** The number of keys that are listed because of an unused memo. */
  readonly withUnusedMemo: number;
}

/** The spend public keys of the subaddresses that may have received change from release 9ddaf5b. */
export class ChangeKeys {
  /** The keys in hex. */
  readonly #keys: Set<string>;
  #withUnusedMemo: number;

  constructor({ keys, withUnusedMemo }: StoredChangeKeys) {
    this.#keys = new Set(keys.map((key) => bytesToHex(key)));
    this.#withUnusedMemo = withUnusedMemo;
  }

  get stored(): StoredChangeKeys {
    return { keys: [...this.#keys].map((key) => hexToBytes(key)), withUnusedMemo: this.#withUnusedMemo };
  }

  /** Records an output that was paid to any subaddress other than the change subaddress. */
  note(memoPayload: Uint8Array, spendPublicKey: () => Uint8Array): void {
    if (hasPaymentTag(memoPayload)) return;
    const isUnused = isUnusedMemo(memoPayload);
    const mayBeChange = isUnused
      ? this.#withUnusedMemo < MAX_WITH_UNUSED_MEMO
      : "totalOutlay" in (readMemo(memoPayload, CHANGE_SUBADDRESS) ?? {});
    if (!mayBeChange) return;
    const { size } = this.#keys;
    this.#keys.add(bytesToHex(spendPublicKey()));
    if (isUnused) this.#withUnusedMemo += this.#keys.size - size;
  }
}

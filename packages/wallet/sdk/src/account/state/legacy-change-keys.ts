import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { hasPaymentTag, isUnusedMemo } from "../outputs/lock-output.ts";
import { isDestinationMemo } from "../outputs/wallet-tx-out.ts";

/**
 * The maximum number of keys to add for outputs with the "unused" memo type. Such an output may be change, but any
 * sender can create one, so a limit is needed.
 */
const MAX_WITH_UNUSED_MEMO = 100;

export interface StoredChangeKeys {
  /** The spend public keys, 32 bytes each. */
  readonly keys: readonly Uint8Array[];
  /**
   * The number of keys that were added for outputs with the "unused" memo type. Limited to `MAX_WITH_UNUSED_MEMO`.
   */
  readonly withUnusedMemo: number;
}

/** Tracks the subaddresses whose change may be a legacy lock (see `legacyLockOf`), by their spend public keys. */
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

  /**
   * Records a subaddress's spend public key if an output's memo suggests that it received change. Call this for every
   * output that was not sent to the change subaddress.
   */
  note(memoPayload: Uint8Array, spendPublicKey: () => Uint8Array): void {
    if (hasPaymentTag(memoPayload)) return;
    const isUnused = isUnusedMemo(memoPayload);
    const mayBeChange = isUnused
      ? this.#withUnusedMemo < MAX_WITH_UNUSED_MEMO
      : isDestinationMemo(memoPayload);
    if (!mayBeChange) return;
    const { size } = this.#keys;
    this.#keys.add(bytesToHex(spendPublicKey()));
    if (isUnused) this.#withUnusedMemo += this.#keys.size - size;
  }
}

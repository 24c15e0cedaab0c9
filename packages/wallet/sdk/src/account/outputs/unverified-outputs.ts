import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { SyncedTxo, UnsyncedTxo } from "@mobilecoin-ts/transaction/offline";
import { SdkError } from "../../error.ts";
import { type FoundTxOut, openTxOut, type UnverifiedTxOut } from "./wallet-tx-out.ts";

/** An account's output and the subaddress that received it. */
export interface SubaddressTxOut {
  readonly found: FoundTxOut;
  readonly subaddressIndex: bigint;
}

/** Returns the data that a signer needs to compute the key images of these outputs. */
export function keyImageQueriesFor(outputs: readonly UnverifiedTxOut[]): readonly UnsyncedTxo[] {
  return outputs.map(({ txOut: { publicKey: txOutPublicKey }, subaddressIndex: subaddress }) => {
    return { txOutPublicKey, subaddress };
  });
}

/**
 * Checks the key images that a signer has supplied for different outputs.
 *
 * @param isKnown Returns whether a key image already belongs to another output.
 * @throws SdkError `ForeignAnswer` if two outputs would share a key image.
 */
export function requireDistinct(
  txos: readonly Pick<SyncedTxo, "keyImage">[],
  isKnown: (keyImage: Uint8Array) => boolean,
): void {
  const distinct = new Set(txos.map(({ keyImage }) => bytesToHex(keyImage)));
  if (distinct.size < txos.length || txos.some(({ keyImage }) => isKnown(keyImage))) {
    throw new SdkError("ForeignAnswer", "the signer returned the same key image for two different outputs");
  }
}

/** An account's outputs whose key images are unknown, so the wallet cannot determine whether they are spent. */
export class UnverifiedOutputs {
  /** The unverified outputs, keyed by hex public key. */
  readonly #found = new Map<string, SubaddressTxOut & { readonly opened: UnverifiedTxOut }>();
  /** A cache of the outputs, oldest first. Undefined after a change. */
  #outputs: readonly UnverifiedTxOut[] | undefined;

  get size(): number {
    return this.#found.size;
  }

  get found(): readonly SubaddressTxOut[] {
    return [...this.#found.values()];
  }

  get outputs(): readonly UnverifiedTxOut[] {
    this.#outputs ??= [...this.#found.values()]
      .map(({ opened }) => opened)
      .sort((a, b) => (a.globalIndex < b.globalIndex ? -1 : 1));
    return this.#outputs;
  }

  find(publicKey: Uint8Array): UnverifiedTxOut | undefined {
    return this.#found.get(bytesToHex(publicKey))?.opened;
  }

  add({ found, subaddressIndex }: SubaddressTxOut): UnverifiedTxOut {
    const opened = openTxOut(found, subaddressIndex);
    this.#found.set(bytesToHex(found.txOut.publicKey), { found, subaddressIndex, opened });
    this.#outputs = undefined;
    return opened;
  }

  /** Removes the outputs with these hex public keys. */
  remove(publicKeys: Iterable<string>): void {
    for (const publicKey of publicKeys) this.#found.delete(publicKey);
    this.#outputs = undefined;
  }

  /**
   * Removes and returns the outputs whose key images are supplied. Key images for other outputs are ignored.
   *
   * @param isKnown Returns whether a key image already belongs to another output.
   * @throws SdkError `ForeignAnswer` if two outputs would share a key image. In that case, nothing is removed.
   */
  take(
    keyImages: readonly SyncedTxo[],
    isKnown: (keyImage: Uint8Array) => boolean,
  ): readonly (SubaddressTxOut & Pick<SyncedTxo, "keyImage">)[] {
    const taken = keyImages.flatMap(({ txOutPublicKey, keyImage }) => {
      const output = this.#found.get(bytesToHex(txOutPublicKey));
      return output === undefined ? [] : [{ ...output, keyImage }];
    });
    requireDistinct(taken, isKnown);
    for (const { found } of taken) this.#found.delete(bytesToHex(found.txOut.publicKey));
    if (taken.length > 0) this.#outputs = undefined;
    return taken;
  }
}

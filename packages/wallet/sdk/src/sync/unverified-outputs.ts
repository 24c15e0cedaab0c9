import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { SyncedTxo, UnsyncedTxo } from "@mobilecoin-ts/transaction/offline";
import { SdkError } from "../error.ts";
import { type FoundTxOut, openTxOut, type UnverifiedTxOut } from "./wallet-tx-out.ts";

/** An output of the account, as it was found. */
export interface SubaddressTxOut {
  readonly found: FoundTxOut;
  readonly subaddressIndex: bigint;
}

/** What a signer has to know of outputs to tell their key images. */
export function questionsFor(outputs: readonly UnverifiedTxOut[]): readonly UnsyncedTxo[] {
  return outputs.map(({ txOut: { publicKey: txOutPublicKey }, subaddressIndex: subaddress }) => {
    return { txOutPublicKey, subaddress };
  });
}

/** Outputs of an account whose key images are not known, so that nobody here can tell whether they are spent. */
export class UnverifiedOutputs {
  /** By public key, in hex. */
  readonly #found = new Map<string, SubaddressTxOut & { readonly opened: UnverifiedTxOut }>();
  /** The same, oldest first; undefined when something has changed. */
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

  /**
   * Takes out those whose key images are told; others are passed over.
   *
   * @param isKnown whether a key image is that of an output known before
   * @throws SdkError `ForeignAnswer` for a key image that two outputs would share: nothing is taken out then
   */
  take(
    keyImages: readonly SyncedTxo[],
    isKnown: (keyImage: Uint8Array) => boolean,
  ): readonly (SubaddressTxOut & Pick<SyncedTxo, "keyImage">)[] {
    const taken = keyImages.flatMap(({ txOutPublicKey, keyImage }) => {
      const output = this.#found.get(bytesToHex(txOutPublicKey));
      return output === undefined ? [] : [{ ...output, keyImage }];
    });
    const distinct = new Set(taken.map(({ keyImage }) => bytesToHex(keyImage)));
    if (distinct.size < taken.length || taken.some(({ keyImage }) => isKnown(keyImage))) {
      throw new SdkError("ForeignAnswer", "the signer gives two outputs the same key image, which cannot be");
    }
    for (const { found } of taken) this.#found.delete(bytesToHex(found.txOut.publicKey));
    if (taken.length > 0) this.#outputs = undefined;
    return taken;
  }
}

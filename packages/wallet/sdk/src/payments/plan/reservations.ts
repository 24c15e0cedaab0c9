import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { BlockCount } from "@mobilecoin-ts/transaction";
import type { WalletTxOut } from "../../account/outputs/wallet-tx-out.ts";
import type { OwnedOutputs } from "../../account/state/owned-outputs.ts";
import { type BuiltTransaction, spentKeyImages } from "../journal/attempt.ts";
import type { Journal } from "../journal/journal.ts";
import { liveAttempts, type PaymentRecord } from "../journal/state.ts";
import type { PaymentInput } from "./inputs.ts";

/** Looks up the payment that has reserved an output, by the output's key image or public key. */
class HolderIndex {
  readonly #records = new Map<string, PaymentRecord>();
  /**
   * The prefixes of the indexed keys. Checking the prefix first avoids hex-encoding the keys of most outputs in a large
   * account.
   */
  readonly #prefixes = new Set<number>();

  add(key: Uint8Array, record: PaymentRecord): void {
    // A pending payment must be able to spend its inputs again in a replacement.
    if (record.state.kind !== "pending" && this.get(key)?.state.kind === "pending") return;
    this.#records.set(bytesToHex(key), record);
    this.#prefixes.add(prefixOf(key));
  }

  get(key: Uint8Array): PaymentRecord | undefined {
    if (this.#records.size === 0) return undefined;
    return this.#prefixes.has(prefixOf(key)) ? this.#records.get(bytesToHex(key)) : undefined;
  }
}

interface Holders {
  readonly blockCount: BlockCount;
  /** The revision of the outputs. The key images of an unsigned transaction's inputs can arrive without a new block. */
  readonly revision: number;
  /** The exclusive reservations, indexed by key image. */
  readonly exclusive: HolderIndex;
  /**
   * The soft reservations. Inputs of a signed transaction are indexed by key image. Inputs of an unsigned transaction
   * are indexed by public key, because their key images may be unknown.
   */
  readonly soft: HolderIndex;
}

/**
 * Determines from the journal which outputs are reserved. There are two kinds of reservation.
 *
 * An exclusive reservation excludes an output from coin selection. Pending payments always reserve their inputs
 * exclusively. Payments that use an offline signer also reserve their inputs exclusively by default.
 *
 * A soft reservation only makes coin selection prefer other outputs. If soft reservations are enabled, they apply to
 * prepared payments and to payments that use an offline signer.
 */
export class Reservations {
  readonly #journal: Journal;
  readonly #outputs: OwnedOutputs;
  readonly #isSoft: boolean;
  #holders: Holders | undefined;

  constructor(journal: Journal, outputs: OwnedOutputs, isSoft: boolean) {
    this.#journal = journal;
    this.#outputs = outputs;
    this.#isSoft = isSoft;
    journal.subscribe(() => {
      this.#holders = undefined;
    });
  }

  /** Returns the payment that holds an exclusive reservation on an output. */
  holderOf(input: PaymentInput): PaymentRecord | undefined {
    return "keyImage" in input ? this.#current.exclusive.get(input.keyImage) : undefined;
  }

  /** Returns the holder of an exclusive reservation if it uses an offline signer, and so cannot select other inputs. */
  findOfflineHolder(input: PaymentInput): PaymentRecord | undefined {
    const holder = this.holderOf(input);
    return holder !== undefined && this.#reservesOffline(holder) ? holder : undefined;
  }

  #reservesOffline({ state: { kind }, attempts }: PaymentRecord): boolean {
    if (this.#isSoft || kind === "abandoned") return false;
    return kind === "unsigned" || attempts.at(-1)?.isSignedOffline === true;
  }

  /** Returns the most recent payment that holds a soft reservation on an output. */
  softHolderOf(input: PaymentInput): PaymentRecord | undefined {
    const { soft } = this.#current;
    const signed = "keyImage" in input ? soft.get(input.keyImage) : undefined;
    return signed ?? ("txOut" in input ? soft.get(input.txOut.publicKey) : undefined);
  }

  /** Returns the outputs that are not inputs of any open payment except `id`, whether or not that payment reserves them. */
  filterUnused(outputs: readonly WalletTxOut[], id?: string): readonly WalletTxOut[] {
    const used = new HolderIndex();
    for (const record of this.#journal.open.values()) {
      if (record.id === id) continue;
      for (const { built } of liveAttempts(record))
        for (const keyImage of this.#listKeyImages(built)) used.add(keyImage, record);
    }
    return outputs.filter(({ keyImage }) => used.get(keyImage) === undefined);
  }

  /** Returns a transaction's key images without reading the history. Inputs that are already spent may be omitted. */
  #listKeyImages(built: BuiltTransaction): readonly Uint8Array[] {
    return spentKeyImages(built, { findByPublicKey: (key) => this.#outputs.findUnspentByPublicKey(key) });
  }

  get #current(): Holders {
    const { blockCount, revision } = this.#outputs;
    if (this.#holders?.blockCount !== blockCount || this.#holders.revision !== revision)
      this.#holders = this.#collect();
    return this.#holders;
  }

  #collect(): Holders {
    const { blockCount, revision } = this.#outputs;
    const exclusive = new HolderIndex();
    const soft = new HolderIndex();
    for (const record of this.#journal.open.values()) {
      const { kind } = record.state;
      const isSoft = this.#isSoft && (kind === "prepared" || kind === "unsigned");
      if (!isSoft && kind !== "pending" && !this.#reservesOffline(record)) continue;
      for (const { built } of liveAttempts(record)) {
        if (built.tombstoneBlock <= blockCount) continue;
        const keys = isSoft && "unsigned" in built ? built.inputs : this.#listKeyImages(built);
        for (const key of keys) (isSoft ? soft : exclusive).add(key, record);
      }
    }
    return { blockCount, revision, exclusive, soft };
  }
}

function prefixOf(key: Uint8Array): number {
  return key[0]! | (key[1]! << 8) | (key[2]! << 16);
}

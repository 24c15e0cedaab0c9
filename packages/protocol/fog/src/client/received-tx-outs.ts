import type { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import {
  type BlockCount,
  type BlockIndex,
  keyImageOf,
  type RecoveredTxOut,
  recoverOnetimePrivateKey,
  recoverSubaddressSpendKey,
  recoverTxOutFromRecord,
  type SubaddressTable,
  TransactionError,
  type TxOutRecord,
  type UnmaskedAmount,
} from "@mobilecoin-ts/transaction";
import { FogError } from "../error.ts";
import { greater } from "./block-ranges.ts";
import { type KeyImageReply, type Spending, timeOf } from "./ledger-client.ts";

const NO_BYTES = new Uint8Array(0);

/** An output that the account can spend, or could. */
export interface ReceivedTxOut extends RecoveredTxOut {
  /** Place in the ledger, counted over all blocks. */
  readonly globalIndex: bigint;
  readonly blockIndex: BlockIndex;
  /** Of its block, in Unix seconds. */
  readonly time: bigint | undefined;
  readonly subaddressIndex: bigint;
  /** 32 bytes. */
  readonly keyImage: Uint8Array;
  readonly spent: Spending | undefined;
}

/** An output that the view key opens and that belongs to no known subaddress. */
export interface UnclaimedTxOut extends Omit<ReceivedTxOut, "subaddressIndex" | "keyImage" | "spent"> {
  /** The spend public key of its subaddress, 32 bytes. */
  readonly spendPublicKey: Uint8Array;
}

export type MarkerTest = (txOut: RecoveredTxOut, subaddressIndex: bigint) => boolean;

/** What the account's keys tell of an output, at some cost. */
export interface OpenedTxOut extends UnmaskedAmount, Pick<RecoveredTxOut, "sharedSecret"> {
  /** 32 bytes. */
  readonly commitment: Uint8Array;
  /** 32 bytes: of the subaddress that it is for. */
  readonly spendPublicKey: Uint8Array;
  /** 32 bytes; empty where the subaddress is not known yet. */
  readonly keyImage: Uint8Array;
}

/** A record, and what the ledger was last heard to say of its output. */
export interface RecordedTxOut {
  readonly record: TxOutRecord;
  /** Found out again where it is absent. */
  readonly opened?: OpenedTxOut | undefined;
  /** It is in no block below this one that it was spent. */
  readonly unspentBefore: bigint;
  readonly spent: Spending | undefined;
}

interface Entry {
  readonly record: TxOutRecord;
  opened: OpenedTxOut;
  unspentBefore: bigint;
  spent: Spending | undefined;
}

interface OwnedEntry extends Pick<ReceivedTxOut, "subaddressIndex" | "keyImage"> {
  readonly entry: Entry;
}

/** What was paid to an account, and what of it is known to be spent (07 section 2.14.1). */
export class ReceivedTxOuts {
  readonly #account: AccountKey;
  readonly #subaddresses: SubaddressTable;
  readonly #onProblem: (problem: FogError) => void;
  /** By public key, in hex. */
  readonly #entries = new Map<string, Entry>();
  /** Those for subaddresses that are not in the table, or not yet. */
  readonly #unclaimed = new Set<Entry>();
  /** All others, by key image, in hex. */
  readonly #owned = new Map<string, OwnedEntry>();
  readonly #markers = new Set<TxOutRecord>();
  readonly #isMarker: MarkerTest | undefined;

  constructor(
    account: AccountKey,
    subaddresses: SubaddressTable,
    onProblem: (problem: FogError) => void,
    stored: readonly RecordedTxOut[] = [],
    isMarker?: MarkerTest,
  ) {
    this.#isMarker = isMarker;
    this.#account = account;
    this.#subaddresses = subaddresses;
    this.#onProblem = onProblem;
    for (const { record, ...known } of stored) this.add(record, known);
  }

  /** Takes a record unless it is there already, or no output of the account: anybody can have such records made. */
  add(record: TxOutRecord, known: Partial<Omit<RecordedTxOut, "record">> = {}): void {
    const publicKey = bytesToHex(record.publicKey);
    const opened = this.#entries.has(publicKey) ? undefined : (known.opened ?? this.#open(record));
    if (opened === undefined) return;
    // No block spends its own outputs.
    const { unspentBefore = record.blockIndex + 1n, spent } = known;
    const entry = { record, opened, unspentBefore, spent };
    this.#entries.set(publicKey, entry);
    this.#unclaimed.add(entry);
    this.#claim(entry);
  }

  /** Removes an owned output or a marker. */
  remove(publicKey: Uint8Array): void {
    const key = bytesToHex(publicKey);
    const entry = this.#entries.get(key);
    if (entry === undefined) return;
    this.#entries.delete(key);
    this.#markers.delete(entry.record);
    this.#owned.delete(bytesToHex(entry.opened.keyImage));
  }

  #open(record: TxOutRecord): OpenedTxOut | undefined {
    const targetKey = Point.tryDecode(record.targetKey);
    if (targetKey === undefined) return undefined;
    try {
      const { amount, maskedAmount, sharedSecret } = recoverTxOutFromRecord(
        record,
        this.#account.viewPrivateKey,
      );
      const spendPublicKey = recoverSubaddressSpendKey(sharedSecret, targetKey).encode();
      const { commitment } = maskedAmount;
      return { ...amount, sharedSecret, commitment, spendPublicKey, keyImage: NO_BYTES };
    } catch (error) {
      if (error instanceof TransactionError) return undefined;
      throw error;
    }
  }

  /** Finds the outputs of subaddresses that have come into the table. */
  claim(): void {
    for (const entry of this.#unclaimed) this.#claim(entry);
  }

  #claim(entry: Entry): void {
    const subaddressIndex = this.#subaddresses.find(entry.opened.spendPublicKey);
    if (subaddressIndex === undefined) return;
    this.#unclaimed.delete(entry);
    if (this.#isMarker?.(recoveredTxOut(entry.record, entry.opened), subaddressIndex) === true) {
      this.#markers.add(entry.record);
      return;
    }
    const keyImage = this.#keyImageOf(entry.opened, subaddressIndex);
    entry.opened = { ...entry.opened, keyImage };
    this.#owned.set(bytesToHex(keyImage), { entry, subaddressIndex, keyImage });
  }

  #keyImageOf({ keyImage, sharedSecret }: OpenedTxOut, subaddressIndex: bigint): Uint8Array {
    if (keyImage.length > 0) return keyImage;
    const spendPrivateKey = this.#account.subaddressSpendPrivateKey(subaddressIndex);
    return keyImageOf(recoverOnetimePrivateKey(sharedSecret, spendPrivateKey));
  }

  /** Indices of those that were ever paid. */
  get paidSubaddresses(): ReadonlySet<bigint> {
    return new Set([...this.#owned.values()].map(({ subaddressIndex }) => subaddressIndex));
  }

  /** Key images (32 bytes each) of what may be unspent, oldest first. */
  keyImagesToCheck(): readonly Uint8Array[] {
    return this.#unspent()
      .sort((a, b) => (a.entry.record.globalIndex < b.entry.record.globalIndex ? -1 : 1))
      .map(({ keyImage }) => keyImage);
  }

  /** Notes what the ledger says of key images. */
  note({ blockCount, spendings }: KeyImageReply): void {
    for (const [keyImage, spent] of spendings) {
      const entry = this.#owned.get(keyImage)?.entry;
      if (entry === undefined) continue;
      if (spent === undefined) {
        entry.unspentBefore = greater(entry.unspentBefore, blockCount);
        continue;
      }
      if (spent.blockIndex < entry.unspentBefore) {
        const reason = `an output was spent in block ${spent.blockIndex}, which it was said not to have been`;
        this.#onProblem(new FogError("BadAnswer", `Fog ledger contradicts itself: ${reason}`));
      }
      entry.spent = spent;
    }
  }

  /** In the blocks below, whatever was spent is known to be; undefined where nothing is left to be spent. */
  get completeBlockCount(): BlockCount | undefined {
    return this.#unspent()
      .map(({ entry }) => entry.unspentBefore)
      .reduce<bigint | undefined>(
        (least, next) => (least === undefined || next < least ? next : least),
        undefined,
      );
  }

  #unspent(): OwnedEntry[] {
    return [...this.#owned.values()].filter(({ entry }) => entry.spent === undefined);
  }

  /** The account's outputs in the blocks below `blockCount`, oldest first. */
  before(blockCount: BlockCount): readonly ReceivedTxOut[] {
    return [...this.#owned.values()]
      .filter(({ entry }) => entry.record.blockIndex < blockCount)
      .map(({ entry: { record, opened, spent }, subaddressIndex, keyImage }) => ({
        ...recoveredTxOut(record, opened),
        globalIndex: record.globalIndex,
        blockIndex: record.blockIndex,
        time: timeOf(record.timestamp),
        subaddressIndex,
        keyImage,
        spent,
      }))
      .sort((a, b) => (a.globalIndex < b.globalIndex ? -1 : 1));
  }

  /** Returns the markers and the unclaimed outputs in the blocks below `blockCount`. */
  othersBefore(blockCount: BlockCount): {
    markers: readonly TxOutRecord[];
    unclaimed: readonly UnclaimedTxOut[];
  } {
    return {
      markers: [...this.#markers].filter(({ blockIndex }) => blockIndex < blockCount),
      unclaimed: [...this.#unclaimed]
        .filter(({ record }) => record.blockIndex < blockCount)
        .map(({ record, opened }) => ({
          ...recoveredTxOut(record, opened),
          globalIndex: record.globalIndex,
          blockIndex: record.blockIndex,
          time: timeOf(record.timestamp),
          spendPublicKey: opened.spendPublicKey,
        })),
    };
  }

  get records(): readonly RecordedTxOut[] {
    return [...this.#entries.values()];
  }
}

function recoveredTxOut(
  { maskedTokenId, maskedValue, targetKey, publicKey, eMemo }: TxOutRecord,
  { commitment, sharedSecret, value, tokenId, blinding }: OpenedTxOut,
): RecoveredTxOut {
  const { version, bytes } = maskedTokenId ?? { version: 1, bytes: NO_BYTES };
  return {
    maskedAmount: { version, commitment, maskedValue, maskedTokenId: bytes },
    ...{ targetKey, publicKey, sharedSecret },
    eMemo: eMemo.length === 0 ? undefined : eMemo,
    amount: { value, tokenId, blinding },
  };
}

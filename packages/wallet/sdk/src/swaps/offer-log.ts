import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import {
  type SignedContingentInput,
  sciKeyImage,
  signedContingentInputCodec,
  type TxOut,
  txOutCodec,
  withMembershipProofs,
} from "@mobilecoin-ts/transaction";
import { f, message } from "@mobilecoin-ts/wire";
import { readSyncedBlockCount } from "../account/state/account-records.ts";
import type { WalletRecords } from "../store/wallet-records.ts";

/** The record kind. A record's id is the hex key image of the offered output. */
const OFFERED = "offered-output";

interface OfferedOutput {
  readonly offers: readonly SignedContingentInput[];
  /** Whether the block that spent the output has been searched for the outputs that `offers` require. */
  readonly isSearched: boolean;
  /** The result of that search. */
  readonly found: readonly TxOut[];
  /** Whether the account's Fog service is known to deliver every output that `offers` require. */
  readonly usesOwnFog: boolean;
}

const codec = message<OfferedOutput>("OfferedOutput", {
  offers: f.repeated(1, signedContingentInputCodec),
  isSearched: f.bool(2),
  found: f.repeated(3, txOutCodec),
  usesOwnFog: f.bool(4),
});

/** The record with an empty id holds the first block from which the log is complete. */
const startCodec = message<{ readonly firstBlock: bigint }>("OfferLogStart", { firstBlock: f.uint64(1) });

const decode = (bytes: Uint8Array = new Uint8Array(0)) => codec.decode(bytes);

/** Returns the index of the block at which an offer expires, or 0 if it never expires. */
export function readTombstone({ txIn }: SignedContingentInput): bigint {
  return txIn.inputRules?.maxTombstoneBlock ?? 0n;
}

/** Returns whether an offer has expired by the block with this index. */
export function hasExpired(offer: SignedContingentInput, blockIndex: bigint): boolean {
  return isPastTombstone(readTombstone(offer), blockIndex);
}

/** Works like `hasExpired` for a result of `readTombstone`. */
export function isPastTombstone(tombstoneBlock: bigint, blockIndex: bigint): boolean {
  return tombstoneBlock !== 0n && tombstoneBlock <= blockIndex;
}

/** Returns whether two offers are equal apart from their membership proofs, which any holder can replace or remove. */
export function isSameOffer(a: SignedContingentInput, b: SignedContingentInput): boolean {
  const encode = (offer: SignedContingentInput) =>
    signedContingentInputCodec.encode(withMembershipProofs(offer, []));
  return equalBytes(encode(a), encode(b));
}

/** The permanent record of the account's offers. Without it, a taken offer looks like a spend by another device. */
export class OfferLog {
  readonly #records: WalletRecords;
  readonly #findListed: (keyImage: string) => OfferedOutput["offers"];
  #firstBlock = 0n;

  /** @param findListed Looks up a hex key image in the list of open offers, which may have offers that the log lacks. */
  constructor(records: WalletRecords, findListed: (keyImage: string) => OfferedOutput["offers"]) {
    this.#records = records;
    this.#findListed = findListed;
  }

  /** Starts the log at the stored block count, unless it has been started before. Call this before the first sync. */
  async start(blockCount: bigint): Promise<void> {
    let stored = await this.#records.get(OFFERED, "");
    if (stored === undefined) {
      // The wallet has not loaded the stored state if it rescans, or has moved between Fog and a ledger.
      const synced = await readSyncedBlockCount(this.#records);
      const initial = startCodec.encode({ firstBlock: synced > blockCount ? synced : blockCount });
      // A wallet must still open if its store is full or read-only. The next one to open it repeats the write.
      stored = await this.#records.update(OFFERED, "", (bytes) => bytes ?? initial).catch(() => initial);
    }
    this.#firstBlock = stored ? startCodec.decode(stored).firstBlock : blockCount;
  }

  /** Returns whether the log has every offer that this block may have taken. */
  covers(blockIndex: bigint): boolean {
    return blockIndex >= this.#firstBlock;
  }

  /** Returns the offers that this store made for an output. */
  async read(keyImage: Uint8Array): Promise<OfferedOutput> {
    const id = bytesToHex(keyImage);
    const listed = this.#findListed(id);
    const logged = decode(await this.#records.get(OFFERED, id));
    return logged.offers.length > 0 ? logged : { ...logged, offers: listed };
  }

  /**
   * Records an offer without its membership proofs, which the history does not need. The call is idempotent.
   *
   * @param unspentAt A block count at which the offered output was unspent. Its offers that expired by then are deleted.
   * @param usesOwnFog Whether the account's Fog service is known to deliver the offer's outputs. An offer's bytes do not
   * show this, because its hints are encrypted.
   */
  async add(offer: SignedContingentInput, unspentAt: bigint, usesOwnFog = false): Promise<void> {
    await this.#records.update(OFFERED, bytesToHex(sciKeyImage(offer)), (bytes) => {
      const { offers, ...stored } = decode(bytes);
      if (offers.some((other) => isSameOffer(other, offer))) return bytes;
      const kept = offers.filter((other) => !hasExpired(other, unspentAt));
      return codec.encode({
        offers: [...kept, withMembershipProofs(offer, [])],
        isSearched: false,
        found: [],
        usesOwnFog: usesOwnFog && (kept.length === 0 || stored.usesOwnFog),
      });
    });
  }

  /** Stores the result of searching a block, unless an offer has been added since the search started. */
  async saveSearch(keyImage: Uint8Array, searched: OfferedOutput): Promise<void> {
    await this.#records.update(OFFERED, bytesToHex(keyImage), (bytes) =>
      decode(bytes).offers.length === searched.offers.length
        ? codec.encode({ ...searched, isSearched: true })
        : bytes,
    );
  }
}

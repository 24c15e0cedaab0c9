import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import {
  type SignedContingentInput,
  sciKeyImage,
  signedContingentInputCodec,
  type TxOut,
  txOutCodec,
} from "@mobilecoin-ts/transaction";
import { f, message } from "@mobilecoin-ts/wire";
import type { WalletRecords } from "../store/wallet-records.ts";

/** The record kind. A record's id is the hex key image of the offered output. */
const OFFERED = "offered-output";

interface OfferedOutput {
  readonly offers: readonly SignedContingentInput[];
  /** Whether the block that spent the output has been searched for the outputs that `offers` require. */
  readonly isSearched: boolean;
  /** The result of that search. */
  readonly found: readonly TxOut[];
}

const codec = message<OfferedOutput>("OfferedOutput", {
  offers: f.repeated(1, signedContingentInputCodec),
  isSearched: f.bool(2),
  found: f.repeated(3, txOutCodec),
});

const decode = (bytes: Uint8Array = new Uint8Array(0)) => codec.decode(bytes);

/** Returns whether an offer has expired by the block with this index. */
export function hasExpired({ txIn }: SignedContingentInput, blockIndex: bigint): boolean {
  const tombstoneBlock = txIn.inputRules?.maxTombstoneBlock ?? 0n;
  return tombstoneBlock !== 0n && tombstoneBlock <= blockIndex;
}

/** The permanent record of the account's offers. Without it, a taken offer looks like a spend by another device. */
export class OfferLog {
  readonly #records: WalletRecords;
  readonly #findListed: (keyImage: string) => OfferedOutput["offers"];

  /** @param findListed Looks up a hex key image in the list of open offers. Earlier releases wrote only that list. */
  constructor(records: WalletRecords, findListed: (keyImage: string) => OfferedOutput["offers"]) {
    this.#records = records;
    this.#findListed = findListed;
  }

  /** Returns the offers that this store made for an output. */
  async read(keyImage: Uint8Array): Promise<OfferedOutput> {
    const id = bytesToHex(keyImage);
    const listed = this.#findListed(id);
    const logged = decode(await this.#records.get(OFFERED, id));
    return logged.offers.length > 0 ? logged : { ...logged, offers: listed };
  }

  /**
   * Records an offer. The call is idempotent.
   *
   * @param unspentAt A block count at which the offered output was unspent. Its offers that expired by then are deleted.
   */
  async add(offer: SignedContingentInput, unspentAt: bigint): Promise<void> {
    const encoded = signedContingentInputCodec.encode(offer);
    await this.#records.update(OFFERED, bytesToHex(sciKeyImage(offer)), (bytes) => {
      const { offers } = decode(bytes);
      if (offers.some((other) => equalBytes(signedContingentInputCodec.encode(other), encoded))) return bytes;
      const kept = offers.filter((other) => !hasExpired(other, unspentAt));
      return codec.encode({ offers: [...kept, offer], isSearched: false, found: [] });
    });
  }

  /** Stores the result of searching a block, unless an offer has been added since the search started. */
  async saveSearch(keyImage: Uint8Array, { offers, found }: OfferedOutput): Promise<void> {
    await this.#records.update(OFFERED, bytesToHex(keyImage), (bytes) =>
      decode(bytes).offers.length === offers.length
        ? codec.encode({ offers, isSearched: true, found })
        : bytes,
    );
  }
}

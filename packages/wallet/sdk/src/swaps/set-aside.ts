import { bytesToHex } from "@mobilecoin-ts/crypto";
import {
  type BlockIndex,
  type SignedContingentInput,
  sciKeyImage,
  signedContingentInputCodec,
} from "@mobilecoin-ts/transaction";
import { isGift } from "../gifts/gift.ts";
import type { SetAside } from "../payments/payments.ts";
import type { WalletRecords } from "../store/wallet-records.ts";
import type { AccountSource } from "../sync/account-source.ts";
import type { WalletTxOut } from "../sync/wallet-tx-out.ts";

/** Kind of the records that hold the account's offers, by their key images. */
const OFFER = "offer";

/** Gifts, and what offers that stand have promised: payments would take either back unasked. */
export class GiftsAndOffers implements SetAside {
  readonly #records: WalletRecords;
  readonly #source: AccountSource;
  readonly #onChange: () => void;
  /** Offers that may stand, by their key images in hex. */
  #offers: ReadonlyMap<string, SignedContingentInput> = new Map();

  /** @param onChange told when something more is set aside */
  constructor(records: WalletRecords, source: AccountSource, onChange: () => void) {
    this.#records = records;
    this.#source = source;
    this.#onChange = onChange;
  }

  /** Offers that the account has made and that can still be taken. */
  get offers(): readonly SignedContingentInput[] {
    return [...this.#offers.values()].filter((offer) => this.#stands(offer));
  }

  has(output: WalletTxOut): boolean {
    if (isGift(output)) return true;
    if (this.#offers.size === 0) return false;
    const offer = this.#offers.get(bytesToHex(output.keyImage));
    return offer !== undefined && this.#stands(offer);
  }

  async refresh(): Promise<void> {
    const offers = (await this.#records.all(OFFER)).map((bytes) => signedContingentInputCodec.decode(bytes));
    this.#offers = new Map(offers.map((offer) => [nameOf(offer), offer]));
    for (const offer of offers) {
      if (!this.#stands(offer)) await this.#records.update(OFFER, nameOf(offer), () => undefined);
    }
  }

  /** Stored before the offer leaves, so that no payment withdraws it unasked. */
  async add(offer: SignedContingentInput): Promise<void> {
    await this.#records.update(OFFER, nameOf(offer), () => signedContingentInputCodec.encode(offer));
    this.#offers = new Map([...this.#offers, [nameOf(offer), offer]]);
    this.#onChange();
  }

  #stands(offer: SignedContingentInput): boolean {
    const { outputs } = this.#source;
    const tombstoneBlock: BlockIndex = offer.txIn.inputRules?.maxTombstoneBlock ?? 0n;
    const isOver = tombstoneBlock !== 0n && tombstoneBlock <= outputs.blockCount;
    return !isOver && outputs.find(sciKeyImage(offer))?.spentIn === undefined;
  }
}

function nameOf(offer: SignedContingentInput): string {
  return bytesToHex(sciKeyImage(offer));
}

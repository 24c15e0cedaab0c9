import { bytesToHex } from "@mobilecoin-ts/crypto";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import {
  type SignedContingentInput,
  sciKeyImage,
  signedContingentInputCodec,
} from "@mobilecoin-ts/transaction";
import { f, message } from "@mobilecoin-ts/wire";
import type { AccountSource } from "../account/account-source.ts";
import { isGift, type WalletTxOut } from "../account/outputs/wallet-tx-out.ts";
import { SdkError } from "../error.ts";
import { readFormerOffers } from "../migrations/offers.ts";
import { markNonPaying } from "../payments/model/outcome.ts";
import type { Earmarks } from "../payments/plan/planner.ts";
import type { OpenOffer } from "../payments/plan/shortfall.ts";
import type { WalletRecords } from "../store/wallet-records.ts";
import { hasExpired, isSameOffer, OfferLog, readTombstone } from "./offer-log.ts";
import { mergeWindows, type OfferWindow, offerWindowCodec } from "./offer-windows.ts";
import { termsOf } from "./swap-terms.ts";

/** The record kind for the single record that lists the account's offers. */
const OFFERS = "offers";

type Offers = readonly SignedContingentInput[];

interface OfferList {
  readonly offers: Offers;
  /** An offer's window stays here until it ends, even if the offer closes and leaves `offers` earlier. */
  readonly windows: readonly OfferWindow[];
}

const offersCodec = message<OfferList>("Offers", {
  offers: f.repeated(1, signedContingentInputCodec),
  windows: f.repeated(2, offerWindowCodec),
});

/**
 * Prevents payments from spending the outputs that fund gifts and open offers. Spending such an output would
 * accidentally cancel the gift or offer. Offers and payments are separate records, so two that are stored at the same
 * instant can still share an output. The ledger then accepts only one of them.
 */
export class GiftsAndOffers implements Earmarks {
  readonly log: OfferLog;
  readonly #records: WalletRecords;
  readonly #source: AccountSource;
  readonly #onChange: () => void;
  /** Keeps concurrent calls from storing an offer twice. Unlike the drafter's queue, it does not sync. */
  readonly #restores = new TaskQueue();
  /**
   * The offers, keyed by hex key image. A key image can have several offers, because concurrent processes can offer the
   * same output.
   */
  #offers: ReadonlyMap<string, Offers> = new Map();
  #windows: readonly OfferWindow[] = [];

  /** @param onChange Called when an offer is added or removed. */
  constructor(records: WalletRecords, source: AccountSource, onChange: () => void) {
    this.log = new OfferLog(records, (keyImage) => this.#offers.get(keyImage) ?? []);
    this.#records = records;
    this.#source = source;
    this.#onChange = onChange;
  }

  /** The account's offers that can still be taken. */
  get offers(): Offers {
    return [...this.#offers.values()].flat().filter((offer) => this.#isOpen(offer));
  }

  /** Returns the number of outputs that the unexpired offers create if all are taken. It includes the closed ones. */
  countOfferOutputs(): number {
    const windows = mergeWindows(this.#windows, [], this.#source.outputs.blockCount);
    return windows.reduce((sum, { outputCount }) => sum + outputCount, 0);
  }

  has(output: WalletTxOut, cancelled?: bigint): boolean {
    if (isGift(output)) return true;
    const open = this.#listOpen(output);
    return open.length > 0 && open.every((offer) => readTombstone(offer) !== cancelled);
  }

  findOffer(output: WalletTxOut): OpenOffer | undefined {
    const offer = this.#listOpen(output).at(-1);
    return offer && termsOf(offer);
  }

  #listOpen({ keyImage }: WalletTxOut): Offers {
    if (this.#offers.size === 0) return [];
    return this.#offers.get(bytesToHex(keyImage))?.filter((offer) => this.#isOpen(offer)) ?? [];
  }

  /**
   * Loads the stored offers without modifying the store. Returns true if the stored list needs rewriting, because it is
   * missing or contains closed offers.
   */
  async load(): Promise<boolean> {
    const bytes = await this.#records.get(OFFERS, "");
    const { offers, windows } =
      bytes === undefined
        ? { offers: await readFormerOffers(this.#records), windows: [] }
        : offersCodec.decode(bytes);
    await this.#source.outputs.load(offers.map(sciKeyImage));
    this.#remember({ offers, windows });
    return bytes === undefined || this.offers.length < offers.length;
  }

  async refresh(): Promise<void> {
    // If the store is full, cleaning up the list can wait until later.
    if (await this.load()) await this.#store([]).catch(() => {});
  }

  /**
   * Stores an offer. Call this before returning the offer to the application.
   *
   * @param usesOwnFog See `OfferLog.add`.
   * @throws SdkError The store's error if the offer was not stored, or `OutcomeUnknown` if it may have been.
   */
  async add(offer: SignedContingentInput, usesOwnFog = false): Promise<void> {
    await this.#source.outputs.load([sciKeyImage(offer)]);
    await this.#store([offer], usesOwnFog);
  }

  /** Stores an offer unless it is listed as open. Returns whether it did. */
  restore(offer: SignedContingentInput): Promise<boolean> {
    return this.#restores.run(async () => {
      await this.refresh();
      const isStored = this.offers.some((other) => isSameOffer(other, offer));
      if (!isStored) await this.add(offer);
      return !isStored;
    });
  }

  async #store(added: Offers, usesOwnFog = false): Promise<void> {
    const { outputs } = this.#source;
    // A listed offer may be missing from the log, so log the closed ones before they leave the list.
    const closed = [...this.#offers.values()].flat().filter((offer) => !this.#isOpen(offer));
    for (const offer of [...closed, ...added]) {
      await this.log.add(
        offer,
        outputs.findUnspent(sciKeyImage(offer)) === undefined ? 0n : outputs.blockCount,
        usesOwnFog && added.includes(offer),
      );
    }
    let list: OfferList = { offers: [], windows: [] };
    try {
      await this.#records.update(OFFERS, "", (bytes) => {
        const stored =
          bytes === undefined ? { offers: this.offers, windows: this.#windows } : offersCodec.decode(bytes);
        list = {
          offers: [...stored.offers.filter((offer) => this.#isOpen(offer)), ...added],
          windows: mergeWindows(stored.windows, [...stored.offers, ...added], outputs.blockCount),
        };
        return offersCodec.encode(list);
      });
    } catch (error) {
      if (!added.some((offer) => list.offers.includes(offer))) throw error;
      // A store can throw even though the write succeeded. A retry would then reserve a second output.
      list = await this.#readBack(added, error);
    }
    this.#remember(list);
  }

  /** Returns the stored offers if a failed write did store `added`. Otherwise, throws `cause` or `OutcomeUnknown`. */
  async #readBack(added: Offers, cause: unknown): Promise<OfferList> {
    const bytes = await this.#records.get(OFFERS, "").catch(() => {
      const message =
        "the wallet's store failed, so the offer may have been stored; check swaps.list before you retry";
      throw markNonPaying(new SdkError("OutcomeUnknown", message, { cause }));
    });
    const list = offersCodec.decode(bytes ?? new Uint8Array(0));
    if (added.every((offer) => list.offers.some((other) => isSameOffer(other, offer)))) return list;
    throw cause;
  }

  #remember({ offers, windows }: OfferList): void {
    this.#windows = mergeWindows(windows, offers, this.#source.outputs.blockCount);
    const summary = () => [...this.#offers].map(([keyImage, { length }]) => `${keyImage} ${length}`).join();
    const before = summary();
    this.#offers = Map.groupBy(offers, (offer) => bytesToHex(sciKeyImage(offer)));
    if (summary() !== before) this.#onChange();
  }

  #isOpen(offer: SignedContingentInput): boolean {
    const { outputs } = this.#source;
    // An offer that another process has just stored counts as open until the next `load`.
    return !hasExpired(offer, outputs.blockCount) && !outputs.history.isKnownSpent(sciKeyImage(offer));
  }
}

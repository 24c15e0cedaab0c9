import type { Gift } from "@mobilecoin-ts/sdk";
import { INTERNALS, type RepeatCheck } from "@mobilecoin-ts/sdk/internal/values";
import { createIdempotencyKey, type FromWorker, type PageWallet } from "@mobilecoin-ts/sdk/worker";
import { computed, type ReadonlySignal, signal } from "@preact/signals";
import { sanitizeText } from "../../codes/untrusted-text.ts";
import { type FailureReason, failureReasonOf } from "../../errors/transfers/failure.ts";
import type { PagePayment } from "../../session/index.ts";
import type { PaymentCall } from "../../spend/journaled.ts";
import type { GiftRecord, GiftRecords } from "../../vault/records/gift-records.ts";

type PageGift = FromWorker<Gift>;
type GiftWallet = Pick<PageWallet, "gifts" | "payment" | typeof INTERNALS>;

/** A gift in the ledger. */
export interface ListedGift extends Pick<PageGift, "value" | "tokenId" | "note" | "state"> {
  /** The gift's identifier in this app's URLs, which must not contain secrets. */
  readonly number: number;
  /** The secret code. Anyone who has it can claim the gift. */
  readonly code: string;
  /** Whether the reminder time has passed and the gift is still unclaimed. */
  readonly isDue: boolean;
  readonly remindAt: Date | undefined;
  /** The id of the payment that funded the gift, if this list has looked it up. */
  readonly fundingId?: string | undefined;
}

export type NewGift = Pick<GiftRecord, "value" | "tokenId" | "note" | "remindAt">;

/** The prefix of the lock that a tab holds while it creates a gift. The browser releases it if the tab closes. */
const LOCK_PREFIX = "mobilecoin-wallet gift ";

/** An account's gifts and their reminders. Only the call that `funding` returns ever sends a payment. */
export class GiftList {
  readonly #wallet: GiftWallet;
  readonly #records: GiftRecords;
  readonly #now: () => Date;
  readonly #inLedger = signal<readonly PageGift[] | undefined>(undefined);
  /** The ids of funding payments, by gift code. */
  readonly #fundingIds = new Map<string, string>();
  readonly #interruptedIds = signal<ReadonlySet<string>>(new Set());
  readonly #failure = signal<FailureReason | undefined>(undefined);

  constructor(wallet: GiftWallet, records: GiftRecords, now: () => Date = () => new Date()) {
    this.#wallet = wallet;
    this.#records = records;
    this.#now = now;
  }

  /** The gifts, newest first, or undefined until the network has been queried. */
  readonly gifts: ReadonlySignal<readonly ListedGift[] | undefined> = computed(() => {
    const reminders = new Map(this.#records.value.value.map(({ code, remindAt }) => [code, remindAt]));
    return this.#inLedger.value
      ?.map(({ value, tokenId, note, state, code }, number) => {
        const remindAt = reminders.get(code);
        const isDue = state === "claimable" && remindAt !== undefined && remindAt <= this.#now();
        const fundingId = this.#fundingIds.get(code);
        return { value, tokenId, note: sanitizeText(note), state, code, number, isDue, remindAt, fundingId };
      })
      .reverse();
  });

  /** The gifts that the user confirmed, but whose tab closed before the journal stored a payment. */
  readonly interrupted: ReadonlySignal<readonly GiftRecord[]> = computed(() =>
    this.#records.value.value.filter(({ id }) => this.#interruptedIds.value.has(id)),
  );

  /** The reason the last refresh failed. */
  get failure(): ReadonlySignal<FailureReason | undefined> {
    return this.#failure;
  }

  /** Whether a refresh could reveal a due reminder or an interrupted gift. */
  get mayNeedAttention(): boolean {
    return this.#records.value.value.some(
      ({ code, remindAt }) => code === undefined || (remindAt !== undefined && remindAt <= this.#now()),
    );
  }

  /** Syncs, and reads the gifts. `failure` reports an error. */
  async refresh(): Promise<void> {
    try {
      await this.#wallet.gifts.list();
      await this.#read({ searchesLedger: true });
      this.#failure.value = undefined;
    } catch (error) {
      this.#failure.value = failureReasonOf(error);
    }
  }

  /** Reads the gifts as of the last sync, without using the network. It does nothing until they have been loaded. */
  async update(): Promise<void> {
    if (this.#inLedger.value === undefined) return;
    try {
      await this.#read({ searchesLedger: false });
    } catch (error) {
      this.#failure.value = failureReasonOf(error);
    }
  }

  /** Returns the call that funds a new gift. It throws the same errors as `gifts.create`. */
  funding(
    gift: NewGift,
    maxFee: bigint,
    id: string = createIdempotencyKey(),
    repeats?: RepeatCheck,
  ): PaymentCall {
    const { value, tokenId, note } = gift;
    const send = async () => {
      await this.#records.change((all) => [
        ...all.filter((record) => record.id !== id),
        { ...gift, id, createdAt: this.#now(), code: undefined },
      ]);
      try {
        await this.#wallet.gifts.create(value, { tokenId, note, idempotencyKey: id, maxFee, repeats });
        return { id };
      } catch (error) {
        if ((await this.#wallet.payment(id)) === undefined) await this.dismiss(id);
        throw error;
      }
    };
    return { id, send: () => navigator.locks.request(LOCK_PREFIX + id, send) };
  }

  /** Returns the number of the gift that a payment funded, or undefined until the gift is synced. It uses no network. */
  async numberOf(payment: PagePayment): Promise<number | undefined> {
    const code = await this.#codeOf(payment);
    if (code === undefined) return undefined;
    this.#inLedger.value = await this.#wallet[INTERNALS].listSyncedGifts();
    return this.gifts.value?.find((gift) => gift.code === code)?.number;
  }

  /** Removes the record of an interrupted gift. */
  dismiss(id: string): Promise<void> {
    return this.#records.change((all) => all.filter((record) => record.id !== id));
  }

  dismissReminder(code: string): Promise<void> {
    return this.#records.change((all) => all.filter((record) => record.code !== code));
  }

  async #read(options: { readonly searchesLedger: boolean }): Promise<void> {
    await this.#reconcileRecords(options);
    this.#inLedger.value = await this.#wallet[INTERNALS].listSyncedGifts();
    await this.#removeObsoleteReminders();
  }

  /**
   * Links reminders to their gifts once those are confirmed. Only a search of the ledger, which uses the network, can
   * show that a gift was interrupted.
   */
  async #reconcileRecords({ searchesLedger }: { readonly searchesLedger: boolean }): Promise<void> {
    await this.#records.refresh();
    const unconfirmed = this.#records.value.value.filter(({ code }) => code === undefined);
    // Query the locks before the journal, because a tab releases its lock only after storing the payment.
    const { held = [] } = await navigator.locks.query();
    const isRunning = (id: string) => held.some(({ name }) => name === LOCK_PREFIX + id);
    const payments = await Promise.all(
      unconfirmed.map(
        async (record) =>
          (await this.#wallet.payment(record.id)) ??
          (searchesLedger && !isRunning(record.id) ? this.#findInLedger(record) : undefined),
      ),
    );
    const wasSearched = (id: string) => searchesLedger || this.#interruptedIds.value.has(id);
    const isInterrupted = (id: string, index: number) =>
      payments[index] === undefined && !isRunning(id) && wasSearched(id);
    this.#interruptedIds.value = new Set(unconfirmed.map(({ id }) => id).filter(isInterrupted));
    for (const [index, { id, remindAt }] of unconfirmed.entries()) {
      const payment = payments[index];
      const state = payment?.status.state;
      if (state === "void" || (state === "paid" && remindAt === undefined)) await this.dismiss(id);
      else if (payment !== undefined && state === "paid") {
        const code = await this.#codeOf(payment);
        if (code === undefined) continue;
        await this.#records.change((all) =>
          all.map((other) => (other.id === id ? { ...other, code } : other)),
        );
      }
    }
  }

  /** Looks up a gift's payment by its idempotency key. A restored backup has the record, but not the journal. */
  async #findInLedger({ id, value, tokenId, note }: GiftRecord): Promise<PagePayment | undefined> {
    try {
      // Every transaction has a fee, so this call can find the gift but can never fund it.
      await this.#wallet.gifts.create(value, { tokenId, note, idempotencyKey: id, maxFee: 0n });
    } catch (error) {
      if (failureReasonOf(error) !== "feeChanged") throw error;
    }
    return this.#wallet.payment(id);
  }

  async #removeObsoleteReminders(): Promise<void> {
    for (const { code, state, remindAt } of this.gifts.value ?? []) {
      if (state !== "claimable" && remindAt !== undefined) await this.dismissReminder(code);
    }
  }

  async #codeOf({ id, purpose, status, transactionOutputs }: PagePayment): Promise<string | undefined> {
    if (purpose !== "fundGift" || status.state !== "paid") return undefined;
    const output = transactionOutputs.find(({ role }) => role === "gift");
    const gift = output && (await this.#wallet[INTERNALS].findSyncedGift(output.publicKey));
    if (gift !== undefined) this.#fundingIds.set(gift.code, id);
    return gift?.code;
  }
}

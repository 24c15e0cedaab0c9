/**
 * The SDK decides which earlier payments a new one may repeat, but it knows only one account. This module collects its
 * answers for all open accounts. It uses no network, so a review does not link the accounts.
 */
import { TaskQueue } from "@mobilecoin-ts/runtime";
import {
  explainRepeats,
  INTERNALS,
  REPEAT_MS,
  type Repeat,
  type RepeatCheck,
  type RepeatPeriod,
  type RepeatSubject,
} from "@mobilecoin-ts/sdk/internal/values";
import { effect, type ReadonlySignal, signal, untracked } from "@preact/signals";
import { buildInTurn } from "../session/payments/build-in-turn.ts";
import type { OpenAccount, Session } from "../session/session.ts";

/** The account that pays, and the session that has the other accounts. */
export interface Payer extends Pick<OpenAccount, "id" | "wallet"> {
  readonly session: Pick<Session, "openAccounts" | "openAll">;
}

/** The payment or gift to compare with the earlier ones. */
export interface RepeatSearch {
  readonly readSubject: () => RepeatSubject | Promise<RepeatSubject>;
  /** The payment's idempotency key, if it has one yet. */
  readonly id?: string;
  /** The time of the first attempt, if the payment is a retry. */
  readonly startedAt?: Date;
}

export interface AccountRepeat extends Repeat {
  readonly accountId: string;
}

/** The repeats of one payment, for as long as its page is open. */
export class RepeatList {
  readonly #payer: Payer;
  readonly #search: RepeatSearch;
  readonly #all = signal<readonly AccountRepeat[]>([]);
  /** Each account's period. It does not move, because the user may return to an open page much later. */
  readonly #periods = new Map<string, RepeatPeriod>();
  /** Serializes reads, so that a slow read cannot overwrite a newer one. */
  readonly #reads = new TaskQueue();
  #isPayerSynced = false;
  #isRefreshQueued = false;

  constructor(payer: Payer, search: RepeatSearch) {
    this.#payer = payer;
    this.#search = search;
  }

  /** The repeats of all accounts. Each account's are oldest first. */
  get all(): ReadonlySignal<readonly AccountRepeat[]> {
    return this.#all;
  }

  /**
   * Opens the remaining accounts, and reads the repeats. Throws the errors of the paying account's store.
   *
   * @param hasSynced whether the paying account has just synced
   */
  async load(hasSynced = false): Promise<void> {
    this.#isPayerSynced ||= hasSynced;
    await this.#payer.session.openAll();
    await this.#reads.run(() => this.#read());
  }

  /** Reads the repeats now, and whenever an account changes. Returns the function that stops that. */
  follow(): () => void {
    return effect(() => {
      for (const { view } of this.#payer.session.openAccounts.value.values()) void view.value;
      untracked(() => this.#refresh());
    });
  }

  /** Checks that the list has no other repeats than `approved`. @throws SdkError `RepeatedPayment` */
  requireApproved(approved: readonly string[]): void {
    const rejection = explainRepeats(this.#all.peek().filter(({ id }) => !approved.includes(id)));
    if (rejection !== undefined) throw rejection;
  }

  /**
   * Reads the repeats again, and runs `send` if all of them are approved. The SDK repeats that check for the paying
   * account when it stores the payment.
   *
   * @throws SdkError `RepeatedPayment`, and the errors of `load` and `send`
   */
  guard<T>(approved: readonly string[], send: (check: RepeatCheck) => Promise<T>): Promise<T> {
    const checkAndSend = async () => {
      await this.#reads.run(() => this.#read());
      this.requireApproved(approved);
      return send({ isKeyless: true, period: this.#periods.get(this.#payer.id), approved });
    };
    // Without taking turns, two tabs that pay from different accounts would both pass.
    const hasOthers = this.#payer.session.openAccounts.peek().size > 1;
    return hasOthers ? buildInTurn("all accounts", checkAndSend) : checkAndSend();
  }

  #refresh(): void {
    if (this.#isRefreshQueued) return;
    this.#isRefreshQueued = true;
    const read = () => {
      this.#isRefreshQueued = false;
      return this.#read();
    };
    // The last list stays. The next sync repeats the read, and so does a confirmation.
    this.#reads.run(read).catch(() => {});
  }

  async #read(): Promise<void> {
    const payer = this.#payer;
    const subject = await this.#search.readSubject();
    const accounts = payer.session.openAccounts.peek();
    const hasSynced = (id: string) => accounts.get(id)?.view.peek().asOf !== undefined;
    const others = [...accounts.values()].filter(({ id }) => id !== payer.id);
    const found = await Promise.all([
      this.#find(payer, subject, this.#isPayerSynced || hasSynced(payer.id)),
      ...others.map((account) =>
        this.#find(account, subject, hasSynced(account.id))
          // One damaged or closing account must not block the payments of the others.
          .catch(() => this.#all.peek().filter(({ accountId }) => accountId === account.id)),
      ),
    ]);
    this.#all.value = found.flat();
  }

  async #find(
    { id: accountId, wallet }: Pick<OpenAccount, "id" | "wallet">,
    subject: RepeatSubject,
    hasSynced: boolean,
  ): Promise<readonly AccountRepeat[]> {
    const { id: idempotencyKey, startedAt } = this.#search;
    const retried = startedAt && { since: Math.min(startedAt.getTime(), Date.now() - REPEAT_MS) };
    const query = { idempotencyKey, period: this.#periods.get(accountId) ?? retried };
    const { repeats, period } = await wallet[INTERNALS].findRepeats(subject, query);
    // A period includes every block that is synced after its start, which for a new device is the whole history.
    if (hasSynced) this.#periods.set(accountId, period);
    return repeats.map((repeat) => ({ ...repeat, accountId }));
  }
}

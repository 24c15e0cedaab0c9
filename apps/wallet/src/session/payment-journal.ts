import { TaskQueue } from "@mobilecoin-ts/runtime";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import { type PageWallet, SdkError } from "@mobilecoin-ts/sdk/worker";
import { batch, computed, type ReadonlySignal, signal } from "@preact/signals";
import type { AccountRecord } from "../vault/records/account-record.ts";
import type { VaultRecord } from "../vault/records/vault-record.ts";
import type { PagePayment, Payments, SendAttempt } from "./session.ts";
import { ignoreAbsentSigner } from "./signer-absence.ts";

/** The prefixes of the locks that a tab holds while it signs or sends a payment, and only while it sends one. */
const HOLD_LOCK = "mobilecoin-wallet payment ";
const SEND_LOCK = "mobilecoin-wallet sending ";
/** The channel on which a tab announces that it has started or finished sending a payment. */
const CHANNEL = "mobilecoin-wallet payments";

const RESUME_WAIT_MS = 1_000;
/** How long the network may take to respond before a payment is reported as not sent, in milliseconds. */
const CONNECTION_CHECK_MS = 30_000;

/** The number of payments to read at a time. The page unpacks each batch in one task. */
const BATCH_SIZE = 25;
/** The number of new payments after which the position in the journal is saved. */
const SAVE_INTERVAL = 3;

type JournalWallet = Pick<
  PageWallet,
  "payment" | "payments" | "openPayments" | "discard" | "cancel" | "catchUp" | typeof INTERNALS
>;

/** Mirrors the SDK's payment journal as signals. The journal is the only source of a payment's status. */
export class PaymentJournal implements Payments {
  readonly #wallet: JournalWallet;
  readonly #record: VaultRecord<AccountRecord>;
  /** The journal's records, including the cancellations. */
  readonly #all = signal<ReadonlyMap<string, PagePayment>>(new Map());
  /** The ids of the payments that some tab is signing or sending. */
  readonly #held = signal<ReadonlySet<string>>(new Set());
  /** The ids of the payments that some tab is sending. */
  readonly #sending = signal<ReadonlySet<string>>(new Set());
  readonly #ownAttempts = signal<ReadonlyMap<string, SendAttempt>>(new Map());
  #channel: BroadcastChannel | undefined;
  /** Serializes reads, so that a slow read cannot overwrite a newer one. */
  readonly #reads = new TaskQueue();
  /** The position and id of the last payment read, or undefined if none has been read. */
  #last: { readonly cursor: number; readonly id: string } | undefined;

  constructor(wallet: JournalWallet, record: VaultRecord<AccountRecord>) {
    this.#wallet = wallet;
    this.#record = record;
  }

  /** The user's payments. A cancellation is reported as part of the payment that it cancels. */
  readonly all: ReadonlySignal<ReadonlyMap<string, PagePayment>> = computed(() => {
    const records = [...this.#all.value.values()];
    const payments = new Map(
      records.filter(({ cancels }) => cancels === undefined).map((one) => [one.id, one]),
    );
    const markRequested = (id: string, cancellation?: PagePayment["status"]) => {
      const payment = payments.get(id);
      if (payment === undefined) return;
      const wasDiscarded = !payment.isCancelRequested && cancellation === undefined;
      payments.set(id, { ...payment, isCancelRequested: true, wasDiscarded, cancellation });
    };
    for (const id of this.#record.value.value.canceled) markRequested(id);
    for (const { cancels, status } of records) if (cancels !== undefined) markRequested(cancels, status);
    return payments;
  });

  readonly attempts: ReadonlySignal<ReadonlyMap<string, SendAttempt>> = computed(() => {
    const attempts = new Map(this.#ownAttempts.value);
    for (const id of this.#sending.value) {
      const payment = this.#all.value.get(id);
      if (payment === undefined || attempts.get(id)?.isRunning) continue;
      attempts.set(id, { startedAt: payment.createdAt.getTime(), isRunning: true, error: undefined });
    }
    return attempts;
  });

  /** The payments that need the user's attention, oldest first. */
  readonly outbox: ReadonlySignal<readonly PagePayment[]> = computed(() => {
    const dismissed = new Set(this.#record.value.value.dismissed);
    return [...this.all.value.values()].filter((payment) => {
      const { id, status, outcome } = payment;
      if (outcome === "paid") return isDismissible(payment) && !dismissed.has(id);
      if (status.state === "underWay" || this.attempts.value.get(id)?.isRunning) return true;
      if (isDiscarded(payment) || this.#held.value.has(id)) return false;
      return !(isDismissible(payment) && dismissed.has(id));
    });
  });

  /** Follows the payments that other tabs send, without waiting for the network, until `signal` is aborted. */
  followOtherTabs(signal: AbortSignal): void {
    const channel = new BroadcastChannel(CHANNEL);
    // If the store cannot be read, a later sync updates the journal.
    channel.onmessage = () => void this.readAll().catch(() => {});
    this.#channel = channel;
    signal.addEventListener("abort", () => {
      this.#channel = undefined;
      channel.close();
    });
  }

  /** Returns whether more than one batch of payments follows the saved position, as it can after an upgrade. */
  async hasBacklog(): Promise<boolean> {
    const after = Number(this.#record.value.value.journal?.cursor ?? 0n) + BATCH_SIZE;
    return (await this.#wallet.payments({ after, limit: 1 })).payments.length > 0;
  }

  /** Reads the payments that were added since the last call, and rereads those whose status can still change. */
  readAll(): Promise<void> {
    return this.#read(async () => {
      // A void payment counts too, because another tab can retry it under the same id.
      const payments = await this.#fetch(canChange);
      let last = this.#last ?? (await this.#resume(payments));
      // If the browser's storage was cleared, the new journal starts at position 0 again.
      if (last !== undefined && (await this.#wallet.payment(last.id)) === undefined) last = undefined;
      for (;;) {
        const page = await this.#wallet.payments({ after: last?.cursor ?? 0, limit: BATCH_SIZE });
        const newest = page.payments.at(-1);
        if (newest === undefined) break;
        payments.push(...page.payments);
        last = { cursor: page.cursor, id: newest.id };
      }
      this.#last = last;
      return payments;
    });
  }

  /** Records how far the journal has been read, so that the next unlock skips the older confirmed payments. */
  savePosition(): Promise<void> {
    return this.#reads.run(async () => {
      const last = this.#last;
      const saved = Number(this.#record.value.value.journal?.cursor ?? 0n);
      if (last === undefined || Math.abs(last.cursor - saved) < SAVE_INTERVAL) return;
      const listed = [...[...this.#all.value.values()].filter(canChange), ...this.outbox.value];
      const ids = [...new Set(listed.map(({ id }) => id))];
      await this.#record.change((record) => ({
        ...record,
        journal: { cursor: BigInt(last.cursor), id: last.id, ids },
      }));
    });
  }

  /** Returns the saved position if it belongs to this journal, and adds the payments that it lists to `payments`. */
  async #resume(payments: PagePayment[]) {
    const saved = this.#record.value.value.journal;
    if (saved === undefined) return undefined;
    const cursor = Number(saved.cursor);
    const page = await this.#wallet.payments({ after: cursor - 1, limit: 1 });
    if (page.payments[0]?.id !== saved.id) return undefined;
    const ids = new Set([...saved.ids, ...this.#wallet.openPayments.map(({ id }) => id)]);
    const listed = await Promise.all([...ids].map((id) => this.#wallet.payment(id)));
    payments.push(...listed.filter((payment) => payment !== undefined));
    return { cursor, id: saved.id };
  }

  /** Rereads the held payments, whose tab may have closed. */
  async readHeld(): Promise<void> {
    if (this.#held.value.size > 0) await this.#read(() => this.#fetch(({ id }) => this.#held.value.has(id)));
  }

  /** Makes this tab keep submitting the pending payments too, because the tab that sent them may have closed. */
  resumePending(): void {
    const pending = [...this.#all.value.values()].find(
      ({ id, status }) => status.state === "underWay" && !this.#held.value.has(id),
    );
    // Waiting for one payment starts the SDK's background tracking of all of them, which outlives the wait.
    pending?.confirmed({ signal: AbortSignal.timeout(RESUME_WAIT_MS) }).catch(() => {});
  }

  read(id: string): Promise<void> {
    return this.#read(async () => {
      const payment = await this.#wallet.payment(id);
      // The call that sends a cancellation can take long, so other tabs cannot wait for its end.
      if (payment?.cancels !== undefined) this.#channel?.postMessage(null);
      return payment === undefined ? [] : [payment];
    });
  }

  async hold(id: string): Promise<() => Promise<void>> {
    const unlock = await lock(HOLD_LOCK + id);
    return async () => {
      await unlock();
      // If the store cannot be read, the next event for this payment updates it.
      await this.read(id).catch(() => {});
    };
  }

  async track<T>(id: string, send: () => Promise<T>): Promise<T> {
    const startedAt = Date.now();
    const setAttempt = (attempt: Omit<SendAttempt, "startedAt">) => {
      this.#ownAttempts.value = new Map(this.#ownAttempts.value).set(id, { startedAt, ...attempt });
    };
    setAttempt({ isRunning: true, error: undefined });
    const [release, unlock] = await Promise.all([this.hold(id), lock(SEND_LOCK + id)]);
    this.#channel?.postMessage(null);
    let error: unknown;
    try {
      // A retried claim or swap has the same id as before, and its next failure must be shown again.
      for (const list of ["dismissed", "canceled"] as const) {
        if (!this.#record.value.value[list].includes(id)) continue;
        // A tab that has not seen a stop yet can still offer to send the payment, which the SDK then rejects.
        if (!(await this.#wallet.payment(id))?.isCancelRequested) await this.#setListed(list, id, false);
      }
      return await send();
    } catch (cause) {
      error = cause;
      throw cause;
    } finally {
      await unlock();
      await release();
      setAttempt({ isRunning: false, error });
      this.#channel?.postMessage(null);
    }
  }

  send<T>(id: string, submit: () => Promise<T>): Promise<T> {
    return this.track(id, async () => {
      // A browser cannot tell whether a failed request arrived, so a payment that is submitted offline would stay
      // pending and could not be canceled.
      const signal = AbortSignal.timeout(CONNECTION_CHECK_MS);
      await this.#wallet
        .catchUp({ signal })
        .catch(ignoreAbsentSigner)
        .catch((cause: unknown) => {
          throw signal.aborted
            ? new SdkError("NodeUnavailable", "the network did not respond in time", { cause })
            : cause;
        });
      return submit();
    });
  }

  async discard(id: string): Promise<void> {
    try {
      const { outcome } = await this.#wallet.discard(id);
      if (outcome !== "unpaid") await this.#setListed("canceled", id, true);
    } finally {
      await this.read(id);
    }
  }

  async stop(id: string): Promise<void> {
    await this.#wallet[INTERNALS].stop(id);
    this.#channel?.postMessage(null);
    try {
      await this.read(id);
      if (this.#all.value.get(id)?.outcome !== "unpaid") await this.#setListed("canceled", id, true);
    } catch {
      // The stop is stored, and a later sync shows it. The vault's list only marks a confirmed payment as too late.
    }
  }

  async cancel(id: string, maxFee: bigint): Promise<void> {
    await this.#setListed("dismissed", id, false);
    try {
      const { outcome } = await this.#wallet.cancel(id, { maxFee, untilAccepted: true });
      // If the payment was already in the ledger, the journal has no cancellation that shows the request.
      if (outcome === "paid") await this.#setListed("canceled", id, true);
    } finally {
      // If the store cannot be read, a later sync updates the journal.
      await this.readAll().catch(() => {});
      this.#channel?.postMessage(null);
    }
  }

  async dismiss(id: string): Promise<void> {
    const payment = this.all.value.get(id);
    if (payment !== undefined && isDismissible(payment) && !isDiscarded(payment))
      await this.#setListed("dismissed", id, true);
  }

  #setListed(list: "dismissed" | "canceled", id: string, isListed: boolean): Promise<void> {
    return this.#record.change((record) => {
      const others = record[list].filter((other) => other !== id);
      return { ...record, [list]: isListed ? [...others, id] : others };
    });
  }

  async #fetch(isWanted: (payment: PagePayment) => boolean): Promise<PagePayment[]> {
    const known = [...this.#all.value.values()].filter(isWanted);
    const payments = await Promise.all(known.map(({ id }) => this.#wallet.payment(id)));
    return payments.filter((payment) => payment !== undefined);
  }

  #read(fetch: () => Promise<readonly PagePayment[]>): Promise<void> {
    return this.#reads.run(async () => {
      // Query the locks on both sides of the read, because a hold can start or end during it.
      const locksBefore = await heldLocks();
      const payments = await fetch();
      const locks = [...locksBefore, ...(await heldLocks())];
      const idsOf = (prefix: string) =>
        new Set(locks.filter((name) => name.startsWith(prefix)).map((name) => name.slice(prefix.length)));
      batch(() => {
        this.#held.value = idsOf(HOLD_LOCK);
        this.#sending.value = idsOf(SEND_LOCK);
        if (payments.length === 0) return;
        this.#all.value = new Map([
          ...this.#all.value,
          ...payments.map((payment) => [payment.id, payment] as const),
        ]);
      });
    });
  }
}

/** Returns whether the wallet is sending a payment's cancellation, and the ledger has not decided yet. */
export function isCanceling({ outcome, isCancelled, cancellation }: PagePayment): boolean {
  if (outcome === "paid" || isCancelled) return false;
  return cancellation?.state === "underWay" || cancellation?.state === "waiting";
}

/** Returns whether the wallet has finished with a listed payment, so that the user can remove it from the outbox. */
export function isDismissible(payment: PagePayment): boolean {
  const { state } = payment.status;
  if (state === "paid") return payment.isCancelRequested;
  return !isCanceling(payment) && (state === "void" || state === "abandoned" || state === "undecided");
}

/** Returns whether the user discarded an unsent payment, and it cannot be confirmed anymore. */
export function isDiscarded({ status, isCancelled, wasDiscarded, cancellation }: PagePayment): boolean {
  if (status.state !== "void" || isCancelled || cancellation !== undefined) return false;
  return status.reason === "discarded" || wasDiscarded === true;
}

function canChange(payment: PagePayment): boolean {
  return payment.outcome !== "paid" && !isDiscarded(payment);
}

/** Acquires a shared lock and returns the function that releases it. The browser releases it if the tab closes. */
async function lock(name: string): Promise<() => Promise<void>> {
  const acquired = Promise.withResolvers<void>();
  const done = Promise.withResolvers<void>();
  const released = navigator.locks
    .request(name, { mode: "shared" }, () => {
      acquired.resolve();
      return done.promise;
    })
    // Without the lock, other tabs only show the stored status instead of "Sending".
    .catch(() => acquired.resolve());
  await acquired.promise;
  return async () => {
    done.resolve();
    await released;
  };
}

async function heldLocks(): Promise<readonly string[]> {
  const { held = [] } = await navigator.locks.query();
  return held.flatMap(({ name }) => name ?? []);
}

import { CHANGE_SUBADDRESS, type ViewAccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { type Clock, pause, TaskQueue } from "@mobilecoin-ts/runtime";
import { SdkError } from "../error.ts";
import { type AccountKeys, viewKeyOf } from "../signing/account-keys.ts";
import { signingRequestOf } from "../signing/signer-files.ts";
import type { AccountSource } from "../sync/account-source.ts";
import type { UnverifiedTxOut, WalletTxOut } from "../sync/wallet-tx-out.ts";
import { OutputKeys } from "./output-keys.ts";
import { fateOf, fateOfUnsigned } from "./payment-fate.ts";
import { type JournalOptions, PaymentJournal } from "./payment-journal.ts";
import type { PaymentOrder } from "./payment-order.ts";
import {
  type PaymentEnd,
  type PaymentRecord,
  type PaymentTerms,
  termsEqual,
  type VoidReason,
} from "./payment-record.ts";
import { expired, type PaymentUnderWay, spentByAnother } from "./payment-under-way.ts";
import type { EarlierAttempts, Payments } from "./payments.ts";
import type { PreparedPayment, WaitOptions } from "./prepared-payment.ts";
import { type PaidOutput, type PaymentReceipt, paidOutputsOf, receiptsOf } from "./receipts.ts";
import { isChangeOfOther } from "./stated-terms.ts";
import type { UnsignedPayment } from "./unsigned-payment.ts";

/** Waits before a ledger that could not be read for long is asked again what became of a payment, milliseconds. */
const UNREADABLE_PAUSE_MS = 5_000;

/** A payment that has an id: what it is, and how its transaction is made. */
export interface IdentifiedOrder {
  readonly id: string;
  readonly terms: PaymentTerms;
  readonly order: (keys: OutputKeys) => PaymentOrder;
}

export interface OutboxOptions extends JournalOptions {
  readonly account: AccountKeys;
  readonly payments: Payments;
  readonly source: AccountSource;
  readonly clock: Clock;
  readonly sync: () => Promise<void>;
}

/**
 * The payments of an account, each stored before anything of it leaves, and followed to its end by every process that has the
 * store. That an id is paid once does not hang on the store: see `OutputKeys`.
 */
export class Outbox {
  readonly #options: OutboxOptions;
  readonly #account: ViewAccountKey;
  readonly #journal: PaymentJournal;
  readonly #underWay = new Map<string, PaymentUnderWay>();
  readonly #closing = new AbortController();
  readonly #starts = new TaskQueue();
  readonly #following = new Map<PaymentUnderWay, Promise<void>>();

  constructor(options: OutboxOptions) {
    this.#options = options;
    this.#account = viewKeyOf(options.account);
    this.#journal = new PaymentJournal(options);
  }

  /** Follows what was left under way, by another process too. */
  async resume(): Promise<void> {
    for (const record of await this.#journal.readOpen()) {
      if (!isUnderWay(record) || this.#underWay.has(record.id)) continue;
      const underWay = this.#options.payments.resume(openAttempts(record));
      this.#follow(record.id, this.#hold(record.id, underWay));
    }
  }

  /** Payments that have not ended, as far as this process knows. */
  get open(): readonly PaymentRecord[] {
    return this.#journal.open;
  }

  /** @throws SdkError as the store */
  find(id: string): Promise<PaymentRecord | undefined> {
    return this.#journal.find(id);
  }

  /** Builds the transaction of a payment and stores it; nothing leaves. Throws as `pay`. */
  prepare(payment: IdentifiedOrder): Promise<PaymentRecord> {
    return this.#prepared(payment, async (order) =>
      this.#journal.add(payment, await this.#options.payments.prepare(order), false),
    );
  }

  /**
   * The same for a signer that cannot be reached: what the payment spends is set aside until the signature comes, or the payment
   * expires.
   */
  prepareUnsigned(payment: IdentifiedOrder, tombstoneDistance: bigint): Promise<PaymentRecord> {
    return this.#prepared(payment, (order) =>
      this.#options.payments.prepareUnsigned(order, tombstoneDistance, (unsigned) =>
        this.#journal.add(payment, unsigned, false),
      ),
    );
  }

  /** As `Payment.signingRequest`. */
  async signingRequest(id: string): Promise<string> {
    const { end, unsigned } = await this.#journal.read(id);
    if (end !== undefined || unsigned === undefined) {
      throw new SdkError(
        "InvalidPayment",
        "nothing of this payment is to be signed elsewhere; its status tells why",
      );
    }
    return signingRequestOf(this.#options.account, unsigned);
  }

  /** Takes the signed transaction of a payment. */
  addSigned(payment: PaymentRecord, attempt: PreparedPayment): Promise<PaymentRecord> {
    return this.#journal.add(payment, attempt, false);
  }

  /** As `OpenWallet.adopt`. */
  async adopt(payment: Omit<IdentifiedOrder, "order">, attempt: PreparedPayment, isSent: boolean) {
    const known = await this.find(payment.id);
    if (known !== undefined) return known;
    const added = await this.#journal.add(payment, attempt, isSent);
    await this.resume();
    return added;
  }

  /** Whether a payment whose signature is awaited spends this output. */
  isAwaited(output: WalletTxOut): boolean {
    return this.#journal.isAwaited(output);
  }

  /** Gives up a payment of which nothing has left. @throws SdkError `InvalidPayment`, `UnknownPayment` */
  async discard(id: string): Promise<PaymentRecord> {
    const record = await this.#journal.change(id, (current) => {
      if (current.isSent) {
        throw new SdkError("InvalidPayment", "the payment has left, or may have, and cannot be called back");
      }
      return { ...current, end: current.end ?? { kind: "void", reason: "discarded" } };
    });
    await this.#journal.noteEnd(id);
    return record;
  }

  async #prepared(
    payment: IdentifiedOrder,
    build: (order: PaymentOrder) => Promise<PaymentRecord>,
  ): Promise<PaymentRecord> {
    const known = await this.#known(payment);
    if (known !== undefined && known.end?.kind !== "void" && known.refusal === undefined) return known;
    await this.resume();
    return this.#unlessMade(payment, () => build(this.#orderOf(payment)));
  }

  /**
   * Pays, or goes on with a payment of the same id; gives it when a node has accepted it or the ledger holds it.
   *
   * @throws SdkError `IdempotencyKeyReused` where the id stands for another payment; as `Wallet.send`
   */
  async pay(payment: IdentifiedOrder, waiting: WaitOptions = {}): Promise<PaymentRecord> {
    const underWay = await this.#starts.run(() => this.#start(payment));
    return this.#unlessMade(payment, async () => {
      if (underWay === undefined) return this.#journal.read(payment.id);
      await this.#accepted(payment.id, underWay, waiting);
      return this.#readAccepted(payment.id);
    });
  }

  /** Proposes a stored payment as it is. Throws as `pay`. */
  async submit(id: string, waiting: WaitOptions = {}): Promise<PaymentRecord> {
    const underWay = await this.#starts.run(async () => {
      const known = this.#underWay.get(id);
      if (known !== undefined) return known;
      const record = await this.#journal.read(id);
      if (record.end?.kind === "paid") return undefined;
      if (record.end !== undefined) throw isVoid(record.end.reason);
      if (record.unsigned !== undefined) {
        throw new SdkError(
          "SpendKeyNeeded",
          "the payment is not signed yet: take its signingRequest to the signer, and what that answers to acceptSigned",
        );
      }
      await this.#noteLeaving(id);
      return this.#hold(id, this.#options.payments.resume(openAttempts(record)));
    });
    if (underWay === undefined) return this.#journal.read(id);
    await this.#accepted(id, underWay, waiting);
    return this.#readAccepted(id);
  }

  /** Nobody may take a failing store for a payment that was not made. */
  async #readAccepted(id: string): Promise<PaymentRecord> {
    try {
      return await this.#journal.read(id);
    } catch (cause) {
      throw new SdkError(
        "OutcomeUnknown",
        "the payment was taken, and the wallet's store does not answer; look at the account's activity before you pay again",
        { cause },
      );
    }
  }

  /**
   * Waits for a payment's end; gives the index of its block.
   *
   * @throws SdkError `TombstonePassed`, `SpentByAnotherPayment`: it may be paid again. `UnknownPayment`. `OutcomeUnknown` where the
   * wallet is closed before
   */
  async ended(id: string, { signal, pollInterval }: WaitOptions = {}): Promise<bigint> {
    for (;;) {
      const record = this.#journal.findOpen(id) ?? (await this.#journal.read(id));
      if (record.end?.kind === "paid") return record.end.blockIndex;
      if (record.end !== undefined) throw isVoid(record.end.reason);
      signal?.throwIfAborted();
      if (this.#closing.signal.aborted) throw wasClosed();
      if (!this.#underWay.has(id)) await this.#options.sync();
      await pause(this.#options.clock, pollInterval ?? this.#options.source.pollInterval, signal);
    }
  }

  /** As `Payment.receipts`. */
  async receipts(id: string): Promise<readonly PaymentReceipt[]> {
    const record = await this.#journal.read(id);
    return receiptsOf(record, this.#keysOf(id), this.changeOf(id, record.terms.changeSubaddress)?.txOut);
  }

  /** As `Payment.outputs`. */
  async paidOutputs(id: string): Promise<readonly PaidOutput[]> {
    return paidOutputsOf(await this.#journal.read(id), this.#keysOf(id));
  }

  /** As `OpenWallet.transaction`. */
  async transaction(id: string): Promise<PreparedPayment | UnsignedPayment | undefined> {
    const { unsigned, attempts } = await this.#journal.read(id);
    return unsigned ?? attempts.at(-1);
  }

  /** The change of the payment with this id: the ledger has the payment where it has that, whichever device made it. */
  changeOf(id: string, subaddress = CHANGE_SUBADDRESS): UnverifiedTxOut | undefined {
    const spendPublicKey = this.#account.subaddressSpendPublicKey(subaddress);
    return this.#options.source.outputs.received(this.#keysOf(id).changePublicKey(spendPublicKey));
  }

  /** Looks what the blocks that are new tell of payments that nobody proposes any more. */
  async settle(): Promise<void> {
    const { outputs } = this.#options.source;
    for (const { id, attempts, unsigned } of this.open) {
      if (this.#underWay.has(id)) continue;
      const fates = attempts.map((attempt) => fateOf(attempt, outputs));
      if (unsigned !== undefined) fates.push(fateOfUnsigned(unsigned, outputs));
      const made = fates.find((fate) => fate.kind === "inLedger");
      if (made !== undefined) await this.#end(id, { kind: "paid", blockIndex: made.blockIndex });
      else if (fates.every(({ kind }) => kind !== "open")) {
        const isSpent = fates.some(({ kind }) => kind === "spentByAnother");
        await this.#end(id, { kind: "void", reason: isSpent ? "inputSpent" : "expired" });
      }
    }
  }

  /** Stops following payments; another process, or a later one, goes on. */
  async close(): Promise<void> {
    this.#closing.abort();
    await Promise.allSettled(this.#following.values());
  }

  async #start(payment: IdentifiedOrder): Promise<PaymentUnderWay | undefined> {
    const { id } = payment;
    const known = await this.#known(payment);
    if (known?.end?.kind === "paid") return undefined;
    const current = this.#underWay.get(id);
    if (current !== undefined) return current;
    // What other processes have under way spends outputs too.
    await this.resume();
    const resumed = this.#underWay.get(id);
    if (resumed !== undefined) return resumed;
    const isOpen = known !== undefined && known.end === undefined && known.refusal === undefined;
    const earlier = isOpen ? openAttempts(known) : undefined;
    if (isOpen) await this.#noteLeaving(id);
    const underWay = this.#options.payments.send(this.#orderOf(payment), {
      ...(earlier === undefined ? {} : { earlier }),
      onBuilt: async (attempt) => {
        await this.#journal.add(payment, attempt, true);
      },
    });
    return this.#hold(id, underWay);
  }

  /** A payment that was given up meanwhile does not leave. */
  async #noteLeaving(id: string): Promise<void> {
    await this.#journal.change(id, (record) => {
      if (record.end?.kind === "void") throw isVoid(record.end.reason);
      return { ...record, isSent: true, refusal: undefined };
    });
  }

  /**
   * What is known of a payment, from the store or from the ledger, which another device of the account may have paid it on.
   *
   * @throws SdkError `IdempotencyKeyReused`
   */
  async #known({ id, terms }: IdentifiedOrder): Promise<PaymentRecord | undefined> {
    const record = await this.find(id);
    if (record !== undefined && !termsEqual(record.terms, terms)) throw keyReused();
    if (record?.end?.kind === "paid") return record;
    const made = this.changeOf(id, terms.changeSubaddress);
    if (made === undefined) return record;
    if (isChangeOfOther(made, terms)) throw keyReused();
    const end = { kind: "paid", blockIndex: made.blockIndex } as const;
    return this.#journal.noteMade({ id, terms }, end);
  }

  /** What fails because another device has made the payment is no failure; that is known once the ledger was looked at. */
  async #unlessMade(payment: IdentifiedOrder, attempt: () => Promise<PaymentRecord>): Promise<PaymentRecord> {
    try {
      return await attempt();
    } catch (error) {
      const known = await this.#known(payment).catch((reason: unknown) => {
        if (reason instanceof SdkError && reason.code === "IdempotencyKeyReused") throw reason;
      });
      if (known?.end?.kind === "paid") return known;
      throw error;
    }
  }

  /** Another device may have made the payment, or another one under its key, in blocks that are read just before it is built. */
  #orderOf({ id, terms, order }: IdentifiedOrder): PaymentOrder {
    const requireOpen = () => {
      if (this.changeOf(id, terms.changeSubaddress) !== undefined) throw keyReused();
    };
    return { ...order(this.#keysOf(id)), requireOpen };
  }

  #keysOf(id: string): OutputKeys {
    return new OutputKeys(this.#options.account.viewPrivateKey, id);
  }

  #hold(id: string, underWay: PaymentUnderWay): PaymentUnderWay {
    this.#underWay.set(id, underWay);
    return underWay;
  }

  /** Lets the caller's options decide until a node has accepted the payment, or the caller gives up. */
  async #accepted(id: string, underWay: PaymentUnderWay, waiting: WaitOptions): Promise<void> {
    const closing = this.#closing.signal;
    const signal = waiting.signal === undefined ? closing : AbortSignal.any([waiting.signal, closing]);
    try {
      await underWay.accepted({ ...waiting, signal });
    } finally {
      const following = this.#follow(id, underWay);
      // What is stored tells of the end when the caller learns of it.
      if (underWay.hasEnded) await following;
    }
  }

  #follow(id: string, underWay: PaymentUnderWay): Promise<void> {
    const current = this.#following.get(underWay);
    if (current !== undefined) return current;
    const following = this.#toItsEnd(id, underWay).finally(() => {
      if (this.#underWay.get(id) === underWay) this.#underWay.delete(id);
      this.#following.delete(underWay);
    });
    this.#following.set(underWay, following);
    // Where the store fails and nobody waits for it, the end is noted after a later `sync`.
    following.catch(() => {});
    return following;
  }

  async #toItsEnd(id: string, underWay: PaymentUnderWay): Promise<void> {
    const { signal } = this.#closing;
    while (!signal.aborted) {
      let blockIndex: bigint;
      try {
        blockIndex = await underWay.confirmed({ signal });
      } catch (error) {
        if (signal.aborted) return;
        if (!(error instanceof SdkError && error.code === "OutcomeUnknown"))
          return this.#noteFailure(id, error);
        await pause(this.#options.clock, UNREADABLE_PAUSE_MS, signal);
        continue;
      }
      return this.#end(id, { kind: "paid", blockIndex });
    }
  }

  /** Whoever waits for the payment is told the error itself. */
  async #noteFailure(id: string, error: unknown): Promise<void> {
    // Nothing was built.
    if (this.#journal.findOpen(id) === undefined) return;
    const code = error instanceof SdkError ? error.code : undefined;
    if (code === "TombstonePassed") return this.#end(id, { kind: "void", reason: "expired" });
    if (code === "SpentByAnotherPayment") return this.#end(id, { kind: "void", reason: "inputSpent" });
    const refusal = code === "Rejected" ? String((error as SdkError).data.result) : undefined;
    await this.#journal.change(id, (record) => ({ ...record, isSent: refusal !== undefined, refusal }));
  }

  async #end(id: string, end: PaymentEnd): Promise<void> {
    const { blockCount } = this.#options.source.outputs;
    const followed = new Set(this.#journal.findOpen(id)?.attempts.map(({ txHash }) => bytesToHex(txHash)));
    const record = await this.#journal.change(id, (current) => {
      // Another process may have built a transaction for it that can still be made.
      const isOpen = current.attempts.some(
        ({ txHash, tombstoneBlock }) => tombstoneBlock > blockCount && !followed.has(bytesToHex(txHash)),
      );
      return end.kind === "void" && (isOpen || current.end?.kind === "paid") ? current : { ...current, end };
    });
    if (record.end !== undefined) await this.#journal.noteEnd(id);
  }
}

function isUnderWay({ end, isSent, refusal }: PaymentRecord): boolean {
  return end === undefined && isSent && refusal === undefined;
}

function openAttempts({ attempts, isSent }: PaymentRecord): EarlierAttempts {
  return { attempts, mayBeTaken: isSent };
}

function keyReused(): SdkError {
  return new SdkError(
    "IdempotencyKeyReused",
    "the idempotency key stands for another payment, of another amount or to somebody else; take a new key for each payment",
  );
}

function wasClosed(): SdkError {
  return new SdkError(
    "OutcomeUnknown",
    "the wallet was closed before the payment's end was known; open it again, and it is followed",
  );
}

function isVoid(reason: VoidReason): SdkError {
  if (reason === "expired") return expired();
  if (reason === "inputSpent") return spentByAnother();
  const message = "the payment was given up before it was made; it can be made again";
  return new SdkError("UnknownPayment", message, { retryable: true });
}

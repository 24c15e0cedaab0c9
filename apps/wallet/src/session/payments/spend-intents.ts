/**
 * Tracks each spend from the user's confirmation until the journal has it, so that every tab can show it. A lock means
 * that a tab is still building the spend. A marker without a lock means that a payment stopped. Markers hold only random
 * ids and are in `localStorage`, which is written synchronously and is not part of a backup. The details are in the vault.
 *
 * A spend is journaled before it is sent, so its absence proves that nothing was sent, but only in the store that it
 * would have been written to. A marker's value is therefore that store's id.
 */
import { list, mapped, optional, refuseValue, struct, text, u64 } from "@mobilecoin-ts/documents";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import { isRepeatedPayment } from "@mobilecoin-ts/sdk/internal/values";
import { type ReadonlySignal, signal } from "@preact/signals";
import { CONFIRMED_PREFIX } from "../../browser/local-storage.ts";
import { moment, type RecordKind, type VaultData, VaultRecord } from "../../vault/records/vault-record.ts";
import type { Vault } from "../../vault/vault.ts";
import type { OpenAccount, PagePayment } from "../session.ts";
import { buildInTurn } from "./build-in-turn.ts";

const PURPOSES = ["pay", "fundGift", "claimGift", "cancelGift", "swap", "cancelSwap"] as const;

/** Starts the random intent id of a gift or swap. The intent of a payment has that payment's id. */
export const LINK_PREFIX = "link-";

export interface SpendTerms {
  /**
   * The payment's random id, or a function that derives the id from a gift or an offer. A derived id identifies the
   * transaction in the ledger, so it is stored only in the vault.
   */
  readonly id: string | (() => Promise<string>);
  readonly purpose: (typeof PURPOSES)[number];
  readonly tokenId: bigint;
  readonly amount?: bigint | undefined;
  /** An address or a payment request. */
  readonly to?: string | undefined;
}

interface Details extends Required<SpendTerms> {
  readonly id: string;
  readonly paymentId: string | undefined;
  readonly createdAt: Date;
}

/** A spend that the journal does not have. The details are missing if its tab could not store them. */
export interface SpendIntent extends Partial<Details> {
  readonly id: string;
  readonly isRunning: boolean;
  /** Whether the store proves that the spend stopped before it was sent. */
  readonly isUnsent?: boolean;
}

export const intentsShape = list(
  struct<Details>({
    id: ["id", text],
    purpose: ["purpose", mapped(text, parsePurpose, String)],
    tokenId: ["token_id", u64],
    amount: ["amount", optional(u64)],
    to: ["to", optional(text)],
    paymentId: ["payment_id", optional(text)],
    createdAt: ["created_at", moment],
  }),
);

type Account = Pick<OpenAccount, "payments" | "view" | "wallet">;
type IntentVault = VaultData & Partial<Pick<Vault, "readStoreId">>;

export class SpendIntents {
  readonly #vault: IntentVault;
  readonly #account: Account;
  readonly #kind: RecordKind;
  readonly #scope: string;
  readonly #prefix: string;
  readonly #all = signal<readonly SpendIntent[]>([]);
  readonly #hasFailed = signal(false);
  readonly #updates = new TaskQueue();
  /** The ids of the spends whose end this tab is waiting for. */
  readonly #awaited = new Set<string>();
  #isLoaded = false;
  /** The store's id when it was last read. An outdated one can only prevent a proof. */
  #storeId: string | undefined;

  /** @param scope the name that identifies the account and its network */
  constructor(vault: IntentVault, account: Account, scope: string) {
    this.#vault = vault;
    this.#account = account;
    this.#scope = scope;
    this.#kind = `intents ${scope}`;
    this.#prefix = `${CONFIRMED_PREFIX}${scope} `;
    void this.#readStoreId();
    const stop = vault.watch?.((change) => {
      if (change.type === "locked") stop?.();
      else if (change.type === "data" && change.kind === this.#kind) void this.refresh();
    });
  }

  get all(): ReadonlySignal<readonly SpendIntent[]> {
    return this.#all;
  }

  /** Whether the last refresh could not read or write the records. The next refresh retries. */
  get hasFailed(): ReadonlySignal<boolean> {
    return this.#hasFailed;
  }

  /**
   * Lists a spend while `send` runs, which resolves with the payment's id once the journal has it.
   *
   * @param isWatched returns whether the user would see an error. If not, a failed payment stays listed, unless it
   * was rejected as a repeat.
   * @throws the error of `send`, or the vault's error if the details cannot be stored, in which case nothing is sent
   */
  run(terms: SpendTerms, send: () => Promise<string | undefined>, isWatched: () => boolean) {
    const { purpose, tokenId, amount, to } = terms;
    const id =
      purpose === "pay" && typeof terms.id === "string" ? terms.id : LINK_PREFIX + crypto.randomUUID();
    const sent = navigator.locks.request(this.#prefix + id, async () => {
      try {
        const paymentId = typeof terms.id === "string" ? terms.id : await terms.id();
        const details = { id, paymentId, purpose, tokenId, amount, to, createdAt: new Date() };
        await this.#update(async (record) => {
          await record.change((all) => [...omit(all, id), details]);
          this.#all.value = [...omit(this.#all.value, id), { ...details, isRunning: true }];
        });
        const sentId = await buildInTurn(this.#scope, send);
        // A stopped payment or new gift gets another id when the user enters it again, so the journal cannot replace it.
        for (const other of this.#all.value) {
          if (other.isRunning || other.purpose !== purpose || typeof terms.id !== "string") continue;
          if (other.to === to && other.amount === amount && other.tokenId === tokenId) this.#unmark(other.id);
        }
        this.#unmark(id);
        return sentId;
      } catch (error) {
        // The read fails if the wallet was locked, which closes the review before the user can read the error.
        const [read] = await Promise.allSettled([this.#account.payments.read(id)]);
        if (isRepeatedPayment(error) || (read.status === "fulfilled" && isWatched())) this.#unmark(id);
        throw error;
      }
    });
    this.#mark(id);
    return sent.finally(() => void this.refresh());
  }

  dismiss(id: string): Promise<void> {
    this.#unmark(id);
    return this.refresh();
  }

  /** Reads the intents of all tabs, without waiting for the running ones. */
  async refresh(): Promise<void> {
    const [{ status }] = await Promise.allSettled([this.#reconcile()]);
    this.#hasFailed.value = status === "rejected";
  }

  /** Refreshes unless the list is known to be current, so that an idle wallet does not read the vault after each sync. */
  async poll(): Promise<void> {
    // On slow storage, polls would otherwise accumulate ahead of the next spend.
    if (!this.#updates.isIdle) return;
    const listed = this.#all.value;
    const marked = this.#listMarked();
    const { payments } = this.#account.view.value;
    const isCurrent =
      listed.length === marked.length &&
      listed.every((intent) => marked.includes(intent.id) && !isJournaled(intent, payments));
    if (!this.#isLoaded || this.#hasFailed.value || !isCurrent) await this.refresh();
  }

  #reconcile(): Promise<void> {
    return this.#update(async (record) => {
      const { payments, view } = this.#account;
      const stored = record.value.value;
      const marked = this.#listMarked();
      const { held = [], pending = [] } = await navigator.locks.query();
      const locks = [...held, ...pending].filter(({ mode }) => mode === "exclusive");
      const running = this.#parseIds(locks.map(({ name = "" }) => name));
      const intents: SpendIntent[] = [];
      // A spend may have stored its payment's id and stopped since the record was opened.
      await record.refresh();
      const known = [...this.#all.value, ...stored, ...record.value.value];
      for (const id of new Set([...known.map((intent) => intent.id), ...marked, ...running])) {
        const isRunning = running.includes(id);
        const intent: SpendIntent = { ...known.findLast((other) => other.id === id), id, isRunning };
        if (isRunning) {
          this.#refreshAfter(id);
          intents.push({ ...intent, isUnsent: false });
          continue;
        }
        // The view gets the payment before its intent is removed, so that one of them is always visible.
        await payments.read(intent.paymentId ?? id);
        if (isJournaled(intent, view.value.payments)) this.#unmark(id);
        if (!marked.includes(id) || !this.#listMarked().includes(id)) continue;
        intents.push({ ...intent, isUnsent: await this.#provesUnsent(intent) });
      }
      this.#all.value = intents;
      this.#isLoaded = true;
      for (const { id } of stored) {
        if (!intents.some((intent) => intent.id === id)) await record.change((all) => omit(all, id));
      }
    });
  }

  /** Returns whether the journal, which has just been found to lack a stopped spend, would have it if it had been sent. */
  async #provesUnsent({ id, paymentId }: SpendIntent): Promise<boolean> {
    // Without its details, the id under which the journal stores a gift or a swap is unknown.
    if (paymentId === undefined && id.startsWith(LINK_PREFIX)) return false;
    const storeId = await this.#readStoreId();
    return storeId !== undefined && storeId === withStorage((storage) => storage.getItem(this.#prefix + id));
  }

  async #readStoreId(): Promise<string | undefined> {
    // A store that cannot be read proves nothing, so the status is shown as unknown.
    this.#storeId = await this.#vault.readStoreId?.(this.#account.wallet).catch(() => undefined);
    return this.#storeId;
  }

  /** Refreshes when a spend's lock is released, which also happens if its tab closes. */
  #refreshAfter(id: string): void {
    if (this.#awaited.has(id)) return;
    this.#awaited.add(id);
    void navigator.locks.request(this.#prefix + id, { mode: "shared" }, () => {
      this.#awaited.delete(id);
      void this.refresh();
    });
  }

  async #update(update: (record: VaultRecord<readonly Details[]>) => Promise<void>): Promise<void> {
    // The record is opened for each update, so it must not watch the vault.
    const vault: VaultData = {
      read: (kind) => this.#vault.read(kind),
      update: (kind, change) => this.#vault.update(kind, change),
    };
    await this.#updates.run(async () => update(await VaultRecord.open(vault, this.#kind, intentsShape, [])));
  }

  #listMarked(): string[] {
    return this.#parseIds(withStorage(Object.keys) ?? []);
  }

  #parseIds(names: readonly string[]): string[] {
    return names
      .filter((name) => name.startsWith(this.#prefix))
      .map((name) => name.slice(this.#prefix.length));
  }

  #mark(id: string): void {
    withStorage((storage) => storage.setItem(this.#prefix + id, this.#storeId ?? ""));
  }

  #unmark(id: string): void {
    withStorage((storage) => storage.removeItem(this.#prefix + id));
  }
}

/** Returns whether any tab is building a spend that the user has confirmed. */
export async function isAnySpendRunning(): Promise<boolean> {
  const { held = [] } = await navigator.locks.query();
  return held.some(({ name }) => name?.startsWith(CONFIRMED_PREFIX));
}

/** Returns whether the journal has a spend. */
export function isJournaled(intent: SpendIntent, payments: ReadonlyMap<string, PagePayment>): boolean {
  const payment = payments.get(intent.paymentId ?? intent.id);
  if (payment === undefined) return false;
  // A retry has the same payment id as the attempt that failed before it.
  return payment.status.state !== "void" || payment.createdAt >= (intent.createdAt ?? payment.createdAt);
}

function omit<T extends { readonly id: string }>(items: readonly T[], id: string): T[] {
  return items.filter((item) => item.id !== id);
}

function withStorage<T>(access: (storage: Storage) => T): T | undefined {
  try {
    return access(localStorage);
  } catch {
    // A browser can block this storage. Only the reminder on Home is lost, and no funds depend on it.
    return undefined;
  }
}

function parsePurpose(name: string): SpendTerms["purpose"] {
  const purpose = PURPOSES.find((known) => known === name);
  if (purpose === undefined) throw refuseValue("is not a known purpose");
  return purpose;
}

import { CodedError } from "@mobilecoin-ts/runtime";
import { isInvariantError } from "@mobilecoin-ts/runtime/internal";
import {
  type Clock,
  type FogAccess,
  type LedgerAccess,
  type OpenWallet,
  type Payment,
  readOutcome,
  type Snapshot,
} from "@mobilecoin-ts/sdk";
import type { BalanceReport, Exposure, Property } from "../oracle/history.ts";
import { describeIntent, type Intent } from "../oracle/intent.ts";
import type { World } from "../world/world.ts";

/**
 * How a program holds its keys. With `remoteSigner`, it has view keys and calls a signer directly. With
 * `offlineSigner`, it exchanges files with its signer.
 */
export type KeyCustody = "spendKey" | "remoteSigner" | "offlineSigner";

interface SessionParts {
  readonly world: World;
  readonly wallet: OpenWallet;
  readonly access: LedgerAccess | FogAccess;
  readonly clock: Clock;
  readonly custody: KeyCustody;
  readonly name: string;
  readonly store: string;
  /** See `BalanceReport.lineage`. */
  readonly lineage: object;
  readonly process: BalanceReport["process"];
}

/** The result of a call, or the code of the error that it threw. */
export type Outcome<T> =
  | {
      readonly value: T;
      readonly code?: undefined;
      readonly retryable?: undefined;
      readonly isUnpaid?: undefined;
    }
  | {
      readonly value?: undefined;
      readonly code: string;
      readonly retryable?: boolean;
      readonly isUnpaid?: boolean;
    };

/** The error codes that, according to the documentation, guarantee that a payment can never land. */
const VOID_CODES = ["TombstonePassed", "SpentByAnotherPayment"];
export const KEY_ERROR_CODES = ["IdempotencyKeyReused", "IdempotencyKeyContested"];

/**
 * A running program's interface to its wallet. It records every request and every wallet report, so that the oracle can
 * check them.
 */
export class Session {
  readonly world: World;
  readonly wallet: OpenWallet;
  readonly parts: SessionParts;
  /** Whether a sync has succeeded since the program issued the subaddress `UNTRACKED`. */
  hasSearchedNewSubaddress = false;

  constructor(parts: SessionParts) {
    this.world = parts.world;
    this.wallet = parts.wallet;
    this.parts = parts;
    parts.wallet.watch({
      output: () => {},
      payment: (payment) => {
        // A notification may arrive late, so apply it only to the transaction that it refers to.
        this.#record(payment, this.#intentsOf(payment.id), []);
        if (payment.status.state === "void") void this.#recheck(payment.id);
      },
    });
  }

  log(text: string): void {
    this.world.log(this.parts.name, text);
  }

  fail(property: Property, message: string): void {
    this.log(`VIOLATION: ${message}`);
    this.world.history.violations.push({ property, message: `${this.parts.name}: ${message}` });
  }

  /** Records that the program requested `intent`. */
  request(intent: Intent): void {
    this.world.history.requests.push({ store: this.parts.store, intent });
  }

  /** Makes an SDK call and returns its outcome. Reports a violation if an assertion fails, or an error has no code. */
  async attempt<T>(label: string, call: () => Promise<T>): Promise<Outcome<T>> {
    try {
      return { value: await call() };
    } catch (error) {
      if (!(error instanceof CodedError) || isInvariantError(error)) {
        const fault = error instanceof CodedError ? error.cause : error;
        this.fail("unexpectedError", `${label} threw ${fault instanceof Error ? fault.stack : fault}`);
        return { code: "unexpected" };
      }
      this.log(`${label} throws ${error.code}`);
      return {
        code: error.code,
        retryable: error.retryable,
        isUnpaid: readOutcome(error).outcome === "unpaid",
      };
    }
  }

  /** Makes an SDK call for `intent`. If the call fails, records what the error implies about that payment. */
  async attemptFor<T>(intent: Intent, label: string, call: () => Promise<T>): Promise<Outcome<T>> {
    const exposed = this.listExposed();
    const fullyScanned = fullyScannedIn(this.wallet.snapshot);
    this.request(intent);
    this.log(`${label} ${describeIntent(intent)}`);
    const outcome = await this.attempt(`${label} "${intent.key}"`, call);
    const { code = "" } = outcome;
    if (KEY_ERROR_CODES.includes(code)) this.#recordKeyError(intent.key, code, intent, fullyScanned);
    if (outcome.isUnpaid || VOID_CODES.includes(code)) {
      this.world.history.voids.push({ by: this.parts.name, intents: [intent], txHash: undefined, exposed });
    }
    return outcome;
  }

  /** Makes an SDK call that returns the payment for `intent`, and records its status. */
  async start(intent: Intent, label: string, call: () => Promise<Payment>): Promise<Outcome<Payment>> {
    const exposed = this.listExposed();
    const outcome = await this.attemptFor(intent, label, call);
    if (outcome.value !== undefined) {
      this.world.history.keysByPaymentId.set(outcome.value.id, intent.key);
      this.#record(outcome.value, [intent], exposed);
    }
    return outcome;
  }

  /** Waits until a payment is confirmed, and records the outcome. */
  async confirm(intent: Intent, payment: Pick<Payment, "confirmed">): Promise<Outcome<bigint>> {
    const outcome = await this.attemptFor(intent, "confirmed()", () => payment.confirmed());
    if (outcome.value !== undefined) this.recordPaid(intent, outcome.value);
    return outcome;
  }

  /** Starts a payment and waits until it is confirmed. */
  async complete(intent: Intent, label: string, call: () => Promise<Payment>): Promise<Outcome<bigint>> {
    const started = await this.start(intent, label, call);
    if (started.code !== undefined) return { code: started.code };
    const outcome = await this.confirm(intent, started.value);
    if (outcome.code === undefined && started.value.status.state !== "paid") {
      this.fail("staleStatus", `"${intent.key}" is ${started.value.status.state} after confirmed() resolved`);
    }
    return outcome;
  }

  recordPaid(intent: Intent, blockIndex: bigint): void {
    this.log(`"${intent.key}" is confirmed in block ${blockIndex}`);
    this.world.history.paid.push({ by: this.parts.name, intents: [intent], blockIndex });
  }

  /** Looks up a payment by its ID, and records its status. */
  async lookUp(id: string): Promise<Payment | undefined> {
    const exposed = this.listExposed();
    const { value } = await this.attempt(`payment("${id}")`, () => this.wallet.payment(id));
    if (value !== undefined) this.#record(value, this.#intentsOf(id), exposed);
    return value;
  }

  /** Records and returns the balances of a snapshot. */
  recordSnapshot(snapshot: Snapshot = this.wallet.snapshot): BalanceReport {
    const indices = (outputs: readonly { globalIndex: bigint }[]) =>
      new Set(outputs.map((one) => one.globalIndex));
    const report = {
      by: this.parts.name,
      lineage: this.parts.lineage,
      store: this.parts.store,
      process: this.parts.process,
      isSynced: isSyncResult(snapshot),
      blockCount: snapshot.blockCount,
      ledgerBlockCount: this.world.ledger.blockCount,
      totals: new Map([...snapshot.balances].map(([tokenId, { total }]) => [tokenId, total])),
      verified: indices(snapshot.unspent),
      unverified: indices(snapshot.unverified),
      fullyScanned: fullyScannedIn(snapshot),
      isViewOnly: this.parts.custody !== "spendKey",
      hasSearchedNewSubaddress: this.hasSearchedNewSubaddress,
    };
    this.world.history.balances.push(report);
    return report;
  }

  /**
   * Looks up a payment that was reported as void a second time, because another process may be about to release a
   * transaction for that payment.
   */
  async #recheck(id: string): Promise<void> {
    await this.parts.clock.sleep(1 + this.world.random.below(2 * this.world.blockMs));
    await this.lookUp(id);
  }

  /** Returns the transactions that have left this program's store so far. */
  listExposed(): Exposure[] {
    return this.world.history.exposures.filter(({ store }) => store === this.parts.store);
  }

  #intentsOf(id: string): Intent[] {
    return this.world.history.intentsOfPayment(id, this.parts.store);
  }

  #record(
    { id, status, txHash, isCancelled }: Payment,
    intents: readonly Intent[],
    exposed: readonly Exposure[],
  ): void {
    const key = intents[0]?.key;
    this.log(`"${key ?? id.slice(0, 16)}" is ${Object.values(status).join(" ")}`);
    if (key === undefined) return;
    const report = { by: this.parts.name, intents };
    if (status.state === "paid") this.world.history.paid.push({ ...report, blockIndex: status.blockIndex });
    if (status.state === "void") this.world.history.voids.push({ ...report, txHash, exposed });
    if (isCancelled) this.world.history.cancelled.add(key);
    if (status.state === "undecided") this.#recordKeyError(key, "undecided", undefined, 0n);
  }

  #recordKeyError(key: string, code: string, intent: Intent | undefined, fullyScanned: bigint): void {
    const { history } = this.world;
    const { name: by, store, custody, access } = this.parts;
    const wallet = { isViewOnly: custody !== "spendKey", usesFog: !("blocks" in access), fullyScanned };
    const anywhere =
      history.intentsOf(key).length > 1 || history.isCancelRequested(key) ? "anywhere" : "none";
    const otherTerms = history.intentsOf(key, store).length > 1 ? "sameStore" : anywhere;
    history.keyErrors.push({ by, key, code, otherTerms, intent, ...wallet });
  }
}

/** Returns whether a snapshot is at the block count that its services have reported to the running process. */
function isSyncResult({ blockCount, freshness: { ledger, view = ledger } }: Snapshot): boolean {
  return ledger > 0n && blockCount === (view < ledger ? view : ledger);
}

/**
 * Returns the number of blocks, starting at block 0, that a snapshot reports as scanned for both Fog and non-Fog
 * payments.
 */
function fullyScannedIn({ coverage, blockCount }: Snapshot): bigint {
  if (coverage.kind === "allBlocks") return blockCount;
  return coverage.kind === "recovered" && coverage.firstBlock === 0n ? coverage.blockCount : 0n;
}

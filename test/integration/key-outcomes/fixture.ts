/** The account, the ledger and the table format that the tests of an idempotency key's outcome share. */
import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { type LedgerAccess, memoryStore, openWallet, SdkError, type Store } from "@mobilecoin-ts/sdk";
import { expect, onTestFinished, test } from "vitest";
import { ledgerOfStrangers, MOB } from "../../../packages/wallet/sdk/src/testing/people.ts";

export const KEY = "order-1";
export const MNEMONIC = generateMnemonic();
export const OWNER = AccountKey.fromMnemonic(MNEMONIC);
export const PAYEE = AccountKey.random().defaultSubaddress;
export const TERMS = { to: PAYEE, amount: MOB };
export const OTHER_TERMS = { to: PAYEE, amount: 2n * MOB };

/** The number of blocks after which a transaction expires. */
export const LIFETIME = 5n;

/** The cell of an observer whose call would wait for the call that is already running. */
export const WAITS = "waits";

/** A ledger on which the account has one output, and a store that can fail. */
export class Fixture {
  readonly ledger = ledgerOfStrangers(20);
  readonly #records = memoryStore();
  readonly store: Store = { ...this.#records, get: (name) => this.#read(name) };
  readonly #resumed = Promise.withResolvers<void>();
  #beforeRead: (() => Promise<void>) | undefined;
  /** Whether a call with the key is still running, so that another valid call would wait for its turn. */
  hasRunningCall = false;

  constructor() {
    this.ledger.fund(OWNER.defaultSubaddress, [5n * MOB]);
  }

  async #read(name: string): Promise<Uint8Array | undefined> {
    await this.awaitRead();
    return this.#records.get(name);
  }

  /** Resolves when a record may be read, and rejects if the store is broken. */
  protected async awaitRead(): Promise<void> {
    await this.#beforeRead?.();
  }

  /** Makes every read of the store fail until the test has finished. */
  breakStore(): void {
    this.#beforeRead = () => Promise.reject(new SdkError("StoreUnavailable", "the disk is not responding"));
    onTestFinished(() => {
      this.#beforeRead = undefined;
    });
  }

  /** Appends enough blocks for every existing transaction to expire. */
  passLifetime(): void {
    for (let i = 0n; i < LIFETIME; i++) this.ledger.append([]);
  }

  /** Pays the key from another store. */
  async payElsewhere(terms: typeof TERMS): Promise<void> {
    await using wallet = await openWallet({ account: OWNER, network: this.#connect() });
    await (await wallet.pay(terms, { idempotencyKey: KEY, pollInterval: 1 })).confirmed({ pollInterval: 1 });
  }

  /** Cancels the key from another store, after a payment of its own that never lands. */
  async cancelElsewhere(): Promise<void> {
    await using wallet = await openWallet({ account: OWNER, network: this.#connect() });
    await wallet.prepare(TERMS, { idempotencyKey: KEY });
    await wallet.transaction(KEY);
    await wallet.cancel(KEY, { pollInterval: 1 });
  }

  /** Returns a connection whose transactions always land, while `ledger.fate` still applies to the store under test. */
  #connect(): LedgerAccess {
    const { ledger } = this;
    return {
      isDevnet: true,
      networkState: () => ledger.networkState(),
      blocks: (from, to) => ledger.blocks(from, to),
      provenTxOuts: (indices) => ledger.provenTxOuts(indices),
      propose(tx) {
        ledger.fates.unshift("appended");
        return ledger.propose(tx);
      },
    };
  }

  /**
   * Starts a call, and resolves when it has reached `pause`. The call then stays there until the test has finished.
   *
   * @throws Error if the call ends first.
   */
  async startPaused(call: (pause: () => Promise<never>) => Promise<unknown>): Promise<void> {
    const [reached, released] = [Promise.withResolvers<void>(), Promise.withResolvers<never>()];
    const running = call(() => {
      reached.resolve();
      return released.promise;
    });
    await Promise.race([reached.promise, running.then(() => expect.unreachable("the call did not pause"))]);
    this.hasRunningCall = true;
    onTestFinished(() => released.reject(new Error("the test has finished")));
  }

  /** Starts a call, and resolves when it reads the store. That read waits for `resumeRead`. */
  async startPausedAtRead(call: () => Promise<unknown>): Promise<void> {
    const reached = Promise.withResolvers<void>();
    this.#beforeRead = () => {
      reached.resolve();
      return this.#resumed.promise;
    };
    // Only the overlap with this call matters, and not its own result.
    call().catch(() => {});
    await reached.promise;
  }

  resumeRead(): void {
    this.#resumed.resolve();
  }
}

/**
 * Defines one test for each row of a table. The first line names the columns, the first column names the situation, and
 * blank lines are ignored.
 *
 * @param observe Creates a situation, and returns the answers of its observers by column.
 */
export function testTable<Situation>(
  table: string,
  situations: Readonly<Record<string, Situation>>,
  observe: (situation: Situation) => Promise<Readonly<Record<string, string>>>,
): void {
  const [[, ...columns] = [], ...rows] = table
    .split("\n")
    .filter((line) => line.trim() !== "")
    .map((line) => line.split("|").map((cell) => cell.trim()));

  test("the table has one row for each situation", () => {
    expect(rows.map(([name]) => name)).toEqual(Object.keys(situations));
  });

  for (const [name, situation] of Object.entries(situations)) {
    test(name, async () => {
      const [, ...cells] = rows.find(([first]) => first === name) ?? [];
      const answers = await observe(situation);
      expect(answers).toEqual(Object.fromEntries(columns.map((column, i) => [column, cells[i]])));
    });
  }
}

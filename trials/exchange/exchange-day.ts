import { AccountKey, type PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { Subaddresses } from "@mobilecoin-ts/sdk";
import { blockVersion, createTxOut, fakeFogHint, type TxOut } from "@mobilecoin-ts/transaction";
import { WalletState } from "../../packages/wallet/sdk/src/sync/wallet-state.ts";
import { MemoryLedger } from "../../packages/wallet/sdk/src/testing/memory-ledger.ts";
import type { Deposit } from "../../packages/wallet/service/src/engine/engine.ts";
import { FuzzRandom } from "../fuzz/random.ts";
import { VirtualClock } from "../payments/virtual-clock.ts";
import { MortalService, ServiceGone } from "./mortal-service.ts";
import { type Faults, UnreliableNetwork } from "./unreliable-network.ts";

export interface ExchangeDayOptions {
  readonly seed: number;
  readonly customers: number;
  readonly deposits: number;
  readonly withdrawals: number;
  /** How often the service is killed, over the whole day. */
  readonly kills: number;
  readonly onProgress?: (done: { readonly deposits: number; readonly withdrawals: number }) => void;
}

export interface ExchangeDay {
  /** What must not be; empty when all is well. */
  readonly wrong: readonly string[];
  readonly kills: number;
  readonly blocks: number;
  /** Simulated, seconds. */
  readonly duration: number;
  /** How often a withdrawal had to be asked for again. */
  readonly repeats: number;
  readonly faults: Faults;
}

/** Customers have the subaddresses from this one on; the first two are the exchange's own. */
const FIRST_CUSTOMER = 2;
/** Money of the exchange itself, which pays the fees. */
const OWN_OUTPUTS = 60;
const OWN_VALUE = 10_000_000n;
const DEPOSITS_A_BLOCK = 25;
const TELLERS = 20;
/** It asks again after this time, milliseconds. */
const PATIENCE_MS = 700;
/** What was refused so often in a row will be refused for ever. */
const MOST_TRIES = 500;

const exchange = AccountKey.fromRootEntropy(new Uint8Array(32).fill(1));
/** Each withdrawal goes to a subaddress of its own here, so that the ledger tells how often it was paid. */
const outside = AccountKey.fromRootEntropy(new Uint8Array(32).fill(2));

interface Withdrawal {
  readonly number: number;
  readonly customer: number;
  readonly amount: bigint;
}

function outputTo(recipient: PublicAddress, value: bigint): TxOut {
  const amount = { value, tokenId: 0n };
  return createTxOut({ blockVersion: blockVersion(4), amount, recipient, eFogHint: fakeFogHint() }).txOut;
}

/** What an exchange keeps of its customers, by what the service tells. */
class Books {
  readonly balances = new Map<number, bigint>();
  readonly seen = new Map<string, number>();
  cursor: string | undefined;

  credit(deposits: readonly Deposit[]): void {
    for (const { cursor, publicKey, subaddressIndex, amount } of deposits) {
      const output = bytesToHex(publicKey);
      this.seen.set(output, (this.seen.get(output) ?? 0) + 1);
      this.add(Number(subaddressIndex), amount.value);
      this.cursor = cursor;
    }
  }

  add(customer: number, value: bigint): void {
    this.balances.set(customer, (this.balances.get(customer) ?? 0n) + value);
  }
}

/**
 * An exchange takes deposits and pays withdrawals while its wallet service is killed at random steps, and nodes lag, restart, lose calls
 * and lie. In the end the books have to be what the ledger says.
 */
export async function exchangeDay(options: ExchangeDayOptions): Promise<ExchangeDay> {
  const { seed, customers, withdrawals, onProgress } = options;
  const random = new FuzzRandom(seed, 0);
  const clock = new VirtualClock(1);
  const ledger = new MemoryLedger();
  ledger.minimumFees = new Map([[0n, 100n]]);
  const own = Array.from({ length: OWN_OUTPUTS }, () => outputTo(exchange.defaultSubaddress, OWN_VALUE));
  ledger.append(own);
  const network = new UnreliableNetwork({ ledger, blockCount: 1n, clock, random });
  const service = new MortalService({ network, clock, random: new FuzzRandom(seed, 1) });
  const books = new Books();
  /** Truth: what was paid in, by public key of the output. */
  const paidIn = new Map(
    own.map(({ publicKey }) => [bytesToHex(publicKey), { customer: 0, value: OWN_VALUE }]),
  );
  const asked: Withdrawal[] = [];
  const done: Withdrawal[] = [];
  const wrong: string[] = [];
  let repeats = 0;

  /** Asks until the service answers; calls that change something name what they are about. */
  const insist = async <T>(question: Parameters<typeof service.ask<T>>[0]): Promise<T> => {
    for (let tries = 1; ; tries++) {
      try {
        return await service.ask(question);
      } catch (error) {
        if (!(error instanceof Error) || tries === MOST_TRIES) throw error;
        if (!(error instanceof ServiceGone)) repeats++;
        await clock.sleep(PATIENCE_MS);
      }
    }
  };

  const takeDeposits = async (): Promise<void> => {
    for (let left = options.deposits; left > 0; ) {
      const outputs = Array.from({ length: Math.min(left, 1 + random.below(2 * DEPOSITS_A_BLOCK)) }, () => {
        const customer = FIRST_CUSTOMER + random.below(customers);
        const value = 1_000_000n + BigInt(random.below(1_000_000));
        const output = outputTo(exchange.subaddress(BigInt(customer)), value);
        paidIn.set(bytesToHex(output.publicKey), { customer, value });
        return output;
      });
      ledger.append(outputs);
      left -= outputs.length;
      await clock.sleep(random.below(2_000));
    }
  };

  const readFeed = async (): Promise<void> => {
    while (books.seen.size < paidIn.size || done.length < withdrawals) {
      const news = await insist((engine) => engine.deposits(books.cursor, 200));
      books.credit(news);
      onProgress?.({ deposits: books.seen.size, withdrawals: done.length });
      if (news.length === 0) await clock.sleep(PATIENCE_MS);
    }
  };

  /** A customer who has something, and wants some of it. */
  const nextWithdrawal = (): Withdrawal | undefined => {
    const rich = [...books.balances].filter(([customer, value]) => customer >= FIRST_CUSTOMER && value > 0n);
    if (rich.length === 0) return undefined;
    const [customer, balance] = random.pick(rich);
    const amount = 1n + (balance * BigInt(random.below(1_000))) / 1_000n;
    return { number: asked.length, customer, amount };
  };

  const serveCustomers = async (): Promise<void> => {
    while (asked.length < withdrawals) {
      const withdrawal = nextWithdrawal();
      if (withdrawal === undefined) {
        await clock.sleep(PATIENCE_MS);
        continue;
      }
      asked.push(withdrawal);
      books.add(withdrawal.customer, -withdrawal.amount);
      await payOut(withdrawal);
      done.push(withdrawal);
    }
  };

  const payOut = async ({ number, amount }: Withdrawal): Promise<void> => {
    const payees = [{ to: outside.subaddress(BigInt(number)), amount: { value: amount, tokenId: 0n } }];
    for (;;) {
      const log = await insist((engine) =>
        engine.accounts[0]!.pay({ payees, idempotencyKey: `withdrawal ${number}` }),
      );
      for (let { status } = log; status !== "failed"; ) {
        if (status === "succeeded") return;
        await clock.sleep(PATIENCE_MS);
        ({ status } = await insist((engine) => engine.transactionLog(log.id)));
      }
      // It was not paid, and never will be: the same key pays anew.
      repeats++;
    }
  };

  const killService = async (): Promise<void> => {
    const progress = () => (books.seen.size + done.length) / (OWN_OUTPUTS + options.deposits + withdrawals);
    for (let kill = 1; kill <= options.kills; kill++) {
      while (progress() < kill / (options.kills + 1)) await clock.sleep(PATIENCE_MS);
      while (service.kills < kill) {
        await service.kill();
        await clock.sleep(PATIENCE_MS);
      }
    }
  };

  const day = async (): Promise<void> => {
    await insist(async (engine) => {
      if (engine.accounts.length === 0) await engine.importAccount({ accountKey: exchange });
      await engine.accounts[0]!.lookAt({ from: 0n, to: BigInt(FIRST_CUSTOMER + customers) });
    });
    const tellers = Array.from({ length: TELLERS }, serveCustomers);
    await Promise.all([takeDeposits(), readFeed(), killService(), ...tellers]);
  };

  const stop = new AbortController();
  const running = service.run(stop.signal);
  const working = day().finally(() => stop.abort());
  await clock.run(Promise.all([working, running, network.run(stop.signal)]));

  wrong.push(...wrongFeed(books, paidIn));
  wrong.push(...(await wrongPayouts(ledger, done)));
  wrong.push(...wrongBalances(books, paidIn, done));
  const { blockCount } = await ledger.networkState();
  return {
    ...{ wrong, kills: service.kills, blocks: Number(blockCount), repeats, faults: network.faults },
    duration: Math.round(clock.now() / 1_000),
  };
}

type PaidIn = ReadonlyMap<string, { readonly customer: number; readonly value: bigint }>;

/** Whether the feed had each deposit once. */
function wrongFeed({ seen }: Books, paidIn: PaidIn): string[] {
  const missing = [...paidIn.keys()].filter((output) => !seen.has(output));
  const unknown = [...seen.keys()].filter((output) => !paidIn.has(output));
  const repeated = [...seen].filter(([, times]) => times > 1);
  return [
    ...missing.map((output) => `deposit ${output} is not in the feed`),
    ...unknown.map((output) => `the feed has ${output}, which is no deposit`),
    ...repeated.map(([output, times]) => `the feed has deposit ${output} ${times} times`),
  ];
}

/** Reads the ledger as the payees do: each withdrawal has to be there once, with its amount. */
async function wrongPayouts(ledger: MemoryLedger, withdrawals: readonly Withdrawal[]): Promise<string[]> {
  const subaddresses: Subaddresses = { from: 0n, to: BigInt(withdrawals.length) };
  const payees = new WalletState(outside, [subaddresses], 1n);
  for await (const block of ledger.blocks(0n, 1n << 32n)) payees.apply(block);
  const received = Map.groupBy(payees.outputs, ({ subaddressIndex }) => Number(subaddressIndex));
  return withdrawals.flatMap(({ number, amount }) => {
    const values = (received.get(number) ?? []).map((output) => output.amount.value);
    return values.length === 1 && values[0] === amount
      ? []
      : [`withdrawal ${number} of ${amount} was paid as ${values.join(" and ") || "nothing"}`];
  });
}

/** Compares the books with what was paid in and out. */
function wrongBalances({ balances }: Books, paidIn: PaidIn, withdrawals: readonly Withdrawal[]): string[] {
  const truth = new Map<number, bigint>();
  const add = (customer: number, value: bigint) => truth.set(customer, (truth.get(customer) ?? 0n) + value);
  for (const { customer, value } of paidIn.values()) add(customer, value);
  for (const { customer, amount } of withdrawals) add(customer, -amount);
  return [...truth]
    .filter(([customer, value]) => balances.get(customer) !== value)
    .map(
      ([customer, value]) => `customer ${customer} has ${balances.get(customer)} in the books, and ${value}`,
    );
}

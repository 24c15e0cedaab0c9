/** The phases of a run: opening, a trading day with faults, drills, closing on a healthy network, and the loss of the store. */

import { pause } from "@mobilecoin-ts/runtime";
import type { FuzzRandom } from "../fuzz/random.ts";
import { collectStatements } from "./actors/accountant.ts";
import { Biller, STORIES } from "./actors/biller.ts";
import { deposit, depositGift, outputTo } from "./actors/depositors.ts";
import { Drills } from "./actors/drills.ts";
import { FeedReader } from "./actors/feed-reader.ts";
import { GuideProgram } from "./actors/guide-program.ts";
import { welcomeNewcomers } from "./actors/newcomers.ts";
import { welcomeBack, welcomeDuringStall, writeOldHistory } from "./actors/old-customers.ts";
import { Operator } from "./actors/operator.ts";
import { Overspender } from "./actors/overspender.ts";
import { merge } from "./actors/signed-payments.ts";
import { Sweeper } from "./actors/sweeper.ts";
import { CANCELLATIONS, METHODS, Teller } from "./actors/teller.ts";
import { prepareSweep } from "./actors/treasury.ts";
import { WithdrawalReader } from "./actors/withdrawal-reader.ts";
import { attempt } from "./world/api-client.ts";
import {
  addressOf,
  COLD,
  EXCHANGE_ACCOUNTS,
  HOT,
  OLD_CUSTOMERS,
  RESTRICTED_KEYS,
  THIEF,
  TOKENS,
  UNIT,
} from "./world/parties.ts";
import type { World } from "./world/world.ts";

export interface Workload {
  readonly customers: number;
  /** The number of scheduled deposits. Customers make additional deposits if a withdrawal needs more funds. */
  readonly deposits: number;
  /** The number of withdrawal payments. A batch payment pays several customers. */
  readonly withdrawals: number;
  /** The number of crashes, each followed by a restart, a failover or a restore. */
  readonly kills: number;
}

/**
 * The ways to recover from a crash, in the order in which they are used. Restores come last because they use up the
 * daily limits: after a restore, all spending that is missing from the backup counts against those limits.
 */
const RECOVERIES = ["failovers", "restarts", "restores", "restores"] as const;
/** The crashes that interrupt a sweep, as positions in a cycle of 16: a restart, a restore and a failover. */
const SWEEP_CRASHES = [1, 6, 12];
const MAX_CONCURRENT_WITHDRAWALS = 20;
const MIN_IMPATIENT_WITHDRAWALS = 8;
const CLOSING_BURST = 4;
/** The number of abandoned treasury transactions in a run. The last one has this many inputs. */
const TREASURY_BUILDS = 5;
/** The number of decoy outputs in the ledger. There are enough to fill the rings of a transaction with 16 inputs. */
const DECOYS = 120;
const RESERVE = 10_000n * UNIT;
const MAX_RESTRICTED_REQUESTS = 300;

export class Schedule {
  readonly operator: Operator;
  readonly program: GuideProgram;
  readonly #world: World;
  readonly #workload: Workload;
  readonly #random: FuzzRandom;
  readonly #teller: Teller;
  readonly #feed: FeedReader;
  readonly #withdrawals: WithdrawalReader;
  readonly #biller: Biller;
  readonly #sweeper: Sweeper;
  readonly #durationMs: number;
  #startedAt = 0;
  #oldBlock = 0n;

  constructor(world: World, workload: Workload) {
    this.#world = world;
    this.#workload = workload;
    this.#random = world.newRandom();
    this.operator = new Operator(world, workload.customers);
    this.program = new GuideProgram(world);
    this.#teller = new Teller(world, this.operator, this.program);
    this.#feed = new FeedReader(world);
    this.#withdrawals = new WithdrawalReader(world);
    this.#biller = new Biller(world);
    this.#sweeper = new Sweeper(world);
    this.#durationMs = Math.max(40_000, 12_000 * workload.kills, 250 * workload.withdrawals);
  }

  async run(): Promise<void> {
    const { network, records } = this.#world;
    const overspenders = await this.#open();
    this.program.restart();
    const [traded, closed] = [new AbortController(), new AbortController()];
    const random = this.#world.newRandom();
    const routines = Promise.all([
      this.#every(1_000, closed.signal, () => this.#feed.read()),
      this.#every(3_000, closed.signal, () => this.#withdrawals.read()),
      this.#every(5_000, closed.signal, () => this.#biller.readEvents()),
      this.#every(6_000, closed.signal, () => this.operator.syncKeyImages()),
      this.#every(2_000, traded.signal, () => this.operator.decideApprovals(random)),
    ]);
    const day = async () => {
      const drills = new Drills(this.#world, this.#teller, this.operator, this.program);
      await this.#biller.holdFirstMove();
      await drills.cancelWithinLimit();
      // Check this before the first crash, because rebuilding the tables would find these deposits too.
      await this.#world.until("the deposits that the first import skipped", async () =>
        [...records.deposits.values()].find(({ party, subaddress }) => party === COLD && subaddress === 0),
      );
      if (network.verifiesBlocks) await welcomeDuringStall(this.#world, this.operator, this.#oldBlock);
      network.isFaulty = true;
      await this.#trade(overspenders);
      network.isFaulty = false;
      traded.abort();
      for (const overspender of overspenders) await overspender.useUpLimit();
      await drills.run();
      await Promise.all([this.#closingWithdrawals(), this.#sweeper.replay()]);
      closed.abort();
    };
    await Promise.all([routines, day()]);
    await this.#close();
    this.program.stop();
    await welcomeNewcomers(this.#world);
  }

  async #open(): Promise<Overspender[]> {
    const world = this.#world;
    const { network, service } = world;
    const decoy = () => outputTo(addressOf(THIEF, 0), { value: 1n, tokenId: 0n }, "none");
    network.receive(Array.from({ length: DECOYS }, decoy));
    network.closeBlock();
    for (const party of EXCHANGE_ACCOUNTS) {
      const outputs = party === HOT ? MAX_CONCURRENT_WITHDRAWALS : party === COLD ? 1 : 4;
      for (const tokenId of TOKENS)
        for (let i = 0; i < outputs; i++)
          deposit(world, { party, subaddress: 0 }, { value: RESERVE, tokenId });
    }
    network.closeBlock();
    this.#oldBlock = writeOldHistory(world);
    await service.start();
    // The operator initially specifies a first block that is too late, and corrects it after the feed has advanced.
    await this.operator.repair(network.ledger.blockCount);
    await world.clock.sleep(2_000);
    await this.#feed.read();
    await this.operator.reimport(COLD);
    await this.#sweeper.createKey();
    const overspenders = [];
    for (const rules of RESTRICTED_KEYS) overspenders.push(await Overspender.create(world, rules));
    return overspenders;
  }

  async #trade(overspenders: readonly Overspender[]): Promise<void> {
    const world = this.#world;
    const { operator } = this;
    const { deposits, withdrawals } = this.#workload;
    const firstMethod = this.#random.below(METHODS.length);
    const requests = Math.min(Math.floor(this.#durationMs / 1_500), MAX_RESTRICTED_REQUESTS);
    this.#startedAt = world.clock.now();
    await Promise.all([
      this.#spread(deposits, 1, async (random) => this.#deposit(random)),
      this.#spread(withdrawals, MAX_CONCURRENT_WITHDRAWALS, (random, i) =>
        this.#teller.withdraw(random, METHODS[(firstMethod + i) % METHODS.length]!),
      ),
      this.#spread(
        Math.max(MIN_IMPATIENT_WITHDRAWALS, Math.ceil(withdrawals / 10)),
        MAX_CONCURRENT_WITHDRAWALS,
        (random) => this.#teller.withdraw(random, "impatient"),
      ),
      this.#spread(
        Math.max(CANCELLATIONS.length, Math.ceil(withdrawals / 10)),
        MAX_CONCURRENT_WITHDRAWALS,
        (random, i) => this.#teller.withdrawAndCancel(random, CANCELLATIONS[i % CANCELLATIONS.length]!),
      ),
      this.#spread(Math.ceil(withdrawals / 4), MAX_CONCURRENT_WITHDRAWALS, (random) =>
        this.#teller.withdraw(random, "program"),
      ),
      this.#spread(Math.ceil(deposits / 100), 2, (random) =>
        depositGift(world, random, operator.pickCustomer(random, HOT)),
      ),
      this.#spread(Math.ceil(deposits / 500), 1, (random) =>
        merge(world, operator.pickCustomer(random, HOT)),
      ),
      this.#spread(TREASURY_BUILDS, 1, (_, i) => prepareSweep(world, i + 1)),
      ...overspenders.map((overspender) => this.#spread(requests, 3, (_, turn) => overspender.act(turn))),
      this.#spread(Math.max(STORIES.length, Math.ceil(deposits / 50)), 2, (random, i) =>
        this.#biller.bill(random, i),
      ),
      this.#spread(OLD_CUSTOMERS - (world.counts.oldAddresses ?? 0), 1, () => welcomeBack(world, operator)),
      this.#incidents(),
    ]);
  }

  #deposit(random: FuzzRandom): void {
    const party = random.once(4) ? COLD : HOT;
    const to = { party, subaddress: this.operator.pickCustomer(random, party) };
    const amount = { value: 20n * UNIT + BigInt(random.u32()), tokenId: random.pick(TOKENS) };
    deposit(
      this.#world,
      to,
      amount,
      random.pick(["sender", "sender", "sender", "none", "none", "forgedChange"]),
    );
  }

  /** Runs the day's incidents one at a time. Each incident is a service crash or a change by the operator. */
  async #incidents(): Promise<void> {
    const world = this.#world;
    const { service } = world;
    const { operator } = this;
    const backups = [await service.backUp()];
    // The first restore loses everything that has happened so far that day.
    const backupFor = (random: FuzzRandom) =>
      world.counts.restores ? random.pick(backups.slice(-4)) : backups[0];
    const background: Promise<void>[] = [];
    await this.#spread(this.#workload.kills, 1, async (random, i) => {
      const recovery = RECOVERIES[i % RECOVERIES.length]!;
      let sweep: Promise<void> | undefined;
      if (SWEEP_CRASHES.includes(i % 16)) {
        const merging = Promise.withResolvers<void>();
        sweep = this.#sweeper.sweep(merging.resolve);
        background.push(sweep);
        await Promise.race([merging.promise, sweep]);
      }
      if (recovery === "failovers") await service.failOver();
      else {
        const dropsDerivedTables = i === 1 || random.once(3);
        await service.restart({
          backup: recovery === "restores" ? backupFor(random) : undefined,
          dropsDerivedTables,
        });
        if (dropsDerivedTables) world.count("rebuilds");
      }
      world.count(recovery);
      if (recovery === "restores")
        background.push(this.#teller.replay(random), this.program.deliverLateRequests());
      if (random.once(2)) this.program.restart();
      await operator.addCustomer();
      if (i % 4 === 1) {
        await operator.reimport(random.pick([HOT, COLD]));
        world.count("reimports");
        background.push(this.#teller.replay(random));
      }
      if (i === 0) await operator.importTwice();
      backups.push(await service.backUp());
      // Prevent an unhandled rejection if a task fails before it is awaited below.
      for (const task of background) task.catch(() => {});
      // A later restore would allow the sweep to change its amount, which would hide that bug.
      await sweep;
    });
    await Promise.all(background);
  }

  /** Makes concurrent withdrawals without faults. Each one must succeed on the first attempt. */
  async #closingWithdrawals(): Promise<void> {
    const world = this.#world;
    await Promise.all(
      Array.from({ length: CLOSING_BURST }, () => this.#teller.withdraw(world.newRandom(), "v2")),
    );
    // Faults can make every earlier batch or transfer of a short run fail. These run alone, because a transfer from one
    // subaddress may spend an input of a transaction that is built but not yet submitted.
    await this.#teller.withdraw(world.newRandom(), "batch");
    await this.#teller.withdraw(world.newRandom(), "transfer");
  }

  async #close(): Promise<void> {
    const world = this.#world;
    await world.clock.sleep(3_000);
    await this.operator.syncKeyImages();
    await this.operator.runRecoveryScans();
    await this.#biller.payAfterClosing();
    await world.clock.sleep(3_000);
    await world.until("the end of the feed", async () => (await this.#feed.read()) || undefined);
    await this.#feed.checkComplete();
    await this.program.checkDeposits();
    await this.#feed.readUncertain();
    await this.#withdrawals.checkComplete();
    await collectStatements(world);
    await this.#biller.close();
  }

  /** Starts tasks at evenly spaced times of the day. Each task has its own random number generator. */
  async #spread(
    count: number,
    concurrency: number,
    task: (random: FuzzRandom, index: number) => Promise<void>,
  ): Promise<void> {
    const { clock } = this.#world;
    const tasks = Array.from({ length: count }, () => this.#world.newRandom()).entries();
    const work = async () => {
      for (const [index, random] of tasks) {
        const at = this.#startedAt + ((index + random.below(100) / 100) * this.#durationMs) / count;
        if (at > clock.now()) await clock.sleep(at - clock.now());
        await task(random, index);
      }
    };
    await Promise.all(Array.from({ length: concurrency }, work));
  }

  async #every(intervalMs: number, signal: AbortSignal, task: () => Promise<unknown>): Promise<void> {
    while (!signal.aborted) {
      await attempt(task());
      await pause(this.#world.clock, intervalMs, signal);
    }
  }
}

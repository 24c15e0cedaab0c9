import type { AccountKey, PublicAddress } from "@mobilecoin-ts/account";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import type { Clock } from "@mobilecoin-ts/runtime";
import type { TransactionSigner } from "@mobilecoin-ts/sdk";
import { blockVersion, type Tx, type TxOut, type TxPrefix } from "@mobilecoin-ts/transaction";
import { localSigner } from "../../../../packages/wallet/sdk/src/signing/transaction-signer.ts";
import { bareSigner } from "../../../../packages/wallet/service/src/testing/bare-signer.ts";
import { FuzzRandom } from "../../fuzz/random.ts";
import { History } from "../oracle/history.ts";
import { describeOutputs, fingerprintOf } from "../oracle/read-ledger.ts";
import type { Plan } from "../plan.ts";
import { START_DATE } from "./deterministic-globals.ts";
import { Faults } from "./faults.ts";
import { ADVERSARY_COINS } from "./fixtures.ts";
import { Fog } from "./fog.ts";
import { feesOf, Ledger } from "./ledger.ts";
import { ACCOUNT, FOG_ACCOUNT, type Holder } from "./parties.ts";
import { ProofChecker } from "./proof-checker.ts";

/** The shared state of one run: time, randomness, the network, and the record of what happened. */
export class World {
  readonly plan: Plan;
  readonly random: FuzzRandom;
  /**
   * The source of random bytes. It is separate from `random`, so that a change in how many bytes the SDK draws does not
   * affect the run's other choices.
   */
  readonly bytes: RandomBytes;
  readonly clock: Clock;
  readonly ledger: Ledger;
  readonly history = new History();
  readonly faults: Faults;
  readonly fog: Fog | undefined;
  readonly account: AccountKey;
  readonly trace: string[] = [];
  /** The transactions that have reached a node, with the times of their arrival. */
  readonly proposals: { readonly at: number; readonly tx: Tx }[] = [];
  /** Adversaries that are notified of each transaction when it first leaves a wallet. */
  readonly eavesdroppers: ((prefix: TxPrefix, signed: Tx | undefined) => void)[] = [];
  /**
   * The block interval. It is close to the SDK's poll interval, because idle polls would otherwise use most of the CPU
   * time.
   */
  readonly blockMs: number;
  /** The lowest block count that any server reports, no matter how far the server lags. */
  settledBlockCount = 1;
  #nextBlockAt = 0;
  readonly #names = new Map<string, string>();

  constructor(seed: number, plan: Plan, clock: Clock) {
    this.clock = clock;
    const entropy = new FuzzRandom(seed, 2);
    this.plan = plan;
    this.random = new FuzzRandom(seed, 1);
    this.bytes = (length) => entropy.bytes(length);
    const readTime = plan.features.has("following")
      ? () => BigInt(Math.floor((START_DATE + clock.now()) / 1000))
      : undefined;
    this.ledger = new Ledger(plan.hasRealProofs ? new ProofChecker() : undefined, readTime);
    if (plan.features.has("upgrade")) this.ledger.blockVersion = blockVersion(3);
    this.faults = new Faults(plan.faults, new FuzzRandom(seed, 3));
    this.fog = plan.hasFog ? new Fog(this) : undefined;
    this.account = plan.hasFog ? FOG_ACCOUNT : ACCOUNT;
    this.blockMs = plan.hasFog ? 500 : 100;
    this.ledger.mint(ADVERSARY_COINS);
    this.mint(plan.funds);
    for (let i = 0; i < (plan.emptyBlocks ?? 0); i++) this.ledger.mint([]);
    this.fog?.catchUp();
  }

  log(actor: string, text: string): void {
    const time = String(Math.round(this.clock.now())).padStart(6);
    this.trace.push(`${time} ms  ${actor.padEnd(9)} ${text}`);
  }

  /** Returns a transaction's short name for the trace. The first call for a transaction also logs its outputs. */
  nameOf(prefix: TxPrefix): string {
    const fingerprint = fingerprintOf(prefix);
    const known = this.#names.get(fingerprint);
    if (known !== undefined) return known;
    const name = `tx${this.#names.size + 1}`;
    this.#names.set(fingerprint, name);
    this.log(name, `= ${describeOutputs(prefix.outputs)}; tombstone ${prefix.tombstoneBlock}`);
    return name;
  }

  addressOf({ subaddress, address }: Holder): PublicAddress {
    return subaddress === undefined ? address : this.account.subaddress(subaddress);
  }

  /** Returns a signer that computes proofs only if the ledger checks them. The SDK treats it as an external signer. */
  createSigner(account: AccountKey): TransactionSigner {
    return this.plan.hasRealProofs ? { sign: localSigner(account, this.bytes).sign } : bareSigner(account);
  }

  /** Waits for a random time of at most `blocks` block intervals. */
  sleepUpTo(blocks: number): Promise<void> {
    return this.clock.sleep(1 + this.random.below(blocks * this.blockMs));
  }

  /** Records that a transaction left a wallet that uses `store`, and shows it to the adversaries. */
  expose(store: string, prefix: TxPrefix, signed?: Tx): void {
    if (!this.history.addExposure(store, prefix, signed)) return;
    this.log(store, `releases ${this.nameOf(prefix)}${signed === undefined ? " unsigned" : ""}`);
    for (const eavesdrop of this.eavesdroppers) eavesdrop(prefix, signed);
  }

  mint(outputs: readonly TxOut[]): void {
    this.log("ledger", `block ${this.ledger.mint(outputs).index}: ${describeOutputs(outputs)}`);
    this.fog?.catchUp();
  }

  /** Delays the next block by some block intervals, so that several payments are pending together. */
  delayBlock(intervals: number): void {
    this.#nextBlockAt = this.clock.now() + intervals * this.blockMs;
  }

  closeBlock(): void {
    if (this.clock.now() < this.#nextBlockAt) return;
    const { index, transactions } = this.ledger.closeBlock();
    const names = transactions.map(({ prefix }) => this.nameOf(prefix));
    if (names.length > 0) this.log("ledger", `block ${index}: ${names.join(", ")}`);
    this.fog?.catchUp();
    if (this.faults.occurs("feeChange"))
      this.ledger.minimumFees = feesOf(BigInt(100 + this.random.below(100)));
  }
}

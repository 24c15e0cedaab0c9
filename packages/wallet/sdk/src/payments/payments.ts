import type { RandomBytes } from "@mobilecoin-ts/curve";
import type { Clock } from "@mobilecoin-ts/runtime";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import { nextBlockIndex, type Tx } from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import type { NetworkState } from "../network/ledger-access.ts";
import { signerNeeded } from "../signing/account-keys.ts";
import type { AccountSource } from "../sync/account-source.ts";
import type { WalletTxOut } from "../sync/wallet-tx-out.ts";
import { type BuildContext, buildPayment, buildUnsignedPayment, type PaymentPlan } from "./build-payment.ts";
import { chooseInputs } from "./coin-selection.ts";
import { randomBelow } from "./mixins.ts";
import { PaymentFates } from "./payment-fates.ts";
import type { PaymentInput } from "./payment-input.ts";
import type { PaymentOrder } from "./payment-order.ts";
import { type PaymentContext, PaymentUnderWay, type Refusal } from "./payment-under-way.ts";
import type { PreparedPayment, SubmittedPayment, WaitOptions } from "./prepared-payment.ts";
import { propose } from "./proposal.ts";
import { Reservations } from "./reservations.ts";
import type { UnsignedPayment } from "./unsigned-payment.ts";

/** How often a payment is built anew because nodes refuse it: they may contradict each other for ever. */
const MAX_REFUSALS = 10;

export interface PaymentsOptions extends BuildContext {
  readonly source: AccountSource;
  /** Reads the blocks that are new into the state. */
  readonly sync: () => Promise<void>;
  readonly clock: Clock;
  /** Blocks that a payment may take before it expires. */
  readonly tombstoneDistance: bigint;
  readonly setAside?: SetAside;
}

/** Outputs of the account that stand for something, such as a gift: only an order that names them spends them. */
export interface SetAside {
  has(output: WalletTxOut): boolean;
  /** Learns what other processes have set aside. */
  refresh(): Promise<void>;
}

/** Transactions of a payment that were built before. */
export interface EarlierAttempts {
  /** Those that may still get into the ledger, the last of them the one to propose. */
  readonly attempts: readonly PreparedPayment[];
  /** Whether any of them may have reached a node. */
  readonly mayBeTaken: boolean;
}

export interface SendOptions {
  readonly earlier?: EarlierAttempts;
  /** Waited for before a transaction goes out. */
  readonly onBuilt?: (payment: PreparedPayment) => Promise<void>;
}

const NONE: EarlierAttempts = { attempts: [], mayBeTaken: false };

/** What there is to know when a payment is built. */
interface Task {
  readonly order: PaymentOrder;
  /** Outputs that it spends in any case. */
  readonly fixed: readonly PaymentInput[];
  /** Whether somebody else takes outputs of the account too: then chance decides which to try. */
  readonly isContested: boolean;
}

interface Built {
  readonly plan: PaymentPlan;
  readonly payment: PreparedPayment;
}

/** The payments of an account: each spends what no other does. */
export class Payments {
  readonly #options: PaymentsOptions;
  readonly #reservations = new Reservations<PaymentUnderWay>();
  /** One payment chooses its inputs when the one before has laid hold of its own. */
  readonly #turns = new TaskQueue();
  readonly #submitted = new WeakMap<Tx, PaymentUnderWay>();
  readonly #fates: PaymentFates;

  constructor(options: PaymentsOptions) {
    this.#options = options;
    this.#fates = new PaymentFates(options.source, options.ledger);
  }

  /** As `Wallet.prepare`. */
  async prepare(order: PaymentOrder): Promise<PreparedPayment> {
    return this.#build(await this.#plan({ order, fixed: [], isContested: false }));
  }

  /**
   * Builds a payment without signing it. No other payment chooses what it spends until `store` has resolved, from when on it has to be
   * set aside.
   *
   * @param tombstoneDistance blocks that it may take before it expires
   */
  prepareUnsigned<T>(
    order: PaymentOrder,
    tombstoneDistance: bigint,
    store: (payment: UnsignedPayment) => Promise<T>,
  ): Promise<T> {
    return this.#turns.run(async () => {
      const plan = await this.#plan({ order, fixed: [], isContested: false });
      const tombstoneBlock = order.tombstoneBlock ?? plan.network.blockCount + tombstoneDistance;
      return store(await buildUnsignedPayment(this.#options, { ...plan, tombstoneBlock }));
    });
  }

  /** @throws SdkError `SpendKeyNeeded` where nobody within reach can sign */
  requireSigner(): void {
    if (this.#options.signer === undefined) throw signerNeeded();
  }

  /** What a payment would cost and spend now. Throws as `prepare`. */
  async quote(order: PaymentOrder): Promise<Pick<PaymentPlan, "fee" | "inputs">> {
    return this.#plan({ order, fixed: [], isContested: false });
  }

  /** As `Wallet.submit`. */
  submit(payment: PreparedPayment, options: WaitOptions): Promise<SubmittedPayment> {
    const known = this.#submitted.get(payment.tx);
    if (known !== undefined && !known.hasFailed) return known.accepted(options);
    const underWay = this.resume({ attempts: [payment], mayBeTaken: false });
    this.#submitted.set(payment.tx, underWay);
    return underWay.accepted(options);
  }

  /** Whether a payment under way spends this output, or it is set aside. */
  isHeld(output: WalletTxOut): boolean {
    return !this.#isFree(output, undefined);
  }

  /** Has somebody choose among the outputs that a payment could take, while no payment does. */
  choose<T>(tokenId: bigint, choice: (free: readonly WalletTxOut[]) => Promise<T>): Promise<T> {
    return this.#turns.run(async () => choice(await this.#free(tokenId)));
  }

  /** Goes on with transactions of one payment that were built before. */
  resume({ attempts, mayBeTaken }: EarlierAttempts): PaymentUnderWay {
    const underWay: PaymentUnderWay = new PaymentUnderWay(
      this.#contextOf(() => underWay),
      attempts,
      mayBeTaken,
    );
    for (const attempt of attempts) this.#reservations.hold(underWay, attempt);
    return underWay;
  }

  /**
   * As `Wallet.send`. An order with keys may have transactions from before: the ledger takes one of all.
   */
  send(order: PaymentOrder, { earlier = NONE, onBuilt }: SendOptions = {}): PaymentUnderWay {
    let plan: PaymentPlan | undefined;
    let refusals = 0;
    const build = async (refusal: Refusal | undefined, signal: AbortSignal | undefined) => {
      let task: Task = { order, fixed: [], isContested: plan !== undefined };
      if (refusal !== undefined && plan !== undefined) {
        if (++refusals > MAX_REFUSALS || !(await this.#isOutdated(plan, refusal))) return undefined;
        task = { order, fixed: plan.inputs, isContested: false };
      }
      const built = await this.#buildExclusively(task, underWay, signal);
      plan = built.plan;
      await onBuilt?.(built.payment);
      return built.payment;
    };
    const underWay: PaymentUnderWay = new PaymentUnderWay(
      { ...this.#contextOf(() => underWay), build },
      earlier.attempts,
      earlier.mayBeTaken,
    );
    for (const attempt of earlier.attempts) this.#reservations.hold(underWay, attempt);
    return underWay;
  }

  #contextOf(underWay: () => PaymentUnderWay): PaymentContext {
    const { ledger, source, sync, clock } = this.#options;
    return {
      clock,
      pollInterval: source.pollInterval,
      sync,
      propose: (payment, options) => propose(ledger, payment, options),
      fateOf: (payment) => this.#fates.fateOf(payment),
      release: () => this.#reservations.release(underWay()),
    };
  }

  #isFree(output: WalletTxOut, holder: PaymentUnderWay | undefined): boolean {
    const { source, setAside } = this.#options;
    const other = this.#reservations.holderOf(output, nextBlockIndex(source.outputs.blockCount));
    return (other === undefined || other === holder) && !setAside?.has(output);
  }

  async #free(tokenId: bigint, holder?: PaymentUnderWay): Promise<readonly WalletTxOut[]> {
    const { source, sync, setAside } = this.#options;
    await sync();
    await setAside?.refresh();
    return source.outputs.spendable(tokenId).filter((output) => this.#isFree(output, holder));
  }

  /** Builds a payment and holds what it spends. Waits for other payments where they hold what is needed for this one. */
  async #buildExclusively(
    task: Task,
    holder: PaymentUnderWay,
    signal: AbortSignal | undefined,
  ): Promise<Built> {
    for (;;) {
      const built = await this.#turns.run(async () => {
        const rival = this.#holderAmong(task.order.inputs ?? [], holder);
        if (rival !== undefined) return rival;
        try {
          const plan = await this.#plan(task, holder);
          const payment = await this.#build(plan);
          this.#reservations.hold(holder, payment);
          return { plan, payment };
        } catch (error) {
          const other = isShortOfFunds(error) ? this.#inTheWayOf(task.order, holder) : undefined;
          if (other === undefined) throw error;
          return other;
        }
      });
      if (!(built instanceof PaymentUnderWay)) return built;
      await built.settled(signal);
      signal?.throwIfAborted();
    }
  }

  /** A payment that holds outputs without which the account cannot pay this one. */
  #inTheWayOf(
    { outlay, tokenId, isChoosable = () => true }: PaymentOrder,
    holder: PaymentUnderWay,
  ): PaymentUnderWay | undefined {
    const { source, setAside } = this.#options;
    const unspent = source.outputs
      .spendable(tokenId)
      .filter((output) => isChoosable(output) && !setAside?.has(output));
    if (unspent.reduce((sum, output) => sum + output.amount.value, 0n) < outlay) return undefined;
    return this.#holderAmong(unspent, holder);
  }

  /** Another payment that holds any of these. */
  #holderAmong(inputs: readonly PaymentInput[], holder: PaymentUnderWay): PaymentUnderWay | undefined {
    const next = nextBlockIndex(this.#options.source.outputs.blockCount);
    return inputs
      .map((input) => this.#reservations.holderOf(input, next))
      .find((other) => other !== undefined && other !== holder);
  }

  /** @throws SdkError `UnknownToken`, `FeeTooHigh`, `InsufficientFunds`, `WouldNeedDefragmentation`, `SpentByAnotherPayment` */
  async #plan({ order, fixed, isContested }: Task, holder?: PaymentUnderWay): Promise<PaymentPlan> {
    const { ledger, random, tombstoneDistance } = this.#options;
    const { outlay, tokenId, taken } = order;
    const free = (await this.#free(tokenId, holder)).filter(order.isChoosable ?? (() => true));
    order.requireOpen?.();
    await this.#fates.requireUnspent(order);
    const network = await ledger.networkState();
    const fee = order.fee ?? minimumFeeOf(network, taken?.tokenId ?? tokenId);
    if (order.maxFee !== undefined && fee > order.maxFee) {
      throw new SdkError("FeeTooHigh", "the network asks for a higher fee than the payment allows", {
        data: { fee, maxFee: order.maxFee },
      });
    }
    const { blockCount, txOutCount, minimumFees } = network;
    const ownFee = taken === undefined ? fee : 0n;
    if (order.inputs !== undefined) requireCover(order.inputs, outlay + ownFee);
    const inputs =
      order.inputs ??
      chooseInputs({
        free: isContested ? shuffled(free, random) : free,
        fixed,
        tokenId,
        amount: outlay,
        fee: ownFee,
        mergeFee: taken === undefined ? fee : (minimumFees.get(tokenId) ?? 0n),
        otherInputs: taken === undefined ? 0 : 1,
        txOutCount,
      });
    const tombstoneBlock = order.tombstoneBlock ?? blockCount + tombstoneDistance;
    return { order, fee, inputs, network, tombstoneBlock };
  }

  #build(plan: PaymentPlan): Promise<PreparedPayment> {
    return buildPayment(this.#options, plan);
  }

  /** Whether a refusal is mended by building the payment for the network as it is now. */
  async #isOutdated({ network }: PaymentPlan, { result }: Refusal): Promise<boolean> {
    return (
      result === "TombstoneBlockExceeded" || !sameRules(network, await this.#options.ledger.networkState())
    );
  }
}

/** The least fee of a transaction that pays it in this token. @throws SdkError `UnknownToken` */
export function minimumFeeOf({ minimumFees }: NetworkState, tokenId: bigint): bigint {
  const fee = minimumFees.get(tokenId);
  if (fee !== undefined) return fee;
  throw new SdkError(
    "UnknownToken",
    `the network has no fee for token ${tokenId}, so it cannot be paid with`,
    {
      data: { tokenId },
    },
  );
}

function requireCover(inputs: readonly PaymentInput[], outlay: bigint): void {
  if (inputs.reduce((sum, { amount }) => sum + amount.value, 0n) >= outlay) return;
  throw new SdkError("InsufficientFunds", "what is to be spent is worth less than the fee it takes");
}

function isShortOfFunds(error: unknown): boolean {
  return (
    error instanceof SdkError &&
    (error.code === "InsufficientFunds" || error.code === "WouldNeedDefragmentation")
  );
}

function sameRules(a: NetworkState, b: NetworkState): boolean {
  return (
    a.blockVersion === b.blockVersion &&
    a.minimumFees.size === b.minimumFees.size &&
    [...a.minimumFees].every(([tokenId, fee]) => b.minimumFees.get(tokenId) === fee)
  );
}

function shuffled<T>(items: readonly T[], random: RandomBytes): readonly T[] {
  const result = [...items];
  for (let end = result.length; end > 1; end--) {
    const chosen = Number(randomBelow(BigInt(end), random));
    [result[chosen], result[end - 1]] = [result[end - 1]!, result[chosen]!];
  }
  return result;
}

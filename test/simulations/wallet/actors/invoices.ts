import type { Payee, PayOptions } from "@mobilecoin-ts/sdk";
import type { FuzzRandom } from "../../fuzz/random.ts";
import type { TransferIntent } from "../oracle/intent.ts";
import type { Leg } from "../oracle/read-ledger.ts";
import {
  BURN,
  GIFT,
  type Holder,
  LOOKALIKES,
  PAYEES,
  SAVINGS,
  SAVINGS_INDEX,
  UNTRACKED_INDEX,
} from "../world/parties.ts";
import type { World } from "../world/world.ts";

const MEMOS: readonly NonNullable<PayOptions["memos"]>[] = [
  "none",
  "none",
  { sender: SAVINGS_INDEX },
  { paymentIntentId: 7n },
];

/**
 * Generates the payments of a run. Each idempotency key has unique amounts, so the oracle can match transactions to
 * keys.
 */
export class Invoices {
  /** The intents that have idempotency keys. The programs compete to pay these intents. */
  readonly keyed: readonly TransferIntent[];
  /** The intents that are paid as one series. Empty if the run has no series. */
  readonly series: readonly TransferIntent[];
  readonly #world: World;
  #count = 0;

  constructor(world: World) {
    this.#world = world;
    const { random, plan } = world;
    this.keyed = Array.from({ length: random.once(4) ? 2 : 1 }).flatMap(() => {
      const intent = this.create("order", this.#payees());
      return plan.features.has("otherTerms") ? [intent, this.#withOtherTerms(intent)] : [intent];
    });
    const length = plan.features.has("series") ? 2 + random.below(2) : 0;
    this.series = Array.from({ length }, () => this.create("row", [random.pick(PAYEES)]));
    world.history.series.push(...this.series);
  }

  pick(): TransferIntent {
    return this.#world.random.pick(this.keyed);
  }

  /** Creates a payment intent with a new key. */
  create(label: string, holders: readonly Holder[]): TransferIntent {
    const { random, plan } = this.#world;
    const number = ++this.#count;
    const tokenId = plan.features.has("secondToken") && random.once(2) ? 1n : 0n;
    const step = random.once(6) ? 0 : 10;
    const legs = holders.map((holder, i) => ({ holder, tokenId, value: BigInt(1000 * number + step * i) }));
    const isRandom = plan.features.has("randomKeys") && (label === "order" || label === "gift");
    const key = isRandom ? `random_${String(number).padStart(32, "0")}` : `${label}-${number}`;
    return { key, terms: { kind: "transfer", legs } };
  }

  /** Returns the payees of an intent in a random order. */
  payeesOf({ terms }: TransferIntent): Payee[] {
    return shuffled(terms.legs, this.#world.random).map(({ holder, value, tokenId }) => ({
      to: this.#world.addressOf(holder),
      amount: value,
      tokenId,
    }));
  }

  /** Returns random values for the payment options that are not part of the intent's terms. */
  optionsFor({ key, terms }: TransferIntent): PayOptions {
    const { random, plan } = this.#world;
    const sometimes = (odds: number, options: () => Omit<PayOptions, "from">): Omit<PayOptions, "from"> =>
      plan.features.has("payOptions") && random.once(odds) ? options() : {};
    const isBurn = terms.legs.length === 1 && terms.legs[0]?.holder === BURN;
    const change = sometimes(3, () => ({ changeTo: random.pick([0n, SAVINGS_INDEX, UNTRACKED_INDEX]) }));
    const from =
      plan.features.has("payOptions") && random.once(6) ? random.pick([0n, SAVINGS_INDEX]) : undefined;
    return {
      idempotencyKey: key,
      ...(from === undefined ? change : { from, changeTo: change.changeTo ?? from }),
      ...sometimes(4, () => ({ fee: BigInt(200 + random.below(3)) })),
      ...sometimes(2, () => ({ memos: random.pick(MEMOS) })),
      ...(isBurn && random.once(2)
        ? { memos: { redemption: new Uint8Array(64).fill(random.below(2)) } }
        : {}),
    };
  }

  #payees(): Holder[] {
    const { random, plan } = this.#world;
    if (plan.features.has("burns") && random.once(2)) return [BURN];
    if (plan.features.has("gifts") && random.once(3)) return [GIFT];
    const unusual = plan.features.has("payOptions") ? [SAVINGS, ...LOOKALIKES] : LOOKALIKES;
    const batchSize = random.once(20) ? random.pick([14, 15, 15]) : random.pick([2, 2, 2, 3]);
    const length = plan.features.has("batches") ? batchSize : 1;
    return Array.from({ length }, () => random.pick(random.once(10) ? unusual : PAYEES));
  }

  /**
   * Returns an intent with the same key, but with terms that differ in one respect. The total amount often stays the
   * same.
   */
  #withOtherTerms({ key, terms: { legs } }: TransferIntent): TransferIntent {
    const { random, plan } = this.#world;
    const changeLast = (change: (leg: Leg) => Partial<Leg>) =>
      legs.map((leg, i) => (i === legs.length - 1 ? { ...leg, ...change(leg) } : leg));
    const choices = [
      changeLast(({ value }) => ({ value: value + 1n })),
      changeLast(({ holder }) => ({ holder: PAYEES.find((payee) => payee !== holder)! })),
    ];
    if (plan.features.has("secondToken"))
      choices.push(legs.map((leg) => ({ ...leg, tokenId: 1n - leg.tokenId })));
    if (legs.length > 1) {
      const shift = (i: number) => [3n, -3n][i] ?? 0n;
      choices.push(legs.map((leg, i) => ({ ...leg, value: leg.value + shift(i) })));
      // Never remove a payee that is the account itself, because the oracle cannot distinguish that payee's output from
      // change.
      if (legs[0]?.holder !== SAVINGS) choices.push(legs.slice(1));
    }
    return { key, terms: { kind: "transfer", legs: random.pick(choices) } };
  }
}

export function isGift({ terms }: TransferIntent): boolean {
  return terms.legs[0]?.holder === GIFT;
}

/** Formats options for the trace. */
export function describeOptions(options: PayOptions): string {
  const show = (_: string, value: unknown) =>
    typeof value === "bigint" ? Number(value) : value instanceof Uint8Array ? value[0] : value;
  const text = JSON.stringify({ ...options, idempotencyKey: undefined }, show);
  return text === "{}" ? "" : ` ${text.replaceAll('"', "")}`;
}

function shuffled<T>(items: readonly T[], random: FuzzRandom): T[] {
  const rest = [...items];
  return items.flatMap(() => rest.splice(random.below(rest.length), 1));
}

/** Checks everything that the wallet showed during a walk against the ledger. It shares no code with the wallet. */
import type { Coin } from "./read-ledger.ts";
import {
  type AccountName,
  type Actor,
  describeIntent,
  type FinalView,
  type Intent,
  type Statement,
  type TokenSymbol,
  type WalkEvent,
} from "./record.ts";

/** The devnet's tokens and their minimum fees. */
const TOKENS = {
  MOB: { decimals: 12, fee: 400_000_000n },
  eUSD: { decimals: 6, fee: 1_024n },
} as const;
const SYMBOLS = ["MOB", "eUSD"] as const;

export interface Evidence {
  readonly events: readonly WalkEvent[];
  readonly views: readonly FinalView[];
  readonly statements: readonly Statement[];
  readonly coins: readonly Coin[];
}

/** An intent with its events, and the blocks in which it took effect. */
interface Outcome {
  readonly intent: Intent;
  readonly events: WalkEvent[];
  readonly blocks: readonly number[];
  /** The payment's id, once a screen has shown its status. */
  id?: string;
}

/** Returns a description of each disagreement between the wallet and the ledger. */
export function findViolations(evidence: Evidence): string[] {
  const { events, views, coins } = evidence;
  const { outcomes, strays } = outcomesOf(events, coins);
  const violations = [
    ...strays.map((id) => `payment ${id} was shown, but no user started it`),
    ...outcomes.flatMap((outcome) =>
      [...checkPayment(outcome, views)].map((problem) => `${describeIntent(outcome.intent)} ${problem}`),
    ),
    ...checkShownBalances(evidence),
    ...checkStatements(evidence),
    ...views.flatMap((view) =>
      [
        ...checkFinalBalances(view, coins),
        ...checkActivitySums(view, coins, outcomes),
        ...checkActivityRows(view, outcomes),
        ...checkAlarm(view, outcomes, events),
      ].map((problem) => `${view.account} on ${view.device}: ${problem}`),
    ),
  ];
  return [...new Set(violations)];
}

function outcomesOf(events: readonly WalkEvent[], coins: readonly Coin[]) {
  const outcomes: Outcome[] = [];
  const strays: string[] = [];
  const ownSwaps = events.flatMap((event) =>
    event.type === "start" && event.intent.kind === "takeOffer" && isToSelf(event.intent)
      ? blocksOf(event.intent, coins, [])
      : [],
  );
  for (const event of events) {
    if (event.type === "start") {
      outcomes.push({
        intent: event.intent,
        events: [event],
        blocks: blocksOf(event.intent, coins, ownSwaps),
      });
    } else if (event.type === "confirm") {
      const outcome = outcomes.find(({ intent }) => intent === event.intent);
      outcome?.events.push(event);
      if (outcome !== undefined && event.id !== undefined) outcome.id = event.id;
    } else if (event.type === "status" || event.type === "sendNow" || event.type === "cancel") {
      const local = outcomes.filter(({ intent }) => intent.device === event.device);
      const unnamed = local.filter(({ id }) => id === undefined);
      const outcome =
        local.find(({ id }) => id === event.id) ??
        unnamed.findLast(({ intent }) => "amount" in event && isAbout(event.amount, intent.amount)) ??
        // A cancellation shows the value of the offer's input, which the user did not choose.
        unnamed.findLast(({ intent }) => intent.kind === "cancelOffer");
      if (outcome === undefined) strays.push(event.id);
      else {
        outcome.id = event.id;
        outcome.events.push(event);
      }
    }
  }
  return { outcomes, strays };
}

/** Returns whether two amounts differ by no more than a fee. */
function isAbout(a: string, b: string): boolean {
  return Math.abs(Number(a) - Number(b)) < 0.003;
}

/** Returns whether an intent pays its own account, or takes that account's offer. */
function isToSelf(intent: Intent): boolean {
  if (intent.kind === "pay") return intent.to === intent.account;
  return intent.kind === "takeOffer" && intent.maker.account === intent.account;
}

/**
 * Returns the block index for each time that an intent took effect.
 *
 * @param ownSwaps The blocks in which an account took its own offer.
 */
function blocksOf(intent: Intent, coins: readonly Coin[], ownSwaps: readonly number[]): number[] {
  const created = (account: AccountName, token: TokenSymbol, less = 0n, isGift = false) =>
    coins
      .filter((coin) => coin.account === account && coin.token === token && coin.isGift === isGift)
      .filter(({ value }) => value === units(intent.amount, token) - less)
      .map(({ createdIn }) => createdIn);
  switch (intent.kind) {
    case "pay":
      return created(intent.to, "MOB");
    case "createGift":
      return created(intent.account, "MOB", 0n, true);
    case "claimGift":
    case "cancelGift":
      return created(intent.account, "MOB", TOKENS.MOB.fee);
    case "takeOffer":
      return created(intent.account, "eUSD", TOKENS.eUSD.fee);
    case "cancelOffer":
      // Only an own swap also costs exactly one eUSD fee, and an account cancels at most one offer in a walk.
      return [...changesOf(coins, intent.account, "eUSD")]
        .filter(([block, change]) => change === -TOKENS.eUSD.fee && !ownSwaps.includes(block))
        .map(([block]) => block);
  }
}

function* checkPayment({ intent, events, blocks, id }: Outcome, views: readonly FinalView[]) {
  const isPaid = blocks.length > 0;
  const wasShown = (status: string, among = events) =>
    among.some((event) => event.type === "status" && event.status === status);
  const lastSend = events.findLast(({ type }) => type === "confirm" || type === "sendNow");
  if (blocks.length > 1) yield `was paid ${blocks.length} times`;
  if (wasShown("confirmed") && !isPaid) yield "was shown as confirmed, but is not in the ledger";
  if (wasShown("failed") && isPaid) yield "was shown as failed, but is in the ledger";
  if (wasShown("canceled") && isPaid) yield "was shown as canceled, but is in the ledger";
  if (lastSend === undefined) {
    if (isPaid) yield "was paid without the user's confirmation";
    if (id !== undefined) yield "was stored without the user's confirmation";
    return;
  }
  // After Send now, another tab keeps showing the old status until it is notified.
  const sinceSend = events
    .slice(events.indexOf(lastSend))
    .filter(({ tab }) => lastSend.type === "confirm" || tab === lastSend.tab);
  if ((wasShown("notSent", sinceSend) || wasShown("interrupted", sinceSend)) && isPaid)
    yield "was shown as not sent, and then paid without being sent again";
  const isListed = views.some(({ device, outbox }) => device === intent.device && outbox.includes(id ?? ""));
  if (isPaid && isListed) yield "is in the ledger, but Home still lists it as unfinished";
  // Gifts and swaps are journaled only after they are confirmed, so an early interruption just leaves them undone.
  const needsTrace = intent.kind === "pay" || id !== undefined;
  // Home does not repeat an error that the review showed.
  if (
    needsTrace &&
    !isPaid &&
    !isListed &&
    !wasShown("error", sinceSend) &&
    !events.some(({ type }) => type === "cancel")
  ) {
    yield "was confirmed by the user, but vanished without a trace";
  }
}

/** Checks that each balance shown during the walk is one that the account had at some block. */
function* checkShownBalances({ events, coins }: Evidence) {
  for (const event of events) {
    if (event.type !== "balance") continue;
    const token = SYMBOLS.find((symbol) => symbol === event.token);
    if (
      token === undefined ||
      !balancesOf(coins, event.account, token).includes(units(event.amount, token))
    ) {
      yield `${event.tab} showed ${event.amount} ${event.token}, which ${event.account} never had`;
    }
  }
}

function* checkFinalBalances({ account, balances }: FinalView, coins: readonly Coin[]) {
  for (const token of SYMBOLS) {
    const expected = balancesOf(coins, account, token).at(-1);
    const shown = units(balances[token] ?? "0", token);
    if (shown !== expected) yield `the ${token} balance is ${shown} units, but the ledger has ${expected}`;
  }
}

/** Checks that each statement adds up to the ledger's balance, and that all devices of an account have the same totals. */
function* checkStatements({ statements, coins }: Evidence) {
  for (const token of SYMBOLS) {
    const firstTotals = new Map<AccountName, string>();
    for (const { account, device, rows } of statements) {
      let received = 0n;
      let sent = 0n;
      let fees = 0n;
      for (const row of rows.filter((one) => one.token === token)) {
        const amount = units(row.amount, token);
        if (amount > 0n) received += amount;
        else sent -= amount;
        fees += units(row.fee, token);
      }

      const subject = `the ${token} statement of ${account} on ${device}`;
      const sum = received - sent - fees;
      const balance = balancesOf(coins, account, token).at(-1);
      if (sum !== balance) yield `${subject} adds up to ${sum} units, but the ledger has ${balance}`;
      const totals = `${received} received, ${sent} sent and ${fees} in fees`;
      const first = firstTotals.get(account) ?? totals;
      firstTotals.set(account, first);
      if (totals !== first) yield `${subject} has ${totals}, but another device has ${first}`;
    }
  }
}

/** Checks that each block's rows add up to the change in the balance. A row may leave out its reviewed fee. */
function* checkActivitySums(
  { account, activity }: FinalView,
  coins: readonly Coin[],
  outcomes: readonly Outcome[],
) {
  for (const token of SYMBOLS) {
    const changes = changesOf(coins, account, token);
    const rowsByBlock = Map.groupBy(
      activity.filter((row) => row.token === token),
      ({ blockIndex }) => blockIndex,
    );
    for (const block of new Set([...changes.keys(), ...rowsByBlock.keys()])) {
      const rows = rowsByBlock.get(block) ?? [];
      const signed = rows.filter(({ amount }) => /^[+-]/.test(amount));
      const sum = signed.reduce((total, { amount }) => total + units(amount, token), 0n);
      const change = changes.get(block);
      const fees = sum - (change ?? 0n);
      const { fee } = TOKENS[token];
      const accepted = outcomes
        .filter(
          ({ intent, blocks }) => token === "MOB" && intent.account === account && blocks.includes(block),
        )
        .reduce((total, outcome) => total + findReviewedFee(outcome) - fee, fee * BigInt(rows.length));
      if (change === undefined || fees < 0n || fees % fee !== 0n || fees > accepted) {
        yield `the ${token} activity in block ${block} adds up to ${sum} units, but the ledger has ${change}`;
      }
    }
  }
}

function findReviewedFee({ events }: Outcome): bigint {
  const fee = events.flatMap((event) => (event.type === "confirm" ? [event.fee] : [])).at(-1);
  return fee === undefined ? TOKENS.MOB.fee : units(fee, "MOB");
}

/** Checks that each transaction in the ledger has a row with the right label and amount. */
function* checkActivityRows(view: FinalView, outcomes: readonly Outcome[]) {
  for (const { intent, blocks } of outcomes) {
    if (isToSelf(intent)) {
      if (blocks.length > 0 && intent.account === view.account) yield* checkFeeRow(view, intent, blocks);
      continue;
    }
    for (const [actor, category] of expectedRows(intent, outcomes)) {
      if (blocks.length === 0 || actor.account !== view.account) continue;
      // Only the device that made a swap can distinguish it from a payment.
      if (intent.kind.endsWith("Offer") && actor.device !== view.device) continue;
      // Every row of a gift shows its whole value, without the fee.
      const isAmount = (shown: string) =>
        intent.kind.endsWith("Gift")
          ? Number(shown) === Number(intent.amount)
          : isAbout(shown, intent.amount);
      const isListed = view.activity.some(
        (row) =>
          row.blockIndex === blocks[0] &&
          row.category === category &&
          (intent.kind === "cancelOffer" || isAmount(row.amount.replace(/^[+-]/, ""))),
      );
      if (!isListed) yield `no "${category}" row in block ${blocks[0]} shows ${describeIntent(intent)}`;
    }
  }
}

/** Checks that a transaction within one account has a row for its fee, and none for its amount, on every device. */
function* checkFeeRow({ activity }: FinalView, intent: Intent, blocks: readonly number[]) {
  const rows = activity.filter(({ blockIndex }) => blockIndex === blocks[0]);
  const category = intent.kind === "pay" ? "selfTransfer" : "fee";
  const hasAmount = rows.some(({ amount }) => isAbout(amount.replace(/^[+-]/, ""), intent.amount));
  if (hasAmount || !rows.some((row) => row.category === category))
    yield `${describeIntent(intent)} is not one "${category}" row in block ${blocks[0]}`;
}

function expectedRows(intent: Intent, outcomes: readonly Outcome[]): (readonly [Actor, string])[] {
  switch (intent.kind) {
    case "pay":
      return [
        [intent, "sent"],
        [{ ...intent, account: intent.to }, "received"],
      ];
    case "createGift":
      return [[intent, "giftCreated"]];
    case "claimGift": {
      const giver = outcomes.find((other) => other.intent.amount === intent.amount)?.intent ?? intent;
      return [
        [intent, "giftReceived"],
        [giver, "giftClaimed"],
      ];
    }
    case "cancelGift":
      return [[intent, "giftCanceled"]];
    case "takeOffer":
      return [
        [intent, "swapped"],
        [intent.maker, "swapped"],
      ];
    case "cancelOffer":
      return [[intent, "offerCanceled"]];
  }
}

/** Checks that the theft alarm appeared if, and only after, another device spent from the account. */
function* checkAlarm({ device, account }: Actor, outcomes: readonly Outcome[], events: readonly WalkEvent[]) {
  const spentElsewhere = outcomes.find(
    ({ intent, blocks }) =>
      blocks.length > 0 &&
      spendersOf(intent).some((actor) => actor.account === account && actor.device !== device),
  );
  const spentAt = events.findIndex(
    (event) => event.type === "start" && event.intent === spentElsewhere?.intent,
  );
  const alarmAt = events.findIndex(
    (event) => event.type === "alarm" && event.device === device && event.account === account,
  );
  if (alarmAt >= 0 && (spentAt < 0 || alarmAt < spentAt))
    yield "the theft alarm appeared without a spend from another device";
  if (alarmAt < 0 && spentElsewhere !== undefined)
    yield `no theft alarm appeared for ${describeIntent(spentElsewhere.intent)}`;
}

function spendersOf(intent: Intent): readonly Actor[] {
  if (intent.kind === "claimGift") return [];
  return intent.kind === "takeOffer" && !isToSelf(intent) ? [intent, intent.maker] : [intent];
}

/** Returns the change in an account's balance for each block that involves it. Unclaimed gifts are not in a balance. */
function changesOf(coins: readonly Coin[], account: AccountName, token: TokenSymbol): Map<number, bigint> {
  const changes = new Map<number, bigint>();
  const add = (block: number, value: bigint) => changes.set(block, (changes.get(block) ?? 0n) + value);
  for (const coin of coins) {
    if (coin.account !== account || coin.token !== token) continue;
    const value = coin.isGift ? 0n : coin.value;
    add(coin.createdIn, value);
    if (coin.spentIn !== undefined) add(coin.spentIn, -value);
  }
  return new Map([...changes].sort(([a], [b]) => a - b));
}

/** Returns every balance that an account has had, oldest first. */
function balancesOf(coins: readonly Coin[], account: AccountName, token: TokenSymbol): bigint[] {
  let balance = 0n;
  return [balance, ...[...changesOf(coins, account, token).values()].map((change) => (balance += change))];
}

function units(decimal: string, token: TokenSymbol): bigint {
  const [whole = "", fraction = ""] = decimal.split(".");
  return BigInt(whole + fraction.padEnd(TOKENS[token].decimals, "0"));
}

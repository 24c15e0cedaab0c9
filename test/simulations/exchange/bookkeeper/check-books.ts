/** Derives deposits, payouts and customer balances from the ledger, and compares them with the exchange's records. */
import { CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import type { Coin, Transaction } from "../../../testkit/bookkeeper/read-ledger.ts";
import { COLD, EXCHANGE_ACCOUNTS, HOT, UNIT } from "../world/parties.ts";
import { Balances, type Order, type Records } from "../world/records.ts";
import { HIGHEST_MINIMUM_FEE } from "../world/unreliable-network.ts";
import type { Violation } from "../world/world.ts";

interface Deposit {
  readonly coin: Coin;
  readonly customer: number;
  /** Whether the output could be change, because the receiving account spent the same token in the same block. */
  readonly couldBeChange: boolean;
}

/**
 * Yields every discrepancy between the ledger and the exchange's records.
 *
 * @param isFinal Whether the exchange has read the whole feed. Until then, deposits may be missing from its records.
 */
export function* checkBooks(
  transactions: readonly Transaction[],
  records: Records,
  isFinal: boolean,
): Generator<Violation> {
  const balances = new Balances();
  const timesPaid = new Map<Order, number>();
  const deposits: Deposit[] = [];
  const blocks = Map.groupBy(transactions, ({ blockIndex }) => blockIndex);

  for (const { blockIndex, inputs, outputs, fee } of transactions) {
    const payer = inputs[0]?.owner;
    const isCustomerFunds = payer === HOT.key || payer === COLD.key;
    const spentInBlock = (blocks.get(blockIndex) ?? []).flatMap((transaction) => transaction.inputs);
    const claimant = records.gifts.find(({ key }) => key === payer)?.claimant;
    for (const coin of outputs) {
      const order = isCustomerFunds ? orderPaidBy(coin, records) : undefined;
      if (order !== undefined) {
        timesPaid.set(order, (timesPaid.get(order) ?? 0) + 1);
        balances.debit(order.customer, coin.amount);
        yield* checkTerms(order, fee?.value ?? 0n);
      } else if (coin.owner === payer) {
        // This output is change or the result of a merge, so it must not move funds to another customer.
        if (
          coin.subaddress === CHANGE_SUBADDRESS ||
          inputs.some((input) => input.subaddress === coin.subaddress)
        )
          continue;
        yield {
          property: "wrongPayout",
          message: `block ${blockIndex} moves ${describe(coin)}, but no order matches it`,
        };
      } else if (isCustomerFunds) {
        yield {
          property: "wrongPayout",
          message: `block ${blockIndex} pays ${describe(coin)}, but no order matches it`,
        };
      }
      if (coin.amount.value === 0n || !EXCHANGE_ACCOUNTS.some(({ key }) => key === coin.owner)) continue;
      const couldBeChange = spentInBlock.some(
        ({ owner, amount }) => owner === coin.owner && amount.tokenId === coin.amount.tokenId,
      );
      deposits.push({ coin, customer: claimant ?? Number(coin.subaddress), couldBeChange });
    }
  }

  yield* checkFeed(
    isFinal ? deposits : deposits.filter(({ coin }) => records.deposits.has(coin.publicKey)),
    records,
    balances,
  );
  for (const order of records.orders) {
    const { number, method, status } = order;
    const times = timesPaid.get(order) ?? 0;
    // If an order is unfinished, the exchange has already reserved its amount.
    if (status === undefined && times === 0) balances.debit(order.customer, order.amount);
    if (times === (status === "succeeded" ? 1 : 0) || (status === undefined && times === 1)) continue;
    const message = `withdrawal ${number} (${method}) has the status ${status}, and was paid ${times} times`;
    yield { property: "wrongPayout", message };
  }
  for (const name of new Set([...balances.values.keys(), ...records.balances.values.keys()])) {
    const [expected, actual] = [balances, records.balances].map(({ values }) => values.get(name) ?? 0n);
    if (expected === actual) continue;
    yield {
      property: "wrongBalance",
      message: `the balance of ${name} is ${actual}, but the ledger shows ${expected}`,
    };
  }
}

/** Checks that the exchange authorized the transaction that paid an order. */
function* checkTerms({ number, method, fee, isRevoked }: Order, paidFee: bigint): Generator<Violation> {
  const payment = `withdrawal ${number} (${method}) was paid`;
  if (isRevoked) yield { property: "limitExceeded", message: `${payment} after its API key was revoked` };
  if (fee === undefined ? paidFee <= HIGHEST_MINIMUM_FEE : paidFee === fee) return;
  const message = `${payment} with a fee of ${paidFee}, but the exchange chose ${fee ?? "the minimum fee"}`;
  yield { property: "wrongPayout", message };
}

/**
 * Checks the feed against the ledger's deposits, and credits those deposits to `balances`. Skips a deposit if it could
 * be change and the service reports it as uncertain.
 */
function* checkFeed(
  deposits: readonly Deposit[],
  records: Records,
  balances: Balances,
): Generator<Violation> {
  const unexplained = new Map(records.deposits);
  for (const { coin, customer, couldBeChange } of deposits) {
    const entry = unexplained.get(coin.publicKey);
    unexplained.delete(coin.publicKey);
    if (entry === undefined && couldBeChange && records.uncertain.has(coin.publicKey)) continue;
    balances.credit(customer, coin.amount);
    if (entry?.party.key === coin.owner && entry.subaddress === customer) continue;
    const problem =
      entry === undefined ? "is not in the feed" : `is credited to customer ${entry.subaddress}`;
    yield {
      property: "wrongFeed",
      message: `the deposit of ${describe(coin)} for customer ${customer} ${problem}`,
    };
  }
  for (const { publicKey, party, subaddress, amount } of unexplained.values()) {
    const message = `the feed reports ${amount.value} to ${party.name}/${subaddress} (${publicKey}), which is not a deposit`;
    yield { property: "wrongFeed", message };
  }
}

/** Returns the order that an output pays, if there is one. */
export function orderPaidBy(
  { owner, subaddress, amount }: Coin,
  { orders, gifts }: Records,
): Order | undefined {
  const order = orders[Number(amount.value % UNIT) - 1];
  if (order?.amount.value !== amount.value || order.amount.tokenId !== amount.tokenId) return undefined;
  const { to } = order;
  const isPayee =
    to === undefined
      ? gifts.some(({ key }) => key === owner)
      : to.party.key === owner && BigInt(to.subaddress) === subaddress;
  return isPayee ? order : undefined;
}

function describe({ owner, subaddress, amount, publicKey }: Coin): string {
  const account = EXCHANGE_ACCOUNTS.find(({ key }) => key === owner)?.name ?? "outside";
  return `${amount.value} in token ${amount.tokenId} to ${account}/${subaddress} (${publicKey})`;
}

/**
 * The invariants. The oracle runs no product code: it compares what wallets have reported with the transactions that are
 * in the ledger, and knows each transaction's request from the call that built it.
 */
import { REQUESTS, type Request } from "./requests.ts";
import type { Transaction, World } from "./world.ts";

export type Property =
  | "paidTwice"
  | "falsePaid"
  | "falseUnpaid"
  | "falseVoid"
  | "falseCancelled"
  | "sentAfterStop"
  | "brokenSeries";

export interface Violation {
  readonly property: Property;
  readonly message: string;
}

interface Landed extends Transaction {
  readonly number: number;
}

/** Returns the first invariant that a state violates. */
export function findViolation(world: World): Violation | undefined {
  const landed = world.blocks.flatMap(({ transaction: number }) =>
    number === undefined ? [] : [{ ...world.transactions[number]!, number }],
  );
  for (const [property, check] of INVARIANTS) {
    const message = check(world, landed);
    if (message !== undefined) return { property, message };
  }
  return undefined;
}

type Invariant = (world: World, landed: readonly Landed[]) => string | undefined;

const haveSameKey = (a: Request, b: Request) => REQUESTS[a].id === REQUESTS[b].id;

/** A key pays at most once, on all devices together. */
const paysOnce: Invariant = (_, landed) => {
  const second = landed.find(({ request }, i) =>
    landed.slice(0, i).some((earlier) => haveSameKey(earlier.request, request)),
  );
  return second && `transaction ${second.number} paid the key of the ${second.request} a second time`;
};

/** A request is reported as paid only if a transaction with its key and terms has landed. */
const paidHasLanded: Invariant = ({ reported }, landed) => {
  const request = reported.paid.find((paid) => !landed.some(({ request }) => request === paid));
  return request && `the ${request} was reported as paid, but is not in the ledger`;
};

/** If a store has reported `unpaid`, nothing that it sent lands or has landed, unless a caller makes a new request. */
const unpaidStaysUnpaid: Invariant = ({ stores }, landed) => {
  const surprise = landed.find(({ number, request }) =>
    stores.some(({ audit }) => audit.released.includes(number) && !audit.requested.includes(request)),
  );
  return (
    surprise &&
    `transaction ${surprise.number} landed, although the ${surprise.request} was reported as unpaid`
  );
};

/** No transaction of a void payment lands, even if the store is a backup that does not know that it was sent. */
const voidStaysVoid: Invariant = ({ stores }, landed) => {
  const surprise = landed.find(({ number, request }) =>
    stores.some(
      ({ audit, records }) =>
        audit.stored.includes(number) && records[REQUESTS[request].id]?.state.kind === "void",
    ),
  );
  return surprise && `transaction ${surprise.number} landed, although the ${surprise.request} is void`;
};

/** The key of a cancelled payment never pays, even with a new request on another device. */
const cancelledNeverPays: Invariant = ({ reported }, landed) => {
  const surprise = landed.find(({ request }) =>
    reported.cancelled.some((other) => haveSameKey(other, request)),
  );
  return surprise && `transaction ${surprise.number} paid the ${surprise.request}, whose key was cancelled`;
};

/** After a stop, no process on that store proposes the payment, unless a new request has legitimately reopened it. */
const stoppedIsNotProposed: Invariant = ({ stores }) => {
  const [number] = stores.flatMap(({ audit }) => audit.proposedAfterStop ?? []);
  return number === undefined
    ? undefined
    : `transaction ${number} was proposed after its payment was stopped`;
};

/** Each position of a series is used once: a payment lands only if its wallet had found all earlier ones. */
const seriesIsComplete: Invariant = (_, landed) => {
  const series = landed.filter(({ request }) => REQUESTS[request].series !== undefined);
  const uninformed = series.find(({ predecessors }, position) =>
    series.slice(0, position).some(({ number }) => !predecessors.includes(number)),
  );
  return (
    uninformed && `transaction ${uninformed.number} landed after a payment of its series that it did not know`
  );
};

const INVARIANTS: readonly (readonly [Property, Invariant])[] = [
  ["paidTwice", paysOnce],
  ["falsePaid", paidHasLanded],
  ["falseCancelled", cancelledNeverPays],
  ["falseUnpaid", unpaidStaysUnpaid],
  ["falseVoid", voidStaysVoid],
  ["sentAfterStop", stoppedIsNotProposed],
  ["brokenSeries", seriesIsComplete],
];

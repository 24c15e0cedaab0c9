import type { Network } from "@mobilecoin-ts/sdk";
import { describeKnowledge, type Fact, isServer, type Role } from "../../privacy/knowledge.ts";
import { hostOf } from "../../session/enclave-log.ts";
import type { Disclosure } from "../../session/session.ts";

export function roleOf({ who, action }: Disclosure, network: Network): Role {
  if (who === "recipient" || who === "ledger") return who;
  if (action === "rates") return "rates";
  const isOf = (uris: readonly string[]) => uris.some((uri) => hostOf(uri) === who);
  if (isOf([...network.fogView, ...network.fogLedger])) return "fog";
  if (isOf(network.consensus)) return "node";
  if (network.fog !== undefined && isOf([network.fog.reportUrl])) return "reports";
  return "server";
}

/** The observers of an event that have the same role, and therefore learn the same facts. */
export interface Party {
  readonly role: Role;
  readonly hosts: readonly string[];
}

const ROLES: readonly Role[] = ["recipient", "fog", "node", "reports", "server", "rates", "ledger"];

/** Returns each party that observed an event once, in the order of a payment's review. */
export function listParties({ observers }: Event, network: Network): readonly Party[] {
  const byRole = Map.groupBy(observers, (observer) => roleOf(observer, network));
  return ROLES.flatMap((role) => {
    const hosts = byRole.get(role)?.map(({ who }) => who);
    return hosts === undefined ? [] : [{ role, hosts }];
  });
}

/** The facts that can head an event, most significant first. */
const LEARNED = [
  "allRequests",
  "spentCoins",
  "thatYouPay",
  "gift",
  "paymentCount",
  "internetAddress",
] as const satisfies Fact[];
const HIDDEN = ["paymentAmount", "ownPayments", "balance"] as const satisfies Fact[];

export interface Summary {
  /** The most significant fact that any server learned. */
  readonly learned: (typeof LEARNED)[number] | "offerCoin" | undefined;
  /** The most significant fact that no server learned, or else the one that the ledger hides from the public. */
  readonly hidden: (typeof HIDDEN)[number] | "payer" | undefined;
}

/** Returns the two facts that head an event. They follow from the statements about its parties. */
export function summarizeEvent(event: Event, network: Network): Summary {
  const roles = listParties(event, network).map(({ role }) => role);
  const servers = roles.filter(isServer).map((role) => describeKnowledge(event.action, role, network));
  const isHidden = (fact: Fact) =>
    servers.length > 0 && servers.every(({ notLearned }) => notLearned.includes(fact));
  const learned = LEARNED.find((fact) => servers.some((server) => server.learned.includes(fact)));
  return {
    // A new offer requests its coin's ring, but spends nothing.
    learned: learned === "spentCoins" && event.action === "createOffer" ? "offerCoin" : learned,
    hidden: HIDDEN.find(isHidden) ?? (roles.includes("ledger") ? "payer" : undefined),
  };
}

export interface Day {
  /** The time of the day's latest event. */
  readonly at: Date;
  readonly events: readonly Event[];
}

/** An action by the user or the wallet, with all parties that observed it. */
export interface Event extends Pick<Disclosure, "at" | "action" | "times"> {
  readonly observers: readonly Disclosure[];
}

/** The window within which disclosures count as part of the same payment, in milliseconds. */
const SAME_EVENT_MS = 60_000;

/** Groups disclosures by day, newest first. A recurring action such as syncing is one event per day. */
export function daysOf(disclosures: readonly Disclosure[]): readonly Day[] {
  const days = Map.groupBy(disclosures, ({ at }) => at.toDateString());
  return [...days.values()].map((ofDay) => ({ at: ofDay[0]!.at, events: eventsOf(ofDay) }));
}

function eventsOf(disclosures: readonly Disclosure[]): readonly Event[] {
  const events: Disclosure[][] = [];
  for (const disclosure of disclosures) {
    const { action, at, who } = disclosure;
    const isAllDay = action === "sync" || action === "rates";
    const event = events.find(
      ([first]) =>
        first!.action === action && (isAllDay || first!.at.getTime() - at.getTime() < SAME_EVENT_MS),
    );
    const same = event?.findIndex((observer) => observer.who === who) ?? -1;
    if (event === undefined) events.push([disclosure]);
    else if (same < 0) event.push(disclosure);
    else event[same] = { ...event[same]!, times: event[same]!.times + disclosure.times };
  }
  return events.map((observers) => ({
    ...{ action: observers[0]!.action, at: observers[0]!.at, observers },
    times: Math.max(...observers.map(({ times }) => times)),
  }));
}

/**
 * The source of the wallet's statements about who can see what. It promises no more than docs/fog-privacy.md. A wallet
 * cannot detect whether Fog has oblivious outputs, so it assumes that Fog sees its rings.
 */
import type { Network } from "@mobilecoin-ts/sdk";
import { networkKind } from "../network/network-kind.ts";
import type { Disclosure } from "../session/session.ts";
import type { messages } from "./messages.ts";

/** A party's role in relation to the wallet. */
export type Role =
  /** Fog, which finds incoming payments and serves rings. It learns at least as much as a node on the same host. */
  | "fog"
  /** A consensus node, which accepts payments. */
  | "node"
  /** The recipient's Fog report server. */
  | "reports"
  | "recipient"
  /** Anyone who reads the ledger. */
  | "ledger"
  | "rates"
  /** A server from a previously selected network. */
  | "server";

export type Action = Disclosure["action"] | "burn" | "scan";

/** A piece of information that a party may learn. */
export type Fact = keyof typeof messages.facts;

export interface Knowledge {
  readonly learned: readonly Fact[];
  readonly notLearned: readonly Fact[];
}

const SYNC: Knowledge = {
  learned: ["internetAddress", "connectionTimes", "paymentCount"],
  notLearned: ["ownPayments", "balance", "amounts"],
};
const SCAN: Knowledge = { learned: ["internetAddress", "scanStart"], notLearned: SYNC.notLearned };
const PROPOSAL: Knowledge = {
  learned: ["internetAddress", "thatYouPay"],
  notLearned: ["payee", "paymentAmount", "balance"],
};
const RINGS: Knowledge = {
  learned: [...PROPOSAL.learned, "spentCoins", "linkedPayments"],
  notLearned: PROPOSAL.notLearned,
};
const REPORT: Knowledge = { learned: ["internetAddress", "someonePays"], notLearned: PROPOSAL.notLearned };
const LEDGER: Knowledge = { learned: ["transaction"], notLearned: ["payer", "payee", "paymentAmount"] };
const GIFT_LOOKUP: Knowledge = {
  learned: ["internetAddress", "connectionTimes", "gift"],
  notLearned: ["balance", "ownPayments"],
};
const RATES: Knowledge = {
  learned: ["internetAddress", "site", "rateTimes"],
  notLearned: ["accounts", "balance"],
};

/** Returns whether a network's enclaves are simulated, in which case they hide nothing from their operators. */
export function hasSimulatedEnclaves(network: Network): boolean {
  return networkKind(network) === "development";
}

/** Returns what a party does and does not learn from an action on a network. */
export function describeKnowledge(action: Action, role: Role, network: Network): Knowledge {
  const known = describeWithEnclaves(action, role);
  const runsEnclaves = role !== "recipient" && role !== "ledger" && role !== "rates";
  if (!runsEnclaves || !hasSimulatedEnclaves(network)) return known;
  return { learned: [...known.learned, "allRequests"], notLearned: [] };
}

function describeWithEnclaves(action: Action, role: Role): Knowledge {
  if (action === "burn") {
    // A burn is public, so every party can read it in the ledger.
    const { learned, notLearned } = describeWithEnclaves("pay", role);
    return {
      learned: [...learned, "burn"],
      notLearned: notLearned.filter((fact) => fact !== "payee" && fact !== "paymentAmount"),
    };
  }
  if (role === "ledger") return LEDGER;
  if (role === "recipient") {
    if (action === "claimGift") return { learned: ["giftClaimed"], notLearned: ["payee", "balance"] };
    return { learned: ["amount", "sender"], notLearned: ["balance", "otherPayments"] };
  }
  if (action === "rates") return RATES;
  if (action === "sync") return SYNC;
  if (action === "scan") return SCAN;
  if (action === "inspectGift") return GIFT_LOOKUP;
  if (role === "reports") return REPORT;
  // A server whose role is no longer known may have been Fog.
  return role === "node" ? PROPOSAL : RINGS;
}

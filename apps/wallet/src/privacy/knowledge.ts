/**
 * The source of the wallet's statements about who can see what. It promises no more than docs/fog-privacy.md. A wallet
 * cannot detect whether Fog has oblivious outputs, so it assumes that Fog sees its rings. The statements about a sync
 * omit the consensus nodes that see when the wallet is online.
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
  /** The other party: a payment's recipient, the creator of a gift or an offer, or anyone who has its link. */
  | "recipient"
  /** Anyone who reads the ledger. */
  | "ledger"
  | "rates"
  /** A server from a previously selected network. */
  | "server";

/** `payOrBurn` is a payment in the privacy log, which does not record whether it was a burn. */
export type Action = Disclosure["action"] | "burn" | "payOrBurn" | "scan";

/** An action on a gift or a swap offer, which passes between its parties as a link. */
export type LinkAction = keyof typeof LINKS;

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
  learned: ["internetAddress", "thatYouPay", "feeClass"],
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

const OFFER_RINGS: Knowledge = {
  learned: ["internetAddress", "connectionTimes", "spentCoins", "linkedPayments"],
  notLearned: ["paymentAmount", "balance"],
};

/** What the other party of a gift or an offer learns. */
const LINKS = {
  createGift: { kind: "gift", party: "holder", learned: ["giftAmount"], notLearned: ["balance"] },
  claimGift: {
    kind: "gift",
    party: "giftSender",
    learned: ["giftClaimed"],
    notLearned: ["yourAddress", "balance"],
  },
  cancelGift: { kind: "gift", party: "holder", learned: ["linkUsed"], notLearned: ["balance"] },
  // An offer shows the whole value of its input, which can be the account's balance.
  createOffer: {
    kind: "offer",
    party: "holder",
    learned: ["offerTerms", "offerCoin"],
    notLearned: ["yourAddress"],
  },
  takeOffer: {
    kind: "offer",
    party: "offerMaker",
    learned: ["offerTaken"],
    notLearned: ["yourAddress", "balance"],
  },
  cancelOffer: { kind: "offer", party: "holder", learned: ["linkUsed"], notLearned: ["yourAddress"] },
} as const satisfies Record<string, Knowledge & { readonly kind: string; readonly party: string }>;

/** The facts that replace a payment's facts for a gift or an offer. Both parties of a swap send and receive. */
const LINK_FACTS = {
  gift: { paymentAmount: "linkAmount" },
  offer: { paymentAmount: "linkAmount", payer: "swapParties", payee: "swapAddresses" },
} as const;

export function isLinkAction(action: Action | undefined): action is LinkAction {
  return action !== undefined && action in LINKS;
}

/** Returns whether an action concerns a gift or an offer, and who its other party is. */
export function describeLink(action: LinkAction): Pick<(typeof LINKS)[LinkAction], "kind" | "party"> {
  return LINKS[action];
}

/** Returns whether a role is that of a server. */
export function isServer(role: Role): boolean {
  return role !== "recipient" && role !== "ledger";
}

/** Returns whether a network's enclaves are simulated, in which case they hide nothing from their operators. */
export function hasSimulatedEnclaves(network: Network): boolean {
  return networkKind(network) === "development";
}

/** Returns what a party does and does not learn from an action on a network. */
export function describeKnowledge(action: Action, role: Role, network: Network): Knowledge {
  const known = describeWithEnclaves(action, role);
  if (!isServer(role) || role === "rates") return known;
  if (hasSimulatedEnclaves(network)) return { learned: [...known.learned, "allRequests"], notLearned: [] };
  // The enclaves of a previously selected network may have been simulated.
  return role === "server" ? { ...known, notLearned: [] } : known;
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
  if (action === "payOrBurn") {
    const { learned, notLearned } = describeWithEnclaves("pay", role);
    return { learned, notLearned: replaceFacts(notLearned, { paymentAmount: "unburnedAmount" }) };
  }
  if (isLinkAction(action)) return describeLinkAction(action, role);
  if (role === "ledger") return LEDGER;
  if (role === "recipient")
    return { learned: ["amount", "sender"], notLearned: ["balance", "otherPayments"] };
  if (action === "rates") return RATES;
  if (action === "sync") return SYNC;
  if (action === "scan") return SCAN;
  if (action === "inspectGift") return GIFT_LOOKUP;
  if (role === "reports") return REPORT;
  // A server whose role is no longer known may have been Fog.
  return role === "node" ? PROPOSAL : RINGS;
}

function describeLinkAction(action: LinkAction, role: Role): Knowledge {
  const link = LINKS[action];
  if (role === "recipient") return { learned: link.learned, notLearned: link.notLearned };

  const { learned, notLearned } =
    action === "createOffer" ? describeNewOffer(role) : describeWithEnclaves("pay", role);
  // Everyone who checks or uses a link requests the same ring.
  const ring = link.kind === "gift" ? "whichGift" : "whichOffer";
  return {
    learned: learned.includes("spentCoins") ? [...learned, ring] : learned,
    notLearned: replaceFacts(notLearned, LINK_FACTS[link.kind]),
  };
}

function replaceFacts(facts: readonly Fact[], replacements: Partial<Record<Fact, Fact>>): readonly Fact[] {
  return facts.map((fact) => replacements[fact] ?? fact);
}

/** Returns what a party learns from a new offer, for which the wallet requests a ring but submits no transaction. */
function describeNewOffer(role: Role): Knowledge {
  if (role === "ledger") return { ...LEDGER, learned: ["laterTransaction"] };
  return role === "node" ? { ...OFFER_RINGS, learned: ["internetAddress", "connectionTimes"] } : OFFER_RINGS;
}

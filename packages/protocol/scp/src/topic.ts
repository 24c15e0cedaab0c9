import { type Ballot, compareBallots, compareOptionalBallots } from "./ballot.ts";
import { type Compare, compareSequences, intersection, type ValueSet } from "./value-set.ts";

/**
 * The values voted for but not accepted (`x`) and the values accepted as nominated (`y`). The sets are sorted and
 * disjoint.
 */
export interface NominatePayload<V> {
  readonly x: ValueSet<V>;
  readonly y: ValueSet<V>;
}

/**
 * The current ballot, the two highest incompatible ballots accepted as prepared, and the range of counters voted to
 * commit.
 */
export interface PreparePayload<V> {
  readonly b: Ballot<V>;
  readonly p: Ballot<V> | undefined;
  readonly pp: Ballot<V> | undefined;
  readonly cn: number;
  readonly hn: number;
}

export interface CommitPayload<V> {
  readonly b: Ballot<V>;
  readonly pn: number;
  readonly cn: number;
  readonly hn: number;
}

export interface ExternalizePayload<V> {
  readonly c: Ballot<V>;
  readonly hn: number;
}

export type Nominate<V> = NominatePayload<V> & { readonly kind: "nominate" };
export type NominatePrepare<V> = NominatePayload<V> &
  PreparePayload<V> & { readonly kind: "nominatePrepare" };
export type Prepare<V> = PreparePayload<V> & { readonly kind: "prepare" };
export type Commit<V> = CommitPayload<V> & { readonly kind: "commit" };
export type Externalize<V> = ExternalizePayload<V> & { readonly kind: "externalize" };

/** The content of a node's statement about a slot (04 section 2.3). Field names are the protocol's, in lowercase. */
export type Topic<V> = Nominate<V> | NominatePrepare<V> | Prepare<V> | Commit<V> | Externalize<V>;

const KIND_ORDER = { nominate: 0, nominatePrepare: 1, prepare: 2, commit: 3, externalize: 4 } as const;

function compareNominate<V>(a: NominatePayload<V>, b: NominatePayload<V>, compare: Compare<V>): number {
  return (
    a.y.length - b.y.length ||
    compareSequences(a.y, b.y, compare) ||
    a.x.length - b.x.length ||
    compareSequences(a.x, b.x, compare)
  );
}

function comparePrepare<V>(a: PreparePayload<V>, b: PreparePayload<V>, compare: Compare<V>): number {
  return (
    compareBallots(a.b, b.b, compare) ||
    compareOptionalBallots(a.p, b.p, compare) ||
    compareOptionalBallots(a.pp, b.pp, compare) ||
    a.hn - b.hn
  );
}

/**
 * Compares two statements to determine which is newer. `cn` never makes a statement newer, and affects only one
 * preliminary check (04 section 2.3).
 */
export function compareTopics<V>(a: Topic<V>, b: Topic<V>, compare: Compare<V>): number {
  switch (a.kind) {
    case "nominate":
      if (b.kind === "nominate") return compareNominate(a, b, compare);
      break;
    case "nominatePrepare":
      if (b.kind === "nominatePrepare") {
        const order = comparePrepare(a, b, compare);
        // Payloads that differ only in cn compare as equal here, without comparing their nominations.
        return order !== 0 || a.cn !== b.cn ? order : compareNominate(a, b, compare);
      }
      break;
    case "prepare":
      if (b.kind === "prepare") return comparePrepare(a, b, compare);
      break;
    case "commit":
      if (b.kind === "commit") return compareBallots(a.b, b.b, compare) || a.pn - b.pn || a.hn - b.hn;
      break;
    case "externalize":
      if (b.kind === "externalize") return a.hn - b.hn;
      break;
  }
  return KIND_ORDER[a.kind] - KIND_ORDER[b.kind];
}

/**
 * Returns whether two statements are equal in every field, including `cn`. This is used to suppress duplicate messages.
 */
export function topicsEqual<V>(a: Topic<V>, b: Topic<V>, compare: Compare<V>): boolean {
  if (compareTopics(a, b, compare) !== 0) return false;
  if (a.kind === "externalize") return b.kind === a.kind && compareBallots(a.c, b.c, compare) === 0;
  return !("cn" in a) || !("cn" in b) || a.cn === b.cn;
}

/** Returns whether a statement is structurally valid (04 section 2.3, "structural validity"). */
export function isValidTopic<V>(topic: Topic<V>, compare: Compare<V>): boolean {
  switch (topic.kind) {
    case "nominate":
      return isValidNominate(topic, compare);
    case "nominatePrepare":
      return isValidNominate(topic, compare) && isValidPrepare(topic, compare);
    case "prepare":
      return isValidPrepare(topic, compare);
    case "commit":
      return topic.cn <= topic.hn;
    case "externalize":
      return true;
  }
}

function isValidNominate<V>(payload: NominatePayload<V>, compare: Compare<V>): boolean {
  return intersection(payload.x, payload.y, compare).length === 0;
}

function isValidPrepare<V>({ b, p, pp, cn, hn }: PreparePayload<V>, compare: Compare<V>): boolean {
  if (p !== undefined) {
    if (compareBallots(b, p, compare) < 0) return false;
    if (pp !== undefined && compareBallots(pp, p, compare) >= 0) return false;
  }
  return cn <= hn && hn <= b.counter;
}

import type { NodeId } from "@mobilecoin-ts/wire";
import { type Ballot, MAX_COUNTER } from "./ballot.ts";
import { isValidQuorumSet, type QuorumSet } from "./quorum-set.ts";
import { isValidTopic, type PreparePayload, type Topic } from "./topic.ts";
import { type Compare, compareSequences, union, type ValueSet } from "./value-set.ts";

/** A node's statement about a slot, together with the node's full quorum set (04 section 2.3). */
export interface Message<V> {
  readonly sender: NodeId;
  readonly slotIndex: bigint;
  readonly quorumSet: QuorumSet;
  readonly topic: Topic<V>;
}

/** An inclusive range of ballot counters. */
export interface CounterRange {
  readonly low: number;
  readonly high: number;
}

export function isValidMessage<V>(message: Message<V>, compare: Compare<V>): boolean {
  return isValidQuorumSet(message.quorumSet) && isValidTopic(message.topic, compare);
}

// The functions below implement the "what a message states" table in 04 section 2.3, one per row.

export function votesOrAcceptsNominated<V>({ topic }: Message<V>, compare: Compare<V>): ValueSet<V> {
  return topic.kind === "nominate" || topic.kind === "nominatePrepare"
    ? union(topic.x, topic.y, compare)
    : [];
}

export function acceptsNominated<V>({ topic }: Message<V>): ValueSet<V> {
  return topic.kind === "nominate" || topic.kind === "nominatePrepare" ? topic.y : [];
}

export function votesOrAcceptsPrepared<V>(message: Message<V>): readonly Ballot<V>[] {
  const { topic } = message;
  switch (topic.kind) {
    case "nominate":
      return [];
    case "nominatePrepare":
    case "prepare":
      return [topic.b, ...acceptsPrepared(message)];
    case "commit":
      return [{ counter: MAX_COUNTER, values: topic.b.values }];
    case "externalize":
      return acceptsPrepared(message);
  }
}

export function acceptsPrepared<V>({ topic }: Message<V>): readonly Ballot<V>[] {
  switch (topic.kind) {
    case "nominate":
      return [];
    case "nominatePrepare":
    case "prepare":
      if (topic.p === undefined) return [];
      return topic.pp === undefined ? [topic.p] : [topic.p, topic.pp];
    case "commit":
      return [{ counter: topic.pn, values: topic.b.values }];
    case "externalize":
      return [{ counter: MAX_COUNTER, values: topic.c.values }];
  }
}

export function votesOrAcceptsCommit<V>(
  { topic }: Message<V>,
  values: readonly V[],
  compare: Compare<V>,
): CounterRange | undefined {
  switch (topic.kind) {
    case "nominate":
      return undefined;
    case "nominatePrepare":
    case "prepare":
      if (topic.cn === 0 || compareSequences(topic.b.values, values, compare) !== 0) return undefined;
      return { low: topic.cn, high: topic.hn };
    case "commit":
      if (compareSequences(topic.b.values, values, compare) !== 0) return undefined;
      return { low: topic.cn, high: MAX_COUNTER };
    case "externalize":
      if (compareSequences(topic.c.values, values, compare) !== 0) return undefined;
      return { low: topic.c.counter, high: MAX_COUNTER };
  }
}

export function acceptsCommit<V>(
  { topic }: Message<V>,
  values: readonly V[],
  compare: Compare<V>,
): CounterRange | undefined {
  if (topic.kind === "commit" && compareSequences(topic.b.values, values, compare) === 0) {
    return { low: topic.cn, high: topic.hn };
  }
  if (topic.kind === "externalize" && compareSequences(topic.c.values, values, compare) === 0) {
    return { low: topic.c.counter, high: MAX_COUNTER };
  }
  return undefined;
}

/** Returns the values that a message accepts as committed at any counter, or undefined if there are none. */
export function committedValues<V>({ topic }: Message<V>): readonly V[] | undefined {
  if (topic.kind === "commit") return topic.b.values;
  return topic.kind === "externalize" ? topic.c.values : undefined;
}

export function ballotCounter<V>({ topic }: Message<V>): number {
  if (topic.kind === "nominate") return 0;
  return topic.kind === "externalize" ? MAX_COUNTER : topic.b.counter;
}

/** Returns every list of values in a message. The lists can overlap. */
export function mentionedLists<V>(message: Message<V>): readonly (readonly V[])[] {
  return [...nominatedLists(message), ...ballotLists(message)];
}

/** Returns the values that a message votes for and accepts as nominated. */
export function nominatedLists<V>({ topic }: Message<V>): readonly (readonly V[])[] {
  return topic.kind === "nominate" || topic.kind === "nominatePrepare" ? [topic.x, topic.y] : [];
}

/** Returns the values of each ballot in a message. */
export function ballotLists<V>({ topic }: Message<V>): readonly (readonly V[])[] {
  switch (topic.kind) {
    case "nominate":
      return [];
    case "nominatePrepare":
    case "prepare":
      return preparedLists(topic);
    case "commit":
      return [topic.b.values];
    case "externalize":
      return [topic.c.values];
  }
}

/** Returns the ballot that a message states is confirmed as prepared, or undefined if there is none. */
export function confirmsPrepared<V>({ topic }: Message<V>): Ballot<V> | undefined {
  if (topic.kind === "nominate" || topic.hn === 0) return undefined;
  return { counter: topic.hn, values: (topic.kind === "externalize" ? topic.c : topic.b).values };
}

/** Returns every value that a message refers to, possibly with duplicates. */
export function mentionedValues<V>(message: Message<V>): readonly V[] {
  return mentionedLists(message).flat();
}

function preparedLists<V>({ b, p, pp }: PreparePayload<V>): readonly (readonly V[])[] {
  return [b.values, p?.values ?? [], pp?.values ?? []];
}

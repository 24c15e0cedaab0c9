import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import {
  type Ballot,
  type Message,
  type QuorumSet,
  type Topic,
  type ValueRules,
  valueSet,
} from "@mobilecoin-ts/scp";
import type { NodeId } from "@mobilecoin-ts/wire";
import { referenceVectors } from "./vector-sets.ts";

/*
 * Slot statements in the format of the vectors. Nodes are identified by name (`consensus/test_nodes.jsonl`). Values are
 * integers, which are combined by sorting and removing duplicates.
 */

export interface QuorumSetRow {
  readonly threshold: number;
  readonly members: readonly (string | QuorumSetRow)[];
}

interface BallotRow {
  readonly counter: number;
  readonly values: readonly string[];
}

type PrepareRow = {
  readonly b: BallotRow;
  readonly p: BallotRow | null;
  readonly pp: BallotRow | null;
  readonly cn: number;
  readonly hn: number;
};

type TopicRow =
  | { readonly kind: "nominate"; readonly x: readonly string[]; readonly y: readonly string[] }
  | ({
      readonly kind: "nominate_prepare";
      readonly x: readonly string[];
      readonly y: readonly string[];
    } & PrepareRow)
  | ({ readonly kind: "prepare" } & PrepareRow)
  | {
      readonly kind: "commit";
      readonly b: BallotRow;
      readonly pn: number;
      readonly cn: number;
      readonly hn: number;
    }
  | { readonly kind: "externalize"; readonly c: BallotRow; readonly hn: number };

export interface MessageRow {
  readonly sender: string;
  readonly slot_index: string;
  readonly quorum_set: QuorumSetRow;
  readonly topic: TopicRow;
}

interface NodeRow {
  readonly name: string;
  readonly responder_id: string;
  readonly public_key: string;
}

const nodes = new Map<string, NodeId>();

export function nodeOf(name: string): NodeId {
  if (nodes.size === 0) {
    for (const row of referenceVectors.rows<NodeRow>("consensus/test_nodes.jsonl")) {
      nodes.set(row.name, { responderId: row.responder_id, publicKey: hexToBytes(row.public_key) });
    }
  }
  const node = nodes.get(name);
  if (node === undefined) throw new Error(`unknown test node ${name}`);
  return node;
}

export function namesOf(keys: Iterable<string>): string[] {
  const found = new Set(keys);
  return [...nodes].filter(([, node]) => found.has(bytesToHex(node.publicKey))).map(([name]) => name);
}

export function quorumSetOf(row: QuorumSetRow): QuorumSet {
  return {
    threshold: row.threshold,
    members: row.members.map((member) =>
      typeof member === "string"
        ? { kind: "node", node: nodeOf(member) }
        : { kind: "innerSet", set: quorumSetOf(member) },
    ),
  };
}

const ballotOf = (row: BallotRow): Ballot<bigint> => ({
  counter: row.counter,
  values: row.values.map(BigInt),
});

const prepareOf = (row: PrepareRow) => ({
  b: ballotOf(row.b),
  p: row.p === null ? undefined : ballotOf(row.p),
  pp: row.pp === null ? undefined : ballotOf(row.pp),
  cn: row.cn,
  hn: row.hn,
});

function topicOf(row: TopicRow): Topic<bigint> {
  switch (row.kind) {
    case "nominate":
      return { kind: row.kind, x: row.x.map(BigInt), y: row.y.map(BigInt) };
    case "nominate_prepare":
      return { kind: "nominatePrepare", x: row.x.map(BigInt), y: row.y.map(BigInt), ...prepareOf(row) };
    case "prepare":
      return { kind: row.kind, ...prepareOf(row) };
    case "commit":
      return { kind: row.kind, b: ballotOf(row.b), pn: row.pn, cn: row.cn, hn: row.hn };
    case "externalize":
      return { kind: row.kind, c: ballotOf(row.c), hn: row.hn };
  }
}

export function messageOf(row: MessageRow): Message<bigint> {
  return {
    sender: nodeOf(row.sender),
    slotIndex: BigInt(row.slot_index),
    quorumSet: quorumSetOf(row.quorum_set),
    topic: topicOf(row.topic),
  };
}

const compare = (a: bigint, b: bigint) => Number(a > b) - Number(a < b);
export const rules: ValueRules<bigint> = {
  compare,
  isValid: () => true,
  combine: (values) => valueSet(values, compare),
};

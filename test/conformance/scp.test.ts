import { findBlockingSet, findQuorum, isValidQuorumSet, nodeKey, type Topic, when } from "@mobilecoin-ts/scp";
import { describe, expect, test } from "vitest";
import { namesOf, nodeOf, type QuorumSetRow, quorumSetOf } from "./scp-rows.ts";
import { referenceVectors } from "./vector-sets.ts";

interface SearchRow {
  readonly name: string;
  readonly local_node: string;
  readonly local_quorum_set: QuorumSetRow;
  readonly messages: readonly { readonly sender: string; readonly quorum_set: QuorumSetRow }[];
  readonly rejected_by_predicate: readonly string[];
  readonly blocking_set: readonly string[];
  readonly quorum: readonly string[];
}

describe("scp: quorum search", () => {
  test.each(referenceVectors.rows<SearchRow>("scp/quorum_search.jsonl"))("$name", (row) => {
    const messages = new Map(
      row.messages.map(({ sender, quorum_set }) => {
        const topic: Topic<bigint> = { kind: "nominate", x: [], y: [] };
        const node = nodeOf(sender);
        return [
          nodeKey(node),
          { sender: node, slotIndex: 1n, quorumSet: quorumSetOf(quorum_set), topic },
        ] as const;
      }),
    );
    const rejected = new Set(row.rejected_by_predicate.map((name) => nodeKey(nodeOf(name))));
    const accepts = when<bigint>((message) => !rejected.has(nodeKey(message.sender)));
    const quorumSet = quorumSetOf(row.local_quorum_set);
    const quorum = findQuorum(nodeOf(row.local_node), quorumSet, messages, accepts, true);
    expect(namesOf(quorum?.nodes ?? [])).toEqual(row.quorum);
    const blocking = findBlockingSet(quorumSet, messages, accepts, true);
    expect(namesOf(blocking?.nodes ?? [])).toEqual(row.blocking_set);
  });
});

interface ValidityRow {
  readonly name: string;
  readonly quorum_set: QuorumSetRow;
  readonly valid: boolean;
}

describe("scp: quorum set validity", () => {
  test.each(referenceVectors.rows<ValidityRow>("scp/quorum_set_validity.jsonl"))("$name", (row) => {
    expect(isValidQuorumSet(quorumSetOf(row.quorum_set))).toBe(row.valid);
  });
});

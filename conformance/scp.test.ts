import {
  findBlockingSet,
  findQuorum,
  isValidQuorumSet,
  nodeKey,
  Slot,
  type Topic,
  when,
} from "@mobilecoin-ts/scp";
import { expect, test } from "vitest";
import {
  type MessageRow,
  messageOf,
  namesOf,
  nodeOf,
  type QuorumSetRow,
  quorumSetOf,
  rules,
} from "./scp-rows.ts";
import { playSlot, type ScenarioRow, TIMEOUTS } from "./scp-scenario.ts";
import { describeBothSets, describeVectors, loadVectors } from "./vectors.ts";

interface SearchRow {
  readonly name: string;
  readonly local_node: string;
  readonly local_quorum_set: QuorumSetRow;
  readonly messages: readonly { readonly sender: string; readonly quorum_set: QuorumSetRow }[];
  readonly rejected_by_predicate: readonly string[];
  readonly blocking_set: readonly string[];
  readonly quorum: readonly string[];
}

describeBothSets("scp: quorum search", (vectors) => {
  test.each(vectors.rows<SearchRow>("scp/quorum_search.jsonl"))("$name", (row) => {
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

describeBothSets("scp: quorum set validity", (vectors) => {
  test.each(vectors.rows<ValidityRow>("scp/quorum_set_validity.jsonl"))("$name", (row) => {
    expect(isValidQuorumSet(quorumSetOf(row.quorum_set))).toBe(row.valid);
  });
});

describeVectors("scp: slot scenarios", () => {
  test.each(loadVectors<ScenarioRow>("scp/slot_scenarios.jsonl"))("$name", ({ slots }) => {
    for (const slot of slots) playSlot(slot);
  });
});

interface RunRow {
  readonly name: string;
  readonly slot_index: string;
  readonly nodes: readonly { readonly node: string; readonly quorum_set: QuorumSetRow }[];
  readonly messages: readonly MessageRow[];
  readonly steps: readonly (
    | {
        readonly op: "propose";
        readonly node: string;
        readonly values: readonly string[];
        readonly emits: number | null;
      }
    | {
        readonly op: "deliver";
        readonly node: string;
        readonly message: number;
        readonly emits: number | null;
      }
    | {
        readonly op: "ballot_timeout" | "nomination_timeout";
        readonly node: string;
        readonly emits: number | null;
      }
  )[];
  readonly externalized_values: readonly string[];
}

describeVectors("scp: network runs", () => {
  test.each(loadVectors<RunRow>("scp/network_runs.jsonl"))("$name", (row) => {
    const messages = row.messages.map(messageOf);
    const messageAt = (index: number | null) => {
      if (index === null) return undefined;
      const message = messages[index];
      if (message === undefined) throw new Error(`no message ${index}`);
      return message;
    };
    const slots = new Map(
      row.nodes.map(({ node, quorum_set }) => [
        node,
        new Slot({
          local: nodeOf(node),
          quorumSet: quorumSetOf(quorum_set),
          slotIndex: BigInt(row.slot_index),
          rules,
          countsAsReference: true,
        }),
      ]),
    );
    const slotOf = (node: string) => {
      const slot = slots.get(node);
      if (slot === undefined) throw new Error(`no slot for ${node}`);
      return slot;
    };
    for (const [index, step] of row.steps.entries()) {
      const slot = slotOf(step.node);
      const perform = () => {
        switch (step.op) {
          case "propose":
            return slot.propose(step.values.map(BigInt));
          case "deliver":
            return slot.handle([messageAt(step.message)].filter((message) => message !== undefined));
          case "ballot_timeout":
          case "nomination_timeout":
            return slot.timeout(TIMEOUTS[step.op]);
        }
      };
      expect(perform().message, `step ${index}`).toEqual(messageAt(step.emits));
    }
    for (const slot of slots.values()) {
      const topic = slot.lastMessage?.topic;
      expect(topic?.kind === "externalize" && topic.c.values).toEqual(row.externalized_values.map(BigInt));
    }

    // A node that counts strictly decides the same values from the reference's messages.
    for (const { node, quorum_set } of row.nodes) {
      const slot = new Slot({
        local: nodeOf(node),
        quorumSet: quorumSetOf(quorum_set),
        slotIndex: BigInt(row.slot_index),
        rules,
      });
      for (const step of row.steps)
        if (step.op === "propose" && step.node === node) slot.propose(step.values.map(BigInt));
      for (const message of messages) slot.handle([message]);
      expect(slot.state).toMatchObject({
        phase: "externalize",
        c: { values: row.externalized_values.map(BigInt) },
      });
    }
  });
});

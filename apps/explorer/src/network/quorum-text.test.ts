import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { expect, test } from "vitest";
import { describeQuorumSet } from "./quorum-text.ts";

function set(threshold: number, ...members: readonly (string | Api.QuorumSet)[]): Api.QuorumSet {
  return {
    threshold,
    members: members.map((member) =>
      typeof member === "string"
        ? { kind: "node", node: member, nodeKey: null }
        : { kind: "set", set: member },
    ),
  };
}

const nodes = [
  { node: "a", name: null },
  { node: "b", name: null },
  { node: "c", name: "Lisbon" },
];

test.each([
  ["This node only", set(1, "a")],
  ["1 of the 2 other nodes", set(1, "b", "c")],
  ["node 2", set(1, "b")],
  ["2 of these 2: node 1 and Lisbon", set(2, "a", "c")],
  ["1 of these 2: node 2 and unlisted:443", set(1, "b", "unlisted:443")],
  ["2 of these 2: node 2 and (1 of these 2: node 1 and Lisbon)", set(2, "b", set(1, "a", "c"))],
])("describes a quorum set as %j", (text, quorumSet) => {
  expect(describeQuorumSet("a", quorumSet, nodes)).toBe(text);
});

import { expect, test } from "vitest";
import { countNodes, decidesAlone, quorumEdges } from "./quorum.ts";

const trusting = (node: string, ...others: readonly string[]) => ({
  node,
  quorumSet: {
    threshold: 1,
    members: others.map((node) => ({ kind: "node", node, nodeKey: null }) as const),
  },
});

test("returns one edge for each pair of listed nodes in which either trusts the other", () => {
  const nodes = [
    trusting("a", "a", "b", "unlisted"),
    trusting("b", "a"),
    { node: "c", quorumSet: null },
    trusting("d", "c"),
  ];
  expect(quorumEdges(nodes)).toEqual([
    ["a", "b"],
    ["c", "d"],
  ]);
});

test("a node decides alone if its quorum set is empty or lists only itself", () => {
  const nodes = [trusting("a"), trusting("a", "a"), trusting("a", "b"), trusting("a", "a", "b")];
  expect(nodes.map(({ node, quorumSet }) => decidesAlone(node, quorumSet))).toEqual([
    true,
    true,
    false,
    false,
  ]);
});

test("the only listed node is not the whole network if it trusts others", () => {
  expect([countNodes([trusting("a")]), countNodes([trusting("a", "b", "c")])]).toEqual([1, 3]);
});

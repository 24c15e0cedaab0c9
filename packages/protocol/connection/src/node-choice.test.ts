import { expect, test } from "vitest";
import { NodeChoice } from "./node-choice.ts";

test("the preferred node comes first, or last if it was already tried", () => {
  const nodes = new NodeChoice(["a", "b", "c"], 4);
  expect([nodes.preferred, nodes.inTurn()]).toEqual(["b", ["b", "c", "a"]]);
  nodes.prefer("c");
  expect(nodes.inTurn()).toEqual(["c", "a", "b"]);
  expect(nodes.inTurn({ wasAsked: true })).toEqual(["a", "b", "c"]);
  expect(() => new NodeChoice([])).toThrow(RangeError);
});

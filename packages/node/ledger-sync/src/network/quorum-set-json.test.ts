import { expect, test } from "vitest";
import { networkOfPeers, parseQuorumSet } from "./quorum-set-json.ts";

const node = (args: string) => ({ type: "Node", args });
const observed = (network: ReturnType<typeof networkOfPeers>, ...names: readonly string[]) => {
  for (const responderId of names) network.observe({ responderId, publicKey: new Uint8Array(0) }, 5n, true);
  return network.isBehind(4n);
};

test.each([
  [1, 1],
  [2, 2],
  [3, 2],
  [4, 3],
  [5, 4],
  [10, 7],
])("with %i peers, %i must agree by default", (count, needed) => {
  const names = Array.from({ length: count }, (_, i) => `node${i}:1`);
  expect(observed(networkOfPeers(names), ...names.slice(0, needed - 1))).toBe(false);
  expect(observed(networkOfPeers(names), ...names.slice(0, needed))).toBe(true);
});

test("a minority never suffices, whatever the threshold", () => {
  for (let count = 1; count <= 12; count++) {
    const names = Array.from({ length: count }, (_, i) => `node${i}:1`);
    const half = names.slice(0, Math.floor(count / 2));
    for (const threshold of [undefined, ...names.map((_, i) => i + 1)])
      expect(networkOfPeers(names, threshold).isBlockingAndQuorum(half)).toBe(false);
  }
});

test("a peer never counts twice", () => {
  const names = ["a:1", "b:1", "c:1"];
  expect(observed(networkOfPeers(names), "a:1", "a:1")).toBe(false);
  const inner = { type: "InnerSet", args: { threshold: 1, members: [node("a:1")] } };
  for (const again of [node("a:1"), inner]) {
    const set = parseQuorumSet(JSON.stringify({ threshold: 2, members: [node("a:1"), again, node("b:1")] }));
    expect(() => networkOfPeers(names, set)).toThrow("a:1 appears twice in the quorum set");
  }
});

test("applies a quorum set with inner sets as specified", () => {
  const inner = { type: "InnerSet", args: { threshold: 1, members: [node("b:1"), node("c:1")] } };
  const set = parseQuorumSet(JSON.stringify({ threshold: 2, members: [node("a:1"), inner] }));
  const names = ["a:1", "b:1", "c:1"];
  expect(observed(networkOfPeers(names, set), "b:1", "c:1")).toBe(false);
  expect(observed(networkOfPeers(names, set), "a:1", "c:1")).toBe(true);
});

test.each([
  ["", "not valid JSON: line 1, column 1"],
  ["{", "not valid JSON: line 1, column "],
  ['{"threshold":1,\n"members":[x]}', "not valid JSON: line 2, column 12"],
  ["{threshold:1,members:[]}", "not valid JSON: line 1, column 2"],
  ["[]", "must be an object"],
  ['{"threshold":-1,"members":[]}', "threshold"],
  ['{"threshold":2,"members":[{"type":"Node","args":"a:1"}]}', "exceeds the number"],
  ['{"threshold":1,"members":[{"type":"Node","args":"a"}]}', "members[0].args"],
  ['{"threshold":1,"members":[{"type":"Other","args":"a:1"}]}', "members[0]"],
  ['{"threshold":1,"members":[{"type":"InnerSet","args":{"threshold":1}}]}', "members[0].args.members"],
])("rejects %s", (json, place) => {
  expect(() => parseQuorumSet(json)).toThrow(
    expect.objectContaining({ code: "InvalidQuorumSet", message: expect.stringContaining(place) }),
  );
});

test("rejects quorum sets that are impossible or trivial to satisfy", () => {
  const rejection = expect.objectContaining({ code: "InvalidQuorumSet" });
  expect(() => networkOfPeers(["a:1", "a:1"])).toThrow(rejection);
  expect(() => networkOfPeers([])).toThrow(rejection);
  const stranger = parseQuorumSet(JSON.stringify({ threshold: 1, members: [node("z:1")] }));
  expect(() => networkOfPeers(["a:1"], stranger)).toThrow(rejection);
});

import { expect, test } from "vitest";
import { ExternalNodes } from "./external-nodes.ts";
import { outsideMemory } from "./outside-memory.ts";
import { seeded } from "./testing/fixtures.ts";

const NODE_SIZE = 80;

/** Returns the storage calls that the host sees while a node is fetched and stored with each content in turn. */
function traceCalls(contents: readonly Uint8Array[]): string[] {
  const [calls, memory] = [[] as string[], outsideMemory()];
  const nodes = new ExternalNodes({
    storage: {
      ...memory,
      read(place) {
        calls.push(`read ${place}`);
        return memory.read(place);
      },
      write(place, ciphertext) {
        calls.push(`write ${place}, ${ciphertext.length} bytes`);
        memory.write(place, ciphertext);
      },
    },
    random: seeded(0),
    nodeSize: NODE_SIZE,
    leafCount: 4,
    levelsInside: 1,
  });
  const counter = new DataView(new ArrayBuffer(8));
  for (const content of contents) {
    nodes.fetch(2, new Uint8Array(NODE_SIZE), counter);
    nodes.store(2, content, counter);
  }
  return calls;
}

test("the host sees the same storage calls for empty, unchanged and changed nodes", () => {
  const [random, empty] = [seeded(1), new Uint8Array(NODE_SIZE)];
  const [a, b, c] = [random(NODE_SIZE), random(NODE_SIZE), random(NODE_SIZE)];
  const expected = traceCalls([a, b, c]);
  expect(expected).toHaveLength(5);
  expect(traceCalls([empty, empty, empty])).toEqual(expected);
  expect(traceCalls([a, a, empty])).toEqual(expected);
});

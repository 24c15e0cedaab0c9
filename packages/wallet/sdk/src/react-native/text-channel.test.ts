import * as fc from "fast-check";
import { expect, test } from "vitest";
import { TextChannel } from "./text-channel.ts";

/** Sends messages over a bridge. Returns them as received, and the frames that were sent in each turn. */
function transfer(...messages: unknown[]): { received: unknown[]; turns: string[][] } {
  const [frames, replies, turns]: [string[], string[], string[][]] = [[], [], []];
  const sender = new TextChannel((frame) => frames.push(frame));
  const receiver = new TextChannel((frame) => replies.push(frame));
  const received: unknown[] = [];
  receiver.addEventListener("message", ({ data }) => received.push(data));
  for (const message of messages) sender.postMessage(message);
  while (frames.length > 0) {
    turns.push([...frames]);
    for (const frame of frames.splice(0)) receiver.receive(frame);
    for (const reply of replies.splice(0)) sender.receive(reply);
  }
  return { received, turns };
}

test("values arrive unchanged", async () => {
  const leaves = [fc.string({ unit: "binary" }), fc.bigInt(), fc.date(), fc.uint8Array(), fc.integer()];
  const special = fc.constantFrom(undefined, null, true, Number.NaN, Number.POSITIVE_INFINITY, 0.1, "\ud800");
  await fc.assert(
    fc.property(fc.anything({ maxDepth: 2, maxKeys: 4, values: [...leaves, special] }), (value) => {
      expect(transfer(value).received).toEqual([value]);
    }),
  );
});

test("large and numerous messages arrive in order, in small ASCII batches", () => {
  const bytes = (length: number) => Uint8Array.from({ length }, (_, index) => index % 251);
  const arrays = [2048, 2049, 24_576, 24_577, 100_000].map(bytes);
  const messages = [{ arrays, text: "😀".repeat(20_000) }, ...Array(100).keys()];
  const { received, turns } = transfer(...messages);
  expect(received).toEqual(messages);
  for (const frames of turns) {
    expect(frames.length).toBeLessThanOrEqual(49);
    expect(frames.join("")).toMatch(/^[ -~]{1,132000}$/);
  }
});

test.each([
  ["an empty frame", [""], TypeError],
  ["an unknown frame type", ["x"], TypeError],
  ["invalid JSON", ["m{"], SyntaxError],
  ["an unknown value type", ['m"x"'], TypeError],
  ["a reference to a missing array", ['m"l0"'], TypeError],
  ["bytes without an array", ["bAAAA"], TypeError],
  ["too many bytes", ["l2", "bAAAA"], TypeError],
  ["too few bytes", ["l4", "bAAAA", 'm"l0"'], TypeError],
  ["a negative length", ["l-1"], TypeError],
  ["an oversized frame", ["t".repeat(32_770)], RangeError],
  ["an oversized array", [`l${2 ** 26 + 1}`], RangeError],
  ["endless text", Array<string>(2049).fill("t".repeat(32_769)), RangeError],
  ["endless empty arrays", Array<string>(32_769).fill("l0"), RangeError],
])("rejects %s", (_, frames, error) => {
  const channel = new TextChannel(() => {});
  channel.addEventListener("message", () => expect.unreachable());
  for (const frame of frames.slice(0, -1)) channel.receive(frame);
  expect(() => channel.receive(frames.at(-1)!)).toThrow(error);
});

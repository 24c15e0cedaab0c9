import { expect, test, vi } from "vitest";
import { streamChunks } from "./stream-chunks.ts";

/** Returns a stream that is not async iterable, as in Safari. */
function safariStream(source: UnderlyingDefaultSource<number>): ReadableStream<number> {
  return Object.defineProperty(new ReadableStream(source), Symbol.asyncIterator, { value: undefined });
}

test("yields every chunk, and nothing for a missing body", async () => {
  const stream = safariStream({
    start(controller) {
      controller.enqueue(1);
      controller.enqueue(2);
      controller.close();
    },
  });
  expect(await Array.fromAsync(streamChunks(stream))).toEqual([1, 2]);
  expect(await Array.fromAsync(streamChunks(null))).toEqual([]);
});

test("cancels the stream when the loop exits early", async () => {
  const cancel = vi.fn();
  for await (const _ of streamChunks(safariStream({ pull: (controller) => controller.enqueue(1), cancel })))
    break;
  expect(cancel).toHaveBeenCalledOnce();
});

test("throws the stream's error", async () => {
  const stream = safariStream({ pull: (controller) => controller.error(new Error("reset")) });
  await expect(Array.fromAsync(streamChunks(stream))).rejects.toThrow("reset");
});

import { Duplex } from "node:stream";
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, test } from "vitest";
import { FrameStream } from "./frame-stream.ts";

test("only small frames that follow another one wait for the end of the turn", async () => {
  const writes: number[] = [];
  const ignore = () => undefined;
  const socket = new Duplex({
    read: ignore,
    writev(chunks, done) {
      writes.push(chunks.length / 2);
      done();
    },
  });
  const stream = new FrameStream(socket, ignore, ignore);
  for (const size of [10, 10, 100_000, 10, 10, 10]) stream.send(new Uint8Array(size));
  expect(writes).toEqual([1, 2]);
  await nextTurn();
  stream.send(new Uint8Array(10));
  expect(writes).toEqual([1, 2, 3, 1]);
});

import { Duplex } from "node:stream";
import { setImmediate as nextTurn } from "node:timers/promises";
import { concat, equalBytes, u32le } from "@mobilecoin-ts/crypto";
import { expect, test } from "vitest";
import { FrameSocket } from "./frame-socket.ts";

const build = (length: number) => new Uint8Array(length).map((_, i) => (i + length) % 251);

/** Returns a `FrameSocket`, copies of the frames that it has received, and the bytes of each of its writes. */
function open() {
  const frames: Uint8Array[] = [];
  const writes: Uint8Array[] = [];
  const socket = new Duplex({
    read: () => undefined,
    writev(chunks, done) {
      writes.push(concat(...chunks.map(({ chunk }): Uint8Array => chunk)));
      done();
    },
  });
  return { socket, frames, writes, host: new FrameSocket(socket, (frame) => frames.push(frame.slice())) };
}

test.each([
  [1, [0, 3, 0, 300, 2, 0]],
  [7, [0, 3, 0, 300, 2, 0]],
  [65_536, [37_000, 37_000, 0, 300_000, 37_000, 5_000_000, 1, 70_000, 0]],
])("receives every frame intact from chunks of %d bytes", async (chunkLength, lengths) => {
  const { socket, frames } = open();
  const bytes = concat(...lengths.flatMap((length) => [u32le(length), build(length)]));
  for (let at = 0; at < bytes.length; at += chunkLength) socket.push(bytes.slice(at, at + chunkLength));
  await nextTurn();
  expect(frames.map(({ length }) => length)).toEqual(lengths);
  expect(frames.every((frame) => equalBytes(frame, build(frame.length)))).toBe(true);
});

test("frees a chunk only if it fills its buffer", async () => {
  const { socket } = open();
  const whole = concat(u32le(10_000), build(10_000));
  const shared = concat(whole, build(1));
  socket.push(whole);
  socket.push(shared.subarray(0, -1));
  await nextTurn();
  expect([whole.length, shared.length]).toEqual([0, 10_005]);
});

test("closes the socket if a frame is too large", async () => {
  const { socket, frames } = open();
  socket.push(u32le(640 * 1024 * 1024 + 1));
  await nextTurn();
  expect([socket.destroyed, frames]).toEqual([true, []]);
});

test("sends the parts as one frame, and frees them", async () => {
  const { host, writes } = open();
  const payload = build(10_000);
  host.send([build(6), payload]);
  await nextTurn();
  expect(writes).toEqual([concat(u32le(10_006), build(6), build(10_000))]);
  expect(payload).toHaveLength(0);
});

test("only small frames that follow another one wait for the end of the turn", async () => {
  const { host, writes } = open();
  for (const length of [6, 6, 99_996, 6, 6, 6]) host.send([build(length)]);
  expect(writes.map(({ length }) => length)).toEqual([10, 100_010]);
  await nextTurn();
  expect(writes.map(({ length }) => length)).toEqual([10, 100_010, 30]);
});

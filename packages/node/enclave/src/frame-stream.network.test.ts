import { once } from "node:events";
import { type AddressInfo, connect, createServer, Socket } from "node:net";
import { Duplex } from "node:stream";
import { setImmediate as nextTurn } from "node:timers/promises";
import { concat, equalBytes, u32le } from "@mobilecoin-ts/crypto";
import { expect, onTestFinished, test } from "vitest";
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

test("a socket carries split, empty and large frames intact, although their buffers are freed", async () => {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const client = connect((server.address() as AddressInfo).port, "127.0.0.1").setNoDelay();
  const [accepted] = (await once(server, "connection")) as [Socket];
  onTestFinished(() => {
    for (const socket of [client, accepted]) socket.destroy();
    server.close();
  });
  const echo = new FrameStream(
    accepted,
    (frame) => echo.send(frame),
    () => undefined,
  );
  const received: Uint8Array[] = [];
  const stream = new FrameStream(
    client,
    (frame) => received.push(frame),
    () => undefined,
  );
  const build = (length: number) => new Uint8Array(length).map((_, i) => (i + length) % 251);
  const [splitSizes, wholeSizes] = [
    [0, 3, 0],
    [8192, 0, 1, 3_000_000, 70_000, 0],
  ];
  for (const byte of concat(...splitSizes.flatMap((size) => [u32le(size), build(size)]))) {
    client.write(Uint8Array.of(byte));
    await once(accepted, "data");
  }
  const sent = wholeSizes.map(build);
  for (const frame of sent) stream.send(frame);
  const sizes = [...splitSizes, ...wholeSizes];
  await expect.poll(() => received.map(({ length }) => length)).toEqual(sizes);
  expect(received.every((frame) => equalBytes(frame, build(frame.length)))).toBe(true);
  expect(sent.map(({ length }) => length)).toEqual([0, 0, 1, 0, 0, 0]);
});

test("frees a socket's chunk only if it fills its buffer", () => {
  const socket = new Socket();
  const lengths: number[] = [];
  new FrameStream(
    socket,
    ({ length }) => lengths.push(length),
    () => undefined,
  );
  const whole = concat(u32le(10_000), new Uint8Array(10_000));
  const sharedEnd = concat(whole, Uint8Array.of(1));
  const sharedStart = concat(Uint8Array.of(1), whole);
  for (const chunk of [whole, sharedEnd.subarray(0, -1), sharedStart.subarray(1)]) socket.emit("data", chunk);
  expect(lengths).toEqual([10_000, 10_000, 10_000]);
  expect([whole.length, sharedEnd.length, sharedStart.length]).toEqual([0, 10_005, 10_005]);
});

// Closes connections with pending rejected trailers, and collects garbage in the same event loop iteration. Requires
// `--expose-gc`.
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { startServer } from "../server/start-server.ts";
import { END_HEADERS, END_STREAM, field, frame, PREFACE, postFields, SETTINGS } from "./http2-frames.ts";

const ROUNDS = 10;
const ACK = 1;

const collectGarbage = globalThis.gc;
if (collectGarbage === undefined) throw new Error("run this with --expose-gc");

const request = frame(1, END_HEADERS, 1, postFields("/"));
// These trailers have more fields than Node.js accepts. The fields that it has already read stay attached to the
// stream.
const trailers = Array.from({ length: 200 }, (_, i) => field(`name-${i}`, `value-${i}`)).flat();
const unsolicitedPong = frame(6, ACK, 0, [1, 2, 3, 4, 5, 6, 7, 8]);

async function open(port: number): Promise<Socket> {
  const socket = connect(port, "127.0.0.1");
  socket.on("error", () => {});
  await new Promise((resolve) => socket.once("connect", resolve));
  return socket;
}

const collector: Server = createServer((socket) => {
  socket.on("data", () => {
    collectGarbage();
    socket.write("done");
  });
});
await new Promise<void>((resolve) => collector.listen(0, "127.0.0.1", resolve));
const server = await startServer({ listen: { host: "127.0.0.1", port: 0 }, routes: () => {} });
const collecting = await open((collector.address() as AddressInfo).port);

for (let round = 0; round < ROUNDS; round++) {
  const socket = await open(server.port);
  socket.write(Uint8Array.from([...PREFACE, ...SETTINGS]));
  await new Promise((resolve) => socket.once("data", resolve));
  const closed = new Promise((resolve) => socket.once("close", resolve));
  const collected = new Promise((resolve) => collecting.once("data", resolve));
  // Both writes are pending at the next I/O poll, so the session ends and garbage is collected in the same iteration.
  socket.write(
    Uint8Array.from([...request, ...frame(1, END_HEADERS | END_STREAM, 1, trailers), ...unsolicitedPong]),
  );
  collecting.write("collect");
  socket.resume();
  await Promise.all([closed, collected]);
}
collecting.destroy();
collector.close();
await server.close();
process.stdout.write(`outlived ${ROUNDS} connections\n`);

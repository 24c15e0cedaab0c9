// Aborts connections as a Connect client does, while the server's responses are at every stage of being sent.
import { once } from "node:events";
import { constants } from "node:http2";
import { connect } from "node:net";
import { setTimeout as delay, setImmediate } from "node:timers/promises";
import { Code, ConnectError } from "@connectrpc/connect";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { startServer } from "../server/start-server.ts";
import { END_HEADERS, END_STREAM, field, frame, PREFACE, postFields, SETTINGS } from "./http2-frames.ts";

const CALLS = 12;
/** The number of event loop iterations over which the responses and the aborts are spread. */
const STAGES = 4;

const headers = [...postFields("/grpc.health.v1.Health/Ping"), ...field("content-type", "application/grpc")];
const calls = Array.from({ length: CALLS }, (_, i) => [
  ...frame(1, END_HEADERS, 2 * i + 1, headers),
  ...frame(0, END_STREAM, 2 * i + 1, [0, 0, 0, 0, 0]),
]).flat();
const goAway = frame(7, 0, 0, [0, 0, 0, 0, 0, 0, 0, constants.NGHTTP2_CANCEL]);

async function skipIterations(count: number): Promise<void> {
  for (let i = 0; i < count; i++) await setImmediate();
}

for (let stage = 0; stage < STAGES; stage++) {
  const released = Promise.withResolvers<void>();
  let started = 0;
  const ping = async () => {
    const index = started++;
    await released.promise;
    await skipIterations(index % STAGES);
    if (index % 3 === 0) throw new ConnectError("not found", Code.NotFound);
    return {};
  };
  const server = await startServer({
    listen: { host: "127.0.0.1", port: 0 },
    routes: (router) => void router.service(Health, { ping }),
  });
  const socket = connect({ host: "127.0.0.1", port: server.port, noDelay: true }).resume();
  socket.write(Uint8Array.from([...PREFACE, ...SETTINGS, ...calls]));
  while (started < CALLS) await delay(2);
  released.resolve();
  await skipIterations(stage);
  socket.write(Uint8Array.from(goAway));
  await once(socket, "close");
  await server.close();
}
process.stdout.write(`outlived ${STAGES} connections\n`);

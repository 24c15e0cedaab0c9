// Closes transports at each point around the end of a connection attempt, for both failed and successful attempts.
import { subscribe } from "node:diagnostics_channel";
import type { Socket } from "node:net";
import { createClient } from "@connectrpc/connect";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { grpcTransport } from "../client/grpc-transport.ts";
import { startServer } from "../server/start-server.ts";

let onDial = (_socket: Socket): void => {};
subscribe("net.client.socket", (message) => onDial((message as { readonly socket: Socket }).socket));

const listen = { host: "127.0.0.1", port: 0 };
const alive = await startServer({ listen, routes: () => {} });
const dead = await startServer({ listen, routes: () => {} });
await dead.close();

let closed = 0;
for (const [server, event] of [
  [dead, "error"],
  [alive, "connect"],
] as const) {
  for (const defer of [process.nextTick, queueMicrotask]) {
    for (let steps = 0; steps < 4; steps++) {
      const transport = grpcTransport(server.uri);
      const closeAfter = (left: number): void => {
        if (left > 0) defer(() => closeAfter(left - 1));
        else {
          transport.close();
          closed++;
        }
      };
      onDial = (socket) => socket.once(event, () => closeAfter(steps));
      await createClient(Health, transport)
        .ping({})
        .catch(() => {});
    }
  }
}
await alive.close({ graceMs: 60_000 });
process.stdout.write(`closed ${closed} times\n`);

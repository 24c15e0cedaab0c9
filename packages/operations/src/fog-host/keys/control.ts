/**
 * Carries a command from the command line to the ingest part, as lines of JSON on a loopback port. A file in the site's
 * directory has the port and a secret, so only its owner can send commands.
 */
import { randomBytes, timingSafeEqual } from "node:crypto";
import { once } from "node:events";
import { readFileSync, rmSync } from "node:fs";
import { connect, createServer, type Socket } from "node:net";
import { createInterface } from "node:readline";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import { z } from "zod";
import { SiteError } from "../error.ts";
import { type KeyStatus, keyStatusSchema } from "./key-status.ts";

const MAX_REQUEST_BYTES = 1_024;
const MAX_CONNECTIONS = 32;
const GREETING_TIMEOUT_MS = 10_000;

const secretSchema = z.string().regex(/^[0-9a-f]{64}$/);
const fileSchema = z.object({ port: z.int(), secret: secretSchema });
const commandSchema = z.object({
  name: z.enum(["status", "rotate", "restore"]),
  ifOutdated: z.boolean().optional(),
  unknownKeySince: z.string().regex(/^\d+$/).optional(),
});
const replySchema = z.union([
  z.enum(["accepted", "confirm"]),
  z.object({ line: z.string() }),
  z.object({ message: z.string(), advice: z.string() }),
  z.object({ status: keyStatusSchema }),
]);

export type ControlCommand = z.infer<typeof commandSchema>;

/** The operator's terminal. */
export interface Dialog {
  readonly print: (line: string) => void;
  readonly confirm: () => Promise<boolean>;
  readonly signal: AbortSignal;
}

type Handler = (command: ControlCommand, dialog: Dialog) => Promise<KeyStatus>;

/** Accepts commands until it is disposed. A command is aborted if its sender disconnects. */
export async function serveControl(file: string, handle: Handler): Promise<Disposable> {
  const secret = randomBytes(32).toString("hex");
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket.once("close", () => sockets.delete(socket)));
    socket.on("error", () => socket.destroy());
    // A malformed request costs its sender the connection.
    answer(socket, secret, handle).then(
      () => socket.end(),
      () => socket.destroy(),
    );
  });
  server.maxConnections = MAX_CONNECTIONS;
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = z.object({ port: z.int() }).parse(server.address());
  writeFileAtomicallySync(file, JSON.stringify({ port, secret }), { secret: true });
  return {
    [Symbol.dispose]() {
      rmSync(file, { force: true });
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}

async function answer(socket: Socket, secret: string, handle: Handler): Promise<void> {
  const closed = new AbortController();
  const { signal } = closed;
  socket.once("close", () => closed.abort());
  socket.setTimeout(GREETING_TIMEOUT_MS, () => socket.destroy());
  socket.on("data", () => socket.bytesRead > MAX_REQUEST_BYTES && socket.destroy());
  const lines = createInterface({ input: socket, signal })[Symbol.asyncIterator]();
  const read = async (): Promise<unknown> => JSON.parse(String((await lines.next()).value));
  const reply = (message: z.infer<typeof replySchema>) => void socket.write(`${JSON.stringify(message)}\n`);
  if (!timingSafeEqual(Buffer.from(secretSchema.parse(await read())), Buffer.from(secret))) return;
  const command = commandSchema.parse(await read());
  socket.setTimeout(0);
  reply("accepted");

  const confirm = async (): Promise<boolean> => {
    reply("confirm");
    return (await read()) === true;
  };
  try {
    reply({ status: await handle(command, { print: (line) => reply({ line }), confirm, signal }) });
  } catch (error) {
    const advice =
      error instanceof SiteError ? error.advice : "check the log of fog run, and repeat the command";
    reply({ message: reasonOf(error), advice });
  }
}

/**
 * Runs a command in the ingest part of a running host, and returns the keys' status afterwards.
 *
 * @throws SiteError `NotRunning`, `Procedure`; the signal's reason
 */
export async function sendControl(file: string, command: ControlCommand, dialog: Dialog): Promise<KeyStatus> {
  let reason = "it stopped during the command";
  try {
    const { port, secret } = fileSchema.parse(JSON.parse(readFileSync(file, "utf8")));
    const socket = connect({ host: "127.0.0.1", port, signal: dialog.signal });
    using _ = { [Symbol.dispose]: () => socket.destroy() };
    socket.setTimeout(GREETING_TIMEOUT_MS, () => socket.destroy(new Error("it does not respond")));
    const send = (message: unknown) => socket.write(`${JSON.stringify(message)}\n`);
    send(secret);
    send(command);
    for await (const line of createInterface({ input: socket })) {
      const reply = replySchema.parse(JSON.parse(line));
      if (reply === "accepted") socket.setTimeout(0);
      else if (reply === "confirm") send(await dialog.confirm());
      else if ("line" in reply) dialog.print(reply.line);
      else if ("status" in reply) return reply.status;
      else throw new SiteError("Procedure", reply.message, reply.advice);
    }
  } catch (error) {
    dialog.signal.throwIfAborted();
    if (error instanceof SiteError) throw error;
    reason = /ENOENT|ECONNREFUSED/.test(reasonOf(error)) ? "it has not started" : reasonOf(error);
  }
  throw new SiteError(
    "NotRunning",
    `cannot reach the ingest part of fog run: ${reason}`,
    "start mobilecoin fog run in this directory, wait for its first sync, and repeat the command",
  );
}

/** Runs a part in a child process. Both ends of the pipe are here. */
import { fork } from "node:child_process";
import { once } from "node:events";
import { abortable, sleep } from "@mobilecoin-ts/runtime";
import { type Logger, logFilterOf, setLogFilter } from "@mobilecoin-ts/service";
import { CHILD_SIGNAL_FLAGS } from "@mobilecoin-ts/service/internal";
import { z } from "zod";
import { type PartState, partStateSchema } from "./part-state.ts";
import type { Part, StartPart } from "./supervised-part.ts";

const PING_INTERVAL_MS = 1_000;
/** The number of unanswered pings after which a part is not ready. A count does not advance while the whole host is frozen. */
const SILENT_PINGS = 5;
const METRICS_TIMEOUT_MS = 3_000;
const STOP_TIMEOUT_MS = 15_000;

const requestSchema = z.union([z.object({ log: z.string() }), z.enum(["metrics", "stop"])]);
const replySchema = z.union([
  z.literal("listening"),
  z.object({ failure: z.string() }),
  z.object({ metrics: z.string() }),
  z.object({ state: partStateSchema.nullable() }),
]);

interface PartProcessOptions {
  /** The program and the arguments that make it call `servePart`. */
  readonly command: readonly [string, ...string[]];
  readonly execArgv: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  /** The JSON value that `servePart` receives. It is sent through the pipe, because it contains secrets. */
  readonly settings: object;
  /** The number of seconds without a response after which the process is killed. */
  readonly frozenSeconds: number;
  readonly logger: Logger;
}

/** Returns a function that starts a part in a child process. */
export function inChildProcess(options: PartProcessOptions): StartPart {
  const { command, execArgv, env, settings, frozenSeconds, logger } = options;
  return async (signal, onFatal) => {
    const child = fork(command[0], command.slice(1), {
      execArgv: [...CHILD_SIGNAL_FLAGS, ...execArgv],
      env,
      stdio: ["ignore", "inherit", "inherit", "ipc"],
    });
    // A closed pipe is reported by the exit.
    const send = (request: object | string) => child.send(request, () => undefined);
    const started = Promise.withResolvers<void>();
    let metrics = Promise.withResolvers<string>();
    let state: PartState = { isReady: false };
    let failure: string | undefined;
    let isListening = false;
    let pings = 0;
    child.on("message", (message) => {
      const reply = replySchema.safeParse(message).data;
      if (reply === undefined) return;
      pings = 0;
      if (reply === "listening") {
        isListening = true;
        send(settings);
      } else if ("failure" in reply) failure ??= reply.failure;
      else if ("metrics" in reply) {
        metrics.resolve(reply.metrics);
        metrics = Promise.withResolvers();
      } else if (reply.state !== null) {
        state = reply.state;
        started.resolve();
      }
    });

    const pinging = setInterval(() => {
      if (isListening) send({ log: logFilterOf(logger) });
      if (++pings <= frozenSeconds) return;
      failure ??= `the process has not responded for ${frozenSeconds} seconds`;
      child.kill("SIGKILL");
    }, PING_INTERVAL_MS);
    const exited = once(child, "exit")
      .then(
        ([code, name]) => new Error(failure ?? `the process ended with ${name ?? `status ${code}`}`),
        (error: unknown) => error,
      )
      .then((error) => {
        clearInterval(pinging);
        started.reject(error);
        onFatal(error);
      });
    const stop = async (): Promise<void> => {
      send("stop");
      const timer = setTimeout(() => child.kill("SIGKILL"), isListening ? STOP_TIMEOUT_MS : 0);
      await exited;
      clearTimeout(timer);
    };

    await abortable(started.promise, signal).catch(async (error: unknown) => {
      await stop();
      throw error;
    });
    return {
      readState: () =>
        pings > SILENT_PINGS ? { isReady: false, detail: "the process does not respond" } : state,
      readMetrics() {
        send("metrics");
        // A silent part must not fail the scrape of the others.
        return abortable(metrics.promise, AbortSignal.timeout(METRICS_TIMEOUT_MS)).catch(() => "");
      },
      [Symbol.asyncDispose]: stop,
    };
  };
}

/**
 * Runs a part in this child process, and then exits. It exits immediately if the supervisor has died, so that the next one
 * finds the files unused.
 *
 * @param describe Returns the text with which the supervisor reports an error.
 */
export async function servePart(
  prepare: (settings: unknown) => Promise<StartPart>,
  logger: Logger,
  describe: (error: unknown) => string,
): Promise<never> {
  const reply = (message: z.infer<typeof replySchema>) =>
    new Promise((resolve) => process.send?.(message, resolve));
  const stop = new AbortController();
  const settings = Promise.withResolvers<unknown>();
  let part: Part | undefined;
  const fail = async (error: unknown): Promise<void> => {
    if (stop.signal.aborted) return;
    stop.abort();
    await reply({ failure: describe(error) });
  };
  if (!process.connected) process.exit(1);
  process.on("disconnect", () => process.kill(process.pid, "SIGKILL"));
  // Ctrl-C reaches the whole process group, and the supervisor decides the order of the shutdown.
  process.on("SIGINT", () => undefined);
  process.on("SIGTERM", () => stop.abort());
  process.on("message", (message) => {
    const request = requestSchema.safeParse(message).data;
    if (request === undefined) settings.resolve(message);
    else if (request === "stop") stop.abort();
    else if (request === "metrics") void part?.readMetrics().then((metrics) => reply({ metrics }), fail);
    else {
      if (request.log !== logFilterOf(logger)) setLogFilter(logger, request.log);
      void reply({ state: stop.signal.aborted ? { isReady: false } : (part?.readState() ?? null) });
    }
  });

  const stopped = once(stop.signal, "abort");
  const run = async (): Promise<void> => {
    await reply("listening");
    const start = await prepare(await settings.promise);
    await using running = await start(stop.signal, (error) => void fail(error));
    part = running;
    await reply({ state: running.readState() });
    await stopped;
    part = undefined;
  };
  await Promise.race([run().catch(fail), stopped.then(() => sleep(STOP_TIMEOUT_MS))]);
  process.exit(0);
}

import { Socket } from "node:net";
import { isMainThread, type MessagePort, parentPort, workerData } from "node:worker_threads";
import type { AnyCalls, EnclaveDeclaration, EnclaveHandlers } from "../declaration.ts";
import { EnclaveError } from "../error.ts";
import { encodeFrame, type Frame } from "../frame.ts";
import { FrameStream } from "../frame-stream.ts";
import { gramineEnclavePlatform, isUnderSgx } from "../gramine/gramine-platform.ts";
import { startSettingsCodec } from "../settings.ts";
import type { EnclaveEnvironment, EnclavePlatform, EnclaveTask } from "./environment.ts";
import { handleCall, handleQuoteRequest, readFrame, type Send } from "./handle-calls.ts";
import { simulatedEnclavePlatform } from "./simulated-enclave-platform.ts";
import {
  inlinePool,
  runTask,
  TASK_WORKER,
  type TaskReply,
  type TaskRequest,
  WorkerPool,
} from "./task-pool.ts";

/** The file descriptor over which a child process communicates with its host. */
export const HOST_CHANNEL_FD = 3;

/**
 * The environment variable that holds the host's loopback port. It is used under Gramine, where no channel is
 * inherited.
 */
export const HOST_PORT_VARIABLE = "MC_ENCLAVE_HOST_PORT";

/** Creates the program's call handlers after the enclave's environment is known. */
type EnclaveSetup<Declaration> = (
  environment: EnclaveEnvironment,
) => EnclaveHandlers<Declaration> | Promise<EnclaveHandlers<Declaration>>;

export interface EnclaveMainOptions<Calls extends AnyCalls> {
  readonly declaration: EnclaveDeclaration<Calls>;
  readonly setup: EnclaveSetup<EnclaveDeclaration<Calls>>;
  readonly tasks?: Readonly<Record<string, EnclaveTask>>;
  /** The program's own file: `new URL(import.meta.url)`. */
  readonly bundle: URL;
}

/**
 * Runs a trusted program. Call this as the last statement of the program's main file. The host's calls are dispatched
 * to the handlers, which are the only way into or out of the enclave. The pool's workers run the same file.
 */
export function enclaveMain<const Calls extends AnyCalls>(options: EnclaveMainOptions<Calls>): void {
  const tasks = new Map(Object.entries(options.tasks ?? {}));
  if (!isMainThread && workerData === TASK_WORKER && parentPort !== null) {
    serveTasks(parentPort, tasks);
    return;
  }
  if (!isMainThread && parentPort !== null) {
    const port = parentPort;
    const receive = serveCalls(options, tasks, (frame) => post(port, frame));
    port.on("message", (bytes: unknown) => {
      if (bytes instanceof Uint8Array) receive(bytes);
    });
    return;
  }
  const hostPort = Number(process.env[HOST_PORT_VARIABLE]);
  const socket =
    Number.isInteger(hostPort) && hostPort > 0
      ? new Socket().connect(hostPort, "127.0.0.1").setNoDelay()
      : new Socket({ fd: HOST_CHANNEL_FD });
  const receive = serveCalls(options, tasks, (frame) => stream.send(frame));
  // Exit when the host disconnects.
  const stream = new FrameStream(socket, receive, () => process.exit(0));
}

function post(port: MessagePort, frame: Uint8Array): void {
  port.postMessage(frame, frame.buffer instanceof ArrayBuffer ? [frame.buffer] : []);
}

function serveTasks(port: MessagePort, tasks: ReadonlyMap<string, EnclaveTask>): void {
  port.on("message", async ({ id, task, input }: TaskRequest) => {
    let reply: TaskReply;
    try {
      reply = { id, output: await runTask(tasks, task, input) };
    } catch (error) {
      reply = { id, error: error instanceof Error ? error.message : "the task failed" };
    }
    port.postMessage(reply);
  });
}

/** Returns the function that handles each frame from the host. */
function serveCalls<Calls extends AnyCalls>(
  { declaration, setup, bundle }: EnclaveMainOptions<Calls>,
  tasks: ReadonlyMap<string, EnclaveTask>,
  send: Send,
): (bytes: Uint8Array) => void {
  let handlers: EnclaveHandlers<EnclaveDeclaration<Calls>> | undefined;
  let platform: EnclavePlatform | undefined;
  let starting = false;

  const start = async ({ payload }: Frame): Promise<void> => {
    const { workers, simulated } = startSettingsCodec.decode(payload);
    // On hardware, the host must not be able to make the enclave use host-chosen keys and reports (05 section 5.2).
    if (simulated !== undefined && isUnderSgx()) {
      throw new EnclaveError(
        "StartFailed",
        "an enclave on SGX hardware cannot be started in simulation mode",
      );
    }
    platform = simulated === undefined ? gramineEnclavePlatform() : simulatedEnclavePlatform(simulated);
    handlers = await setup({
      platform,
      pool: workers === 0 ? inlinePool(tasks) : new WorkerPool(bundle, workers),
      log: (level, text) =>
        send(encodeFrame({ kind: "log", id: 0, name: level, payload: new TextEncoder().encode(text) })),
    });
    send(encodeFrame({ kind: "ready", id: 0, name: declaration.name, payload: new Uint8Array(0) }));
  };

  return (bytes) => {
    const frame = readFrame(bytes);
    if (frame?.kind === "start" && !starting) {
      // Start only once, so that an attacker who controls the host cannot switch a running program to another platform.
      starting = true;
      start(frame).catch((error: unknown) => {
        const text = error instanceof Error ? error.message : "unknown";
        send(encodeFrame({ kind: "failure", id: 0, name: "", payload: new TextEncoder().encode(text) }));
      });
    }
    if (frame?.kind === "quote") send(handleQuoteRequest(platform, frame));
    if (frame?.kind === "call" && handlers !== undefined) {
      void handleCall(declaration, handlers, frame).then(send);
    }
  };
}

import { type ChildProcess, spawn } from "node:child_process";
import { createServer } from "node:net";
import { Duplex } from "node:stream";
import { pathToFileURL } from "node:url";
import { Worker } from "node:worker_threads";
import { concat, releaseBytes } from "@mobilecoin-ts/crypto";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { CHILD_SIGNAL_FLAGS } from "@mobilecoin-ts/service/internal";
import { EnclaveError } from "../error.ts";
import { resolveCommand } from "../gramine/resolve-command.ts";
import { HOST_CHANNEL_FD, HOST_PORT_VARIABLE } from "../trusted/enclave-main.ts";
import { PROCESS_LIMITS, THREAD_LIMITS } from "../young-generation.ts";
import { FrameSocket } from "./frame-socket.ts";
import { readCpuTime } from "./watchdog.ts";

/** The connection timeout. A multi-gigabyte enclave is slow to load on SGX. */
const CONNECT_TIMEOUT_MS = 300_000;

const STANDARD_ERROR_FD = 2;

/** The transport that carries frames to a running enclave. */
export interface EnclaveChannel {
  /** Sends the concatenation of `parts` as a frame. The caller must not use them afterwards. */
  send(parts: readonly Uint8Array[]): void;
  /** Returns the CPU time of the enclave's process, if it has its own and the system reports it. */
  readCpuTime?(): number | undefined;
  /** Stops the enclave and resolves when it has exited. */
  close(): Promise<void>;
}

export interface ChannelEvents {
  /** Receives each frame as a view that is valid only until the callback returns. */
  readonly onFrame: (frame: Uint8Array) => void;
  /** Called once when the enclave exits, with the reason as far as it is known. */
  readonly onEnd: (reason: string) => void;
}

/** Runs the enclave in a worker thread with no environment variables. */
export function workerChannel(file: string, { onFrame, onEnd }: ChannelEvents): EnclaveChannel {
  const worker = new Worker(pathToFileURL(file), {
    env: {},
    execArgv: [],
    stdout: true,
    stderr: true,
    resourceLimits: THREAD_LIMITS,
  });
  worker.on("message", (frame: unknown) => {
    if (!(frame instanceof Uint8Array)) return;
    onFrame(frame);
    releaseBytes(frame);
  });
  let reason = "";
  worker.once("error", (error: unknown) => {
    reason = reasonOf(error);
  });
  worker.once("exit", (code) => onEnd(reason === "" ? `its thread exited with code ${code}` : reason));
  return {
    send: (parts) => {
      const frame = concat(...parts);
      parts.forEach(releaseBytes);
      worker.postMessage(frame, frame.buffer instanceof ArrayBuffer ? [frame.buffer] : []);
    },
    close: async () => {
      await worker.terminate();
    },
  };
}

/** The flags and environment variables that only tune memory use. */
const MEMORY_SETTING =
  /^(--max-semi-space-size=|--heap-growing-percent=|MALLOC_(ARENA_MAX|MMAP_THRESHOLD_|TRIM_THRESHOLD_)$)/;

/** Runs the enclave in a child process, connected by a private pipe. It inherits only the host's memory settings. */
export function processChannel(file: string, events: ChannelEvents): EnclaveChannel {
  const flags = process.execArgv.filter((flag) => MEMORY_SETTING.test(flag));
  const child = spawn(process.execPath, [...CHILD_SIGNAL_FLAGS, ...PROCESS_LIMITS, ...flags, file], {
    stdio: ["ignore", "ignore", "inherit", "pipe"],
    env: Object.fromEntries(Object.entries(process.env).filter(([name]) => MEMORY_SETTING.test(name))),
    detached: true,
  });
  const stream = child.stdio[HOST_CHANNEL_FD];
  if (!(stream instanceof Duplex))
    throw new EnclaveError("StartFailed", "the enclave's channel could not be opened");
  return childChannel(child, stream, events);
}

/**
 * Runs the enclave in a process that connects back over the loopback interface, because Gramine does not share pipes
 * between the enclave and its host.
 *
 * @param command The command that runs the bundle: `gramine-sgx` and its manifest.
 * @param directory The working directory, in which Gramine looks for the bundle.
 */
export async function loopbackChannel(
  command: readonly [string, ...string[]],
  events: ChannelEvents,
  connectWithinMs: number = CONNECT_TIMEOUT_MS,
  directory = ".",
): Promise<EnclaveChannel> {
  // With Nagle's algorithm, a frame that follows another would wait 40 ms for a delayed acknowledgment.
  const server = createServer({ noDelay: true });
  await new Promise<void>((resolve, reject) => {
    server.once("error", reject);
    server.listen(0, "127.0.0.1", resolve);
  });
  const address = server.address();
  if (address === null || typeof address === "string") {
    throw new EnclaveError("StartFailed", "cannot allocate a port on the loopback interface");
  }
  const [program, ...words] = resolveCommand(command);
  const child = spawn(program, words, {
    cwd: directory,
    // Gramine writes the program's standard error, including V8's fatal errors, to its standard output.
    stdio: ["ignore", STANDARD_ERROR_FD, "inherit"],
    env: { PATH: process.env.PATH ?? "", [HOST_PORT_VARIABLE]: `${address.port}` },
    detached: true,
  });
  let timer: NodeJS.Timeout | undefined;
  try {
    const socket = await new Promise<Duplex>((resolve, reject) => {
      const late = `${program} did not connect within ${connectWithinMs / 1000} s`;
      timer = setTimeout(() => reject(new EnclaveError("StartFailed", late)), connectWithinMs);
      server.once("connection", resolve);
      child.once("error", ({ message }) =>
        reject(
          new EnclaveError(
            "StartFailed",
            `cannot run ${program} (${message}); install Gramine, and add it to the PATH`,
          ),
        ),
      );
      child.once("exit", (code, signal) =>
        reject(new EnclaveError("StartFailed", `${program} exited with ${signal ?? `code ${code}`}`)),
      );
    });
    return childChannel(child, socket, events);
  } catch (error) {
    child.kill("SIGKILL");
    throw error;
  } finally {
    clearTimeout(timer);
    server.close();
  }
}

function childChannel(
  child: ChildProcess,
  socket: Duplex,
  { onFrame, onEnd }: ChannelEvents,
): EnclaveChannel {
  const stream = new FrameSocket(socket, onFrame);
  const ended = new Promise<void>((resolve) => {
    let reported = false;
    const report = (reason: string): void => {
      if (!reported) onEnd(reason);
      reported = true;
      resolve();
    };
    child.once("error", (error) => report(error.message));
    child.once("exit", (code, signal) => report(`its process exited with ${signal ?? code}`));
  });
  return {
    send: (parts) => stream.send(parts),
    readCpuTime: () => readCpuTime(child.pid),
    close: async () => {
      stream.close();
      child.kill("SIGKILL");
      await ended;
    },
  };
}

/**
 * Runs first in each thread of a tapped enclave. Before the thread sends a message, this module logs the JavaScript that
 * ran since the previous one, and everything about the message except the contents of its buffers.
 */
import { appendFileSync, readFileSync } from "node:fs";
import { type Profiler, Session } from "node:inspector";
import { Socket } from "node:net";
import { join } from "node:path";
import { Serializer, setFlagsFromString } from "node:v8";
import { isMainThread, MessagePort, threadId } from "node:worker_threads";

const LENGTH_PREFIX = 4;

const log = join(import.meta.dirname, "logs", `${threadId}`);

// Coverage omits some calls that optimized code has inlined, and optimization depends on timing.
if (isMainThread) setFlagsFromString("--no-turbofan --no-maglev");

// Finalizers run whenever the garbage collector does.
FinalizationRegistry.prototype.register = () => undefined;

const inspector = new Session();
inspector.connect();
inspector.post("Profiler.enable");
inspector.post("Profiler.startPreciseCoverage", { callCount: true, detailed: true });

const source = readFileSync(join(import.meta.dirname, "enclave.mjs"), "utf8");
const streamStart = source.indexOf("FrameStream = class");
const streamEnd = source.indexOf("\n}", streamStart);
if (streamStart < 0) throw new Error("cannot find the FrameStream class in the enclave's bundle");

/** Returns whether a function handles the chunks of the host's socket, whose boundaries depend on timing. */
function dependsOnTiming({ functionName, ranges }: Profiler.FunctionCoverage): boolean {
  const start = ranges[0]?.startOffset ?? 0;
  return /^release(Bytes|Chunk)$/.test(functionName) || (start >= streamStart && start < streamEnd);
}

/** Returns the block counts of each function in the enclave's bundle that ran since the previous call. */
function takeBlockCounts(): string[] {
  let counts: string[] = [];
  // A session in the same thread responds synchronously.
  inspector.post("Profiler.takePreciseCoverage", (error, taken) => {
    if (error !== null) throw error;
    counts = taken.result
      .filter(({ url }) => url.endsWith("/enclave.mjs"))
      .flatMap(({ functions }) => functions)
      .filter((coverage) => !dependsOnTiming(coverage))
      .map(
        ({ functionName, ranges }) =>
          `ran ${functionName} ${ranges.map(({ startOffset, count }) => `${startOffset}:${count}`)}`,
      );
  });
  return counts;
}

/** Returns the number of bytes that posting a message copies, which includes the whole buffer of each view. */
function measure(message: unknown): number {
  // The messages with which Node.js starts a thread contain ports and shared memory.
  const serializer = Object.assign(new Serializer(), {
    _writeHostObject() {},
    _getSharedArrayBufferId: () => 0,
  });
  serializer.writeValue(message);
  return serializer.releaseBuffer().length;
}

function describe(value: unknown): string {
  if (ArrayBuffer.isView(value))
    return `${value.byteLength} bytes at ${value.byteOffset} of ${describe(value.buffer)}`;
  if (value instanceof ArrayBuffer) return `buffer(${value.byteLength})`;
  if (typeof value !== "object" || value === null) return String(value);
  return `{${Object.entries(value).map(([name, field]) => `${name}: ${describe(field)}`)}}`;
}

function record(event: string): void {
  appendFileSync(log, `${[...takeBlockCounts(), event].join("\n")}\n`);
}

/** The ports that this thread has posted to, in the order of their first use. `Worker.postMessage` also uses a port. */
const ports: MessagePort[] = [];

MessagePort.prototype.postMessage = new Proxy(MessagePort.prototype.postMessage, {
  apply(post, port: MessagePort, values: unknown[]) {
    const [message, transfers = []] = values;
    if (!ports.includes(port)) ports.push(port);
    const contents = `${describe(message)}, transferring ${describe(transfers)}`;
    record(`posted ${measure(message)} bytes to port ${ports.indexOf(port)}: ${contents}`);
    return Reflect.apply(post, port, values);
  },
});

Socket.prototype.write = new Proxy(Socket.prototype.write, {
  apply(write, socket: Socket, values: [Uint8Array | string, ...unknown[]]) {
    // Recording is slow, and a length prefix is always followed by its frame.
    if (values[0].length !== LENGTH_PREFIX) record(`wrote ${values[0].length} bytes`);
    return Reflect.apply(write, socket, values);
  },
});

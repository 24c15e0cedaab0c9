import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { createServer as createHttpServer } from "node:http";
import { createServer as createHttp2Server, type ServerHttp2Stream } from "node:http2";
import type { Server } from "node:net";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { FuzzRandom } from "../../fuzz/random.ts";
import { DEFAULT_PATIENCE_MS, type HostileOptions } from "../run.ts";
import { Tally } from "../tally.ts";
import { CALLERS } from "./callers.ts";
import type { CallCost, CallRequest } from "./client-process.ts";
import { buildFlood } from "./floods.ts";

/** The client's heap limit. Without the limits on messages, a flood of 4 MiB exceeds it. */
const MAX_HEAP_MIB = 256;
/** The limit of the client's memory growth, which includes several copies of a response of 32 MiB. */
const MAX_GROWTH_MIB = 384;

export interface ResponsesReport {
  readonly requests: number;
  /** The number of times that each outcome occurred, grouped by caller. */
  readonly answers: Readonly<Record<string, Readonly<Record<string, number>>>>;
  readonly failures: readonly string[];
  readonly peakGrowthMiB: number;
  readonly slowestCpuMs: number;
}

/** Lets the clients of a peer, a block source, a report server and Fog call mocks whose responses are costly to decode. */
export async function hostileResponses(options: HostileOptions): Promise<ResponsesReport> {
  const { requests, seed, from = 0, patienceMs, log, signal } = options;
  const tally = new Tally(log);
  const mocks = new MockServers();
  const ports = await mocks.listen();
  const child = fork(fileURLToPath(new URL("./client-process.ts", import.meta.url)), ports.map(String), {
    execArgv: ["--expose-gc", `--max-old-space-size=${MAX_HEAP_MIB}`],
  });
  const exited = once(child, "exit").then(() => undefined);
  let sent = 0;
  let peakGrowthMiB = 0;
  let slowestCpuMs = 0;
  try {
    for (let index = from; index < from + requests && !signal.aborted; index++) {
      const random = new FuzzRandom(seed, index);
      const caller = CALLERS[index % CALLERS.length]!;
      mocks.body = buildFlood(random, caller);
      mocks.isCompressed = random.once(3);
      const request = {
        caller: index % CALLERS.length,
        isFirstCall: random.once(2),
        walletUsesGrpc: random.once(3),
      };
      const served = mocks.served;
      const cost = await Promise.race([requestCall(child, request), exited]);
      sent++;

      const fail = (reason: string) => tally.fail(`request ${index}, ${caller.name}: ${reason}`);
      if (cost === undefined) {
        fail("the client exited");
        break;
      }
      tally.count(caller.name, cost.outcome);
      if (mocks.served === served) fail("the mock received no request");
      if (cost.cpuMs > (patienceMs ?? DEFAULT_PATIENCE_MS))
        fail(`the call took ${Math.round(cost.cpuMs)} ms of CPU time`);
      if (cost.peakGrowthMiB > Math.max(peakGrowthMiB, MAX_GROWTH_MIB))
        fail(`the client's memory grew by ${Math.round(cost.peakGrowthMiB)} MiB`);
      peakGrowthMiB = cost.peakGrowthMiB;
      slowestCpuMs = Math.max(slowestCpuMs, cost.cpuMs);
    }
  } finally {
    child.kill();
    await exited;
    mocks.close();
  }
  return { requests: sent, answers: tally.answers, failures: tally.failures, peakGrowthMiB, slowestCpuMs };
}

function requestCall(child: ChildProcess, request: CallRequest): Promise<CallCost> {
  child.send(request);
  return new Promise((resolve) => child.once("message", resolve));
}

/** A gRPC server and an HTTP server, which send `body` in response to every request. */
class MockServers {
  body: Uint8Array = new Uint8Array(0);
  /** Whether HTTP responses use gzip. */
  isCompressed = false;
  served = 0;

  readonly #grpc = createHttp2Server({ maxSessionMemory: 1024 }).on("stream", (stream: ServerHttp2Stream) => {
    this.served++;
    const prefix = Buffer.alloc(5);
    prefix.writeUInt32BE(this.body.length, 1);
    // The client resets the stream of a response that it rejects.
    stream.on("error", () => {}).resume();
    stream.respond({ ":status": 200, "content-type": "application/grpc" }, { waitForTrailers: true });
    stream.on("wantTrailers", () => stream.sendTrailers({ "grpc-status": "0" }));
    stream.write(prefix);
    stream.end(this.body);
  });

  readonly #http = createHttpServer((request, response) => {
    this.served++;
    request.resume();
    if (this.isCompressed) response.setHeader("content-encoding", "gzip");
    response.writeHead(200, { "content-type": "application/x-protobuf" });
    response.end(this.isCompressed ? gzipSync(this.body, { level: 1 }) : this.body);
  });

  /** Returns the gRPC port and the HTTP port. */
  listen(): Promise<number[]> {
    return Promise.all([this.#grpc, this.#http].map(listenOnLoopback));
  }

  close(): void {
    this.#grpc.close();
    this.#http.close();
  }
}

async function listenOnLoopback(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  const address = server.address();
  if (address === null || typeof address === "string") throw new Error("the mock has no port");
  return address.port;
}

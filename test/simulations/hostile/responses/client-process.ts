// Makes the calls that the parent requests, in a separate process, so that their cost can be measured. Arguments: GRPC_PORT HTTP_PORT
import { httpTransport } from "@mobilecoin-ts/sdk";
import { grpcTransport } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { CALLERS } from "./callers.ts";

export interface CallRequest {
  /** An index into `CALLERS`. */
  readonly caller: number;
  /** Whether to use a new gRPC connection, whose first call the library decodes. */
  readonly isFirstCall: boolean;
  readonly walletUsesGrpc: boolean;
}

export interface CallCost {
  readonly outcome: string;
  readonly cpuMs: number;
  /** The highest resident memory since the process started, minus its memory before the first call. */
  readonly peakGrowthMiB: number;
}

const grpcPort = Number(process.argv[2]);
const httpPort = Number(process.argv[3]);
const uriOf = (port: number) => new ServiceUri("consensusClient", `insecure-mc://127.0.0.1:${port}/`);
const shared = grpcTransport(uriOf(grpcPort));
const http = httpTransport(uriOf(httpPort));
const initialBytes = process.memoryUsage.rss();

async function measure({ caller, isFirstCall, walletUsesGrpc }: CallRequest): Promise<CallCost> {
  // Free the previous call's garbage, so that the peak is that of a single call.
  globalThis.gc?.();
  using fresh = grpcTransport(uriOf(grpcPort));
  const grpc = isFirstCall ? fresh : shared;
  const before = process.cpuUsage();
  const outcome = await CALLERS[caller]!.call({
    grpcPort,
    httpPort,
    grpc,
    wallet: walletUsesGrpc ? grpc : http,
  }).then(
    () => "accepted",
    (error: unknown) =>
      error instanceof Error && "code" in error ? `rejected:${String(error.code)}` : "rejected",
  );
  const { user, system } = process.cpuUsage(before);
  const peakBytes = process.resourceUsage().maxRSS * 1024;
  return { outcome, cpuMs: (user + system) / 1000, peakGrowthMiB: (peakBytes - initialBytes) / 2 ** 20 };
}

process.on("message", async (request: CallRequest) => process.send?.(await measure(request)));
process.once("disconnect", () => process.exit(0));

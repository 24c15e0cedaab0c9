import { Code, ConnectError, type Interceptor } from "@connectrpc/connect";
import type { Logger } from "../logger.ts";
import type { MetricsRegistry } from "../metrics.ts";
import { isHeldService } from "./held-requests.ts";

const SECONDS = [0.001, 0.005, 0.02, 0.1, 0.5, 2, 10];

/** Returns an interceptor that counts and times every call that is not held, and logs unexpected failures. */
export function callObserver(logger: Logger, metrics: MetricsRegistry | undefined): Interceptor {
  const calls = metrics?.counter({
    name: "rpc_calls_total",
    help: "Number of completed calls, by method and status",
    labels: ["method", "code"],
  });
  const seconds = metrics?.histogram({
    name: "rpc_call_duration_seconds",
    help: "Call duration, in seconds",
    labels: ["method"],
    buckets: SECONDS,
  });
  return (next) => async (request) => {
    const method = `${request.service.typeName}/${request.method.name}`;
    const started = performance.now();
    let code = "ok";
    try {
      return await next(request);
    } catch (error) {
      code = Code[ConnectError.from(error).code];
      // A ConnectError is an intentional response. Any other error is a bug, and its message is logged but not sent. A
      // client that disconnects during its request is not a server failure.
      if (request.signal.aborted || isDisconnect(error))
        logger.debug({ method, err: error }, "a client disconnected");
      else if (!(error instanceof ConnectError))
        logger.error({ method, err: error }, "a call failed unexpectedly");
      throw error;
    } finally {
      if (!isHeldService(request.service)) {
        calls?.inc({ method, code });
        seconds?.observe({ method }, (performance.now() - started) / 1000);
      }
    }
  };
}

const DISCONNECT_CODES: readonly unknown[] = [
  "ERR_STREAM_PREMATURE_CLOSE",
  "ERR_HTTP2_STREAM_ERROR",
  "ECONNRESET",
];

function isDisconnect(error: unknown): boolean {
  return error instanceof Error && "code" in error && DISCONNECT_CODES.includes(error.code);
}

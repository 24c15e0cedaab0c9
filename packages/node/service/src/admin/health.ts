import { Code, ConnectError, type ConnectRouter, type HandlerContext } from "@connectrpc/connect";
import { sleep } from "@mobilecoin-ts/runtime";
import {
  Health,
  HealthCheckResponse_ServingStatus as ServingStatus,
} from "@mobilecoin-ts/wire/gen/health_pb";
import { closingKey } from "../server/closing-key.ts";

export interface HealthOptions {
  /**
   * Returns the current status. It is called for every health check, and polled while clients are watching. Defaults to
   * SERVING.
   */
  readonly status?: () => "SERVING" | "NOT_SERVING";
}

/** The interval at which the status is polled for watchers, in milliseconds. */
const WATCH_INTERVAL_MS = 250;
/**
 * The maximum number of concurrent watchers per listener. A watch costs the client nothing and can stay open
 * indefinitely.
 */
const MAX_WATCHERS = 1_000;

/**
 * Registers `grpc.health.v1.Health`, including Ping (04 section 2.9.4). Every service on the router reports the status
 * of the whole listener. The name `liveness` is always serving, for probes that restart an unresponsive process. Any
 * other service is unknown.
 */
export function healthRoutes(router: ConnectRouter, options: HealthOptions = {}): void {
  const statusOf = (service: string): ServingStatus => {
    if (service === "liveness") return ServingStatus.SERVING;
    return service === "" || router.handlers.some((handler) => handler.service.typeName === service)
      ? ServingStatus[options.status?.() ?? "SERVING"]
      : ServingStatus.SERVICE_UNKNOWN;
  };
  let watchers = 0;

  router.service(Health, {
    check: ({ service }) => {
      const status = statusOf(service);
      if (status !== ServingStatus.SERVICE_UNKNOWN) return { status };
      throw new ConnectError(`unknown service ${service.slice(0, 100)}`, Code.NotFound);
    },
    async *watch({ service }, context) {
      if (watchers >= MAX_WATCHERS)
        throw new ConnectError("too many Watch calls; use Check instead", Code.ResourceExhausted);
      watchers++;
      try {
        for await (const status of changes(() => statusOf(service), context)) yield { status };
      } finally {
        watchers--;
      }
    },
    ping: ({ data }) => ({ data }),
  });
}

/**
 * Yields the current status and each change until the client cancels or the server closes. Closing is reported as
 * NOT_SERVING.
 */
async function* changes(
  statusNow: () => ServingStatus,
  { signal, values }: HandlerContext,
): AsyncGenerator<ServingStatus> {
  const closing = values.get(closingKey);
  const ended = AbortSignal.any([signal, closing]);
  let lastReported: ServingStatus | undefined;
  while (!ended.aborted) {
    const status = statusNow();
    if (status !== lastReported) yield status;
    lastReported = status;
    await sleep(WATCH_INTERVAL_MS, ended).catch(() => undefined);
  }
  if (closing.aborted && lastReported === ServingStatus.SERVING) yield ServingStatus.NOT_SERVING;
}

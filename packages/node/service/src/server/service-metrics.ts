import { Code, ConnectError, type Interceptor } from "@connectrpc/connect";
import { AdminAPI } from "@mobilecoin-ts/wire/gen/admin_pb";
import { BuildInfoApi } from "@mobilecoin-ts/wire/gen/build_info_pb";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import type { Counter, Histogram, MetricsRegistry } from "../metrics.ts";
import { isHeldService } from "./held-requests.ts";

/** The services that every server provides. */
const COMMON: ReadonlySet<string> = new Set([AdminAPI, BuildInfoApi, Health].map(({ typeName }) => typeName));

/** Formats a status name like the reference, such as `5-NOT_FOUND`. */
function statusName(code: Code): string {
  const name = Code[code].replace(/(?!^)[A-Z]/g, (letter) => `_${letter}`);
  return `${code}-${code === Code.Canceled ? "CANCELLED" : name.toUpperCase()}`;
}

/** The metrics of one group, such as `fog_view_service`. */
class CallMetrics {
  readonly #requests: Counter<"method">;
  readonly #seconds: Histogram<"method">;
  readonly #errors: Counter<"method">;
  readonly #statuses: Counter<"method" | "status_code">;

  constructor(registry: MetricsRegistry, group: string) {
    const labels = ["method"] as const;
    this.#requests = registry.counter({ name: `${group}_num_req`, help: "Number of requests", labels });
    const help = "Request duration, in seconds";
    this.#seconds = registry.histogram({ name: `${group}_duration`, help, labels });
    this.#errors = registry.counter({ name: `${group}_num_error`, help: "Number of errors", labels });
    this.#statuses = registry.counter({
      name: `${group}_num_status_code`,
      help: "Number of responses by gRPC status code",
      labels: ["method", "status_code"],
    });
  }

  begun(method: string): void {
    this.#requests.inc({ method });
  }

  took(method: string, seconds: number): void {
    this.#seconds.observe({ method }, seconds);
  }

  /** Records a response. `code` is undefined on success. */
  answered(method: string, code: Code | undefined): void {
    // Increment by zero on success, so that the series exists before the first error.
    this.#errors.inc({ method }, code === undefined ? 0 : 1);
    this.#statuses.inc({ method, status_code: code === undefined ? "0-OK" : statusName(code) });
  }
}

/**
 * Returns an interceptor for `startServer` that counts and times calls under the names that the reference's dashboards
 * expect: `GROUP_num_req{method}`, `GROUP_duration{method}` in seconds, `GROUP_num_error{method}` and
 * `GROUP_num_status_code{method,status_code}`.
 *
 * Errors and status codes are also recorded under the registry's `program` name, as in
 * `consensus_service_grpc_num_error`. Health checks, build information and the admin API are recorded only under that
 * name.
 *
 * @param group the metric prefix, such as `fog_ledger_service`. Defaults to `PROGRAM_grpc`.
 */
export function serviceMetrics(registry: MetricsRegistry, group?: string): Interceptor {
  const own = group === undefined ? undefined : new CallMetrics(registry, group);
  const program =
    registry.program === undefined ? undefined : new CallMetrics(registry, `${registry.program}_grpc`);
  return (next) => async (request) => {
    if (isHeldService(request.service)) return next(request);
    const method = `${request.service.typeName}.${request.method.name}`;
    const isCommon = COMMON.has(request.service.typeName);
    const metrics = isCommon ? (program ?? own) : (own ?? program);
    const responded = (code?: Code): void => {
      metrics?.answered(method, code);
      if (metrics !== program) program?.answered(method, code);
    };
    const started = performance.now();
    metrics?.begun(method);
    try {
      const response = await next(request);
      responded();
      return response;
    } catch (error) {
      responded(ConnectError.from(error).code);
      throw error;
    } finally {
      metrics?.took(method, (performance.now() - started) / 1000);
    }
  };
}

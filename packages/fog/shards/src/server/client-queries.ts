import { Code, ConnectError } from "@connectrpc/connect";
import type { AcceptedHandshake, AttestedMessage } from "@mobilecoin-ts/attestation";
import { remoteRefusalOf } from "@mobilecoin-ts/enclave";
import { attestationRefusal } from "@mobilecoin-ts/enclave/grpc";
import type { MetricsRegistry } from "@mobilecoin-ts/service";
import { QueryQueue, queryCost } from "./query-queue.ts";
import { RouterMetrics } from "./router-metrics.ts";
import type { ShardEnclave } from "./store-connection.ts";

/**
 * A handler for client queries: either a router in front of several stores, or a single enclave that holds all the
 * data.
 */
export interface ClientQueries {
  /** Responds to the first message of a client's handshake. @throws EnclaveError; ConnectError UNAVAILABLE in an overload */
  accept(request: Uint8Array): Promise<AcceptedHandshake>;
  /**
   * Returns the encrypted response to a client's query.
   *
   * @param timeoutMs The time left until the client's deadline.
   * @throws ConnectError PERMISSION_DENIED for an unknown session, INVALID_ARGUMENT for an invalid query, UNAVAILABLE
   * in an overload or if no store is ready, or INTERNAL if no replica of a required block range responds.
   */
  query(query: AttestedMessage, signal?: AbortSignal, timeoutMs?: number): Promise<AttestedMessage>;
}

export interface SingleStoreOptions {
  readonly enclave: Pick<ShardEnclave, "clientAccept" | "answerClient">;
  /** The number of partitions in the enclave's map. Defaults to 1. */
  readonly partitions?: number | undefined;
  /** The size of one lookup in a query, from which the query's cost is estimated. Defaults to 18 bytes. */
  readonly bytesPerLookup?: number;
  /** The metric name prefix, such as `fog_view`. */
  readonly service: string;
  readonly metrics: MetricsRegistry;
}

/** Returns a query handler for an enclave that holds all blocks. Each query takes one enclave call. */
export function singleStore(options: SingleStoreOptions): ClientQueries {
  const { enclave, partitions = 1, bytesPerLookup } = options;
  const metrics = new RouterMetrics(options.metrics, options.service);
  const queue = new QueryQueue({ ...options, partitions: () => partitions });
  return {
    accept(request) {
      metrics.client();
      return queue.handshake(() => enclave.clientAccept(request));
    },
    async query(query, signal, timeoutMs) {
      const started = performance.now();
      const cost = queryCost(query, bytesPerLookup);
      try {
        const reply = await queue.query(cost, { signal, timeoutMs }, () => enclave.answerClient(query));
        metrics.query(started);
        return reply;
      } catch (error) {
        throw clientErrorOf(error);
      }
    },
  };
}

export function invalidQuery(): ConnectError {
  return new ConnectError("the query is malformed or too large", Code.InvalidArgument);
}

/** Converts a known failure to the error that the client receives. Returns unexpected errors unchanged. */
export function clientErrorOf(error: unknown): unknown {
  if (remoteRefusalOf(error)?.code === "InvalidQuery") return invalidQuery();
  return attestationRefusal(error) ?? error;
}

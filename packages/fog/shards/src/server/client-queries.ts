import { Code, ConnectError } from "@connectrpc/connect";
import type { AcceptedHandshake, AttestedMessage } from "@mobilecoin-ts/attestation";
import { remoteRefusalOf } from "@mobilecoin-ts/enclave";
import { attestationRefusal } from "@mobilecoin-ts/enclave/grpc";
import type { MetricsRegistry } from "@mobilecoin-ts/service";
import { RouterMetrics } from "./router-metrics.ts";
import type { ShardEnclave } from "./store-connection.ts";

/**
 * A handler for client queries: either a router in front of several stores, or a single enclave that holds all the
 * data.
 */
export interface ClientQueries {
  /** Responds to the first message of a client's handshake. @throws EnclaveError */
  accept(request: Uint8Array): Promise<AcceptedHandshake>;
  /**
   * Returns the encrypted response to a client's query.
   *
   * @throws ConnectError PERMISSION_DENIED for an unknown session, INVALID_ARGUMENT for an invalid query, UNAVAILABLE
   * if no store is ready, or INTERNAL if a store does not respond.
   */
  query(query: AttestedMessage, signal?: AbortSignal): Promise<AttestedMessage>;
}

export interface SingleStoreOptions {
  readonly enclave: Pick<ShardEnclave, "clientAccept" | "answerClient">;
  /** The metric name prefix, such as `fog_view`. */
  readonly service: string;
  readonly metrics: MetricsRegistry;
}

/** Returns a query handler for an enclave that holds all blocks. Each query takes one enclave call. */
export function singleStore({ enclave, service, metrics: registry }: SingleStoreOptions): ClientQueries {
  const metrics = new RouterMetrics(registry, service);
  return {
    accept(request) {
      metrics.client();
      return enclave.clientAccept(request);
    },
    async query(query) {
      const started = performance.now();
      try {
        const reply = await enclave.answerClient(query);
        metrics.query(started);
        return reply;
      } catch (error) {
        throw refusalOf(error);
      }
    },
  };
}

export function invalidQuery(): ConnectError {
  return new ConnectError("the query is malformed or too large", Code.InvalidArgument);
}

/** Converts a known failure to the error that the client receives. Returns unexpected errors unchanged. */
export function refusalOf(error: unknown): unknown {
  if (remoteRefusalOf(error)?.code === "InvalidQuery") return invalidQuery();
  return attestationRefusal(error) ?? error;
}

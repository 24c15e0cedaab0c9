import type { DescMethod } from "@bufbuild/protobuf";
import { Code, ConnectError, type Transport } from "@connectrpc/connect";
import { isSessionLost } from "@mobilecoin-ts/connection";
import type { Clock } from "@mobilecoin-ts/runtime";
import type { ConnectionProxy } from "@mobilecoin-ts/runtime/internal";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { FogKeyImageAPI, FogMerkleProofAPI } from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { FogViewAPI } from "@mobilecoin-ts/wire/gen/fog_view_pb";
import type { CredentialCache } from "../network/http/credentials.ts";
import { isMethodRejected } from "../network/http/http-response.ts";
import type { Reachability } from "./reachability.ts";
import type { ServerHealth } from "./server-health.ts";
import { remedyFor, requestedRetryDelay, type ServiceName } from "./service-error.ts";

/**
 * The services that return `RESOURCE_EXHAUSTED` if they are overloaded. From the block service, that code means that
 * the response would be too large, so the caller must request less instead of retrying.
 */
const FOG_ENCLAVE_SERVICES: ReadonlySet<string> = new Set(
  [FogViewAPI, FogKeyImageAPI, FogMerkleProofAPI].map(({ typeName }) => typeName),
);

/**
 * A transport to a server, with optional methods to dispose of it and to clear its cookies. If it connects
 * through a proxy, `proxy` is that proxy.
 */
export type ServiceTransport = Transport &
  Partial<Disposable> & { readonly clearCookies?: () => void; readonly proxy?: ConnectionProxy | undefined };

/** A transport whose connection may survive the cancellation of its calls. `reconnect` replaces that connection. */
export type ReconnectingTransport = ServiceTransport & { readonly reconnect?: () => void };

/**
 * Returns whether a transport is `httpTransport` or `grpcTransport` without any application code that could queue other
 * calls behind a held request. The mark is on the method, so that a wrapper that copies the transport does not inherit it.
 */
export function canHoldRequests({ unary }: Transport): boolean {
  return "isUnqueued" in unary && unary.isUnqueued === true;
}

export interface WatchOptions {
  readonly clock: Clock;
  readonly service: ServiceName;
  readonly health: ServerHealth;
  readonly reachability: Reachability;
  readonly credentials: CredentialCache | undefined;
}

/** Wraps a transport so that it authenticates each call and records the server's health. */
export function watchedTransport(transport: ServiceTransport, options: WatchOptions): ServiceTransport {
  const { clock, service, health, reachability, credentials } = options;
  return {
    unary: (method, signal, timeoutMs, header, ...message) => {
      const call = async (authorization?: string) => {
        const headers = new Headers(header);
        if (authorization !== undefined) headers.set("authorization", authorization);
        const startedAt = clock.now();
        try {
          const response = await transport.unary(method, signal, timeoutMs, headers, ...message);
          health.answered(clock.now() - startedAt);
          reachability.recordResponse();
          return response;
        } catch (cause) {
          if (signal?.aborted !== true) reachability.recordFailure(service, cause);
          const error = FOG_ENCLAVE_SERVICES.has(method.parent.typeName)
            ? overloadAsUnavailable(cause)
            : cause;
          // A node that does not serve headers can still accept payments.
          if (areHeadersDenied(method, error)) throw error;
          const isAboutServer = remedyFor(error) !== "none" && !isSessionLost(error);
          if (isAboutServer && signal?.aborted !== true) health.failed(requestedRetryDelay(error));
          throw error;
        }
      };
      return credentials === undefined ? call() : credentials.use(call, signal);
    },
    stream: (...call) => transport.stream(...call),
    clearCookies: () => transport.clearCookies?.(),
  };
}

/**
 * Wraps a transport so that a failed call can be retried on another replica. It clears the load balancer's cookies, and
 * reports a stream that the server or a proxy reset as `UNAVAILABLE`. That code retries a read, and leaves the outcome of
 * a proposal unknown.
 */
export function recoveringTransport(transport: ServiceTransport): ServiceTransport {
  return {
    async unary(method, signal, ...rest) {
      try {
        return await transport.unary(method, signal, ...rest);
      } catch (cause) {
        // An attested session outlives these two errors, so it must stay on its replica.
        const needsCredentials = cause instanceof ConnectError && cause.code === Code.Unauthenticated;
        if (!needsCredentials && !areHeadersDenied(method, cause)) transport.clearCookies?.();
        if (signal?.aborted === true || !(cause instanceof ConnectError) || !isReset(cause)) throw cause;
        throw new ConnectError(cause.rawMessage, Code.Unavailable, cause.metadata, undefined, cause);
      }
    },
    stream: (...call) => transport.stream(...call),
    clearCookies: () => transport.clearCookies?.(),
  };
}

/** Returns whether a stream was reset. Node.js supplies a cause for every error code except CANCEL. */
function isReset({ code, cause }: ConnectError): boolean {
  if (code === Code.Canceled) return true;
  return cause instanceof Error && "code" in cause && cause.code === "ERR_HTTP2_STREAM_ERROR";
}

function areHeadersDenied(method: Pick<DescMethod, "name">, error: unknown): boolean {
  return method === BlockchainAPI.method.getBlocks && isMethodRejected(error);
}

/** Converts an overload error without a retry delay to `UNAVAILABLE`, which is retried. Returns other errors unchanged. */
function overloadAsUnavailable(error: unknown): unknown {
  const isOverload = error instanceof ConnectError && error.code === Code.ResourceExhausted;
  return isOverload && requestedRetryDelay(error) === undefined
    ? new ConnectError(error.rawMessage, Code.Unavailable, error.metadata, undefined, error)
    : error;
}

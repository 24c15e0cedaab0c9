import { Code, ConnectError } from "@connectrpc/connect";
import { AttestationError } from "@mobilecoin-ts/attestation";
import { retryAfterOf } from "@mobilecoin-ts/runtime";
import { SdkError, type SdkErrorCode } from "../error.ts";
import { CredentialsUnavailable } from "../network/http/credentials.ts";
import { isBlockedByPolicy } from "../network/http/http-requests.ts";
import { isBlocked } from "../network/http/http-response.ts";
import { explainWrongClock } from "../network/wrong-clock.ts";
import { mayNeedGrpc, omitCorsHint } from "./http-transport.ts";
import type { Reachability } from "./reachability.ts";

/** The names of the network services that a wallet calls. */
export type ServiceName = "consensus" | "fogView" | "fogLedger";

/** The server that received a call. */
export interface Server {
  readonly service: ServiceName;
  /** The server's URI, without credentials. */
  readonly uri: string;
  /** The results of the connection's calls to all services. */
  readonly reachability?: Reachability;
}

const NAMES: Readonly<Record<ServiceName, string>> = {
  consensus: "the consensus node",
  fogView: "Fog view",
  fogLedger: "Fog ledger",
};

/** Matches the Node.js error codes for a TLS certificate that is not trusted. */
const UNTRUSTED_CERTIFICATE = /CERT|^UNABLE_TO_VERIFY_LEAF_SIGNATURE$|^INVALID_CA$/;

/** How to handle a failed read: retry on any server, retry only on a different server, or give up. */
export type Remedy = "again" | "elsewhere" | "none";

const REMEDIES: ReadonlyMap<Code, Remedy> = new Map([
  [Code.Unavailable, "again"],
  [Code.DeadlineExceeded, "again"],
  [Code.Internal, "again"],
  [Code.Unknown, "again"],
  [Code.Aborted, "again"],
  // A session was lost twice in a row.
  [Code.PermissionDenied, "again"],
  [Code.DataLoss, "elsewhere"],
  [Code.Unimplemented, "elsewhere"],
  // The server belongs to another network, or blocks this client.
  [Code.FailedPrecondition, "elsewhere"],
]);

export function remedyFor(error: unknown): Remedy {
  if (error instanceof AttestationError)
    return findIdentityMismatch(error) === undefined ? "again" : "elsewhere";
  if (!(error instanceof ConnectError)) return "none";
  if (isBlockedByPolicy(error)) return "elsewhere";
  if (requestedRetryDelay(error) !== undefined) return "again";
  return REMEDIES.get(error.code) ?? "none";
}

/** Returns the retry delay in milliseconds, if the server requested one. */
export function requestedRetryDelay(error: unknown): number | undefined {
  return error instanceof ConnectError ? retryAfterOf(error.metadata) : undefined;
}

/** Returns a rate-limit error in the form that a server sends. */
export function tooManyRequests(retryAfterMs: number): ConnectError {
  const headers = { "retry-after": String(Math.ceil(retryAfterMs / 1000)) };
  return new ConnectError("too many requests", Code.ResourceExhausted, headers);
}

/**
 * Converts the error from a failed call to an `SdkError`. Use it for a read that will not be retried, or for a proposal
 * that the node did not process. Errors about the request itself, such as exceeding a size limit, are returned
 * unchanged. An outage is `NodeUnavailable` or `FogUnavailable`, and `ServiceUnavailable` is for a server that is up, but
 * that this client cannot use.
 */
export function serviceError(error: unknown, { service, uri, reachability }: Server): unknown {
  const serverName = `${NAMES[service]} at ${uri}`;
  const failure = (code: SdkErrorCode, text: string, retryable: boolean, data = {}): SdkError =>
    new SdkError(code, `${serverName} ${text}`, {
      cause: error,
      retryable,
      data: { service, uri, taken: "no", ...data },
    });

  const wrongClock = explainWrongClock(error);
  if (error instanceof AttestationError) {
    const mismatch = findIdentityMismatch(error);
    if (mismatch === undefined) {
      return failure(
        "BadAnswer",
        `could not establish an attested session: ${error.message}; retry later`,
        true,
      );
    }
    if (wrongClock !== undefined) {
      const data = { ...mismatch, ...wrongClock.data };
      return failure("AttestationRefused", `could not be verified: ${wrongClock.message}`, false, data);
    }
    const { found, expected } = mismatch;
    return failure(
      "AttestationRefused",
      `is not running a trusted enclave: found ${found}, expected ${expected}; ` +
        "update the network description or the app before using this server",
      false,
      mismatch,
    );
  }
  if (!(error instanceof ConnectError)) return error;
  if (wrongClock !== undefined)
    return failure(
      "ServiceUnavailable",
      `could not be verified: ${wrongClock.message}`,
      true,
      wrongClock.data,
    );
  const { code, rawMessage: reason } = error;
  if (isBlockedByPolicy(error))
    return failure("ServiceUnavailable", `is unreachable, because ${reason}`, false);
  if (isBlocked(error)) return failure("ServiceUnavailable", `denied access with ${reason}`, false);
  const certificateProblem = findCertificateProblem(error);
  if (certificateProblem !== undefined) {
    const text = `has a TLS certificate that this device does not trust: ${certificateProblem}; check the URI, and whether a proxy intercepts the connection`;
    return failure("ServiceUnavailable", text, true);
  }
  switch (code) {
    case Code.Unauthenticated:
      if (error.cause instanceof CredentialsUnavailable)
        return failure("Unauthenticated", `needs credentials, but ${reason}`, true);
      return failure("Unauthenticated", `rejected the credentials: ${reason}; sign in again`, false);
    case Code.ResourceExhausted: {
      const retryAfterMs = requestedRetryDelay(error);
      if (retryAfterMs === undefined) return error;
      const seconds = Math.ceil(retryAfterMs / 1000);
      const text = `is rate limiting requests; retry in ${seconds} s`;
      return failure("RateLimited", text, true, { retryAfterMs });
    }
    case Code.Unimplemented:
      return failure(
        "OutdatedClient",
        `does not support this method (${reason}); update the app, or check the URI`,
        false,
      );
    case Code.DataLoss:
      return failure("BadAnswer", `returned a malformed response: ${reason}; retry later`, true);
    case Code.FailedPrecondition:
      return failure(
        "ServiceUnavailable",
        `rejected the request: ${reason}; check that the URI belongs to this network`,
        false,
      );
    case Code.Canceled:
    case Code.InvalidArgument:
    case Code.OutOfRange:
    case Code.NotFound:
    case Code.AlreadyExists:
      return error;
    default: {
      const data = { code: Code[code], ...(reachability?.seemsOffline && { suspect: "connection" }) };
      const outage = service === "consensus" ? "NodeUnavailable" : "FogUnavailable";
      return failure(outage, describeOutage(error, reachability), true, data);
    }
  }
}

/** Returns the predicate of an outage's message, with the advice that the other services' responses support. */
function describeOutage(error: ConnectError, reachability: Reachability | undefined): string {
  const reason = reachability?.hasResponded ? omitCorsHint(error.rawMessage) : error.rawMessage;
  const problem = `is not responding${mayNeedGrpc(error) ? " over HTTP" : ""}: ${reason}`;
  return reachability?.seemsOffline
    ? `${problem}; both Fog and the nodes are unreachable, so check the internet connection`
    : `${problem}; retry later`;
}

/** Returns the reason why Node.js rejected a server's TLS certificate, or undefined if the error has another cause. */
function findCertificateProblem(error: unknown): string | undefined {
  for (let reason = error, depth = 0; reason instanceof Error && depth < 10; reason = reason.cause, depth++) {
    if ("code" in reason && UNTRUSTED_CERTIFICATE.test(String(reason.code))) return reason.message;
  }
  return undefined;
}

/**
 * Searches an error and its causes for an enclave identity mismatch. Returns the actual and expected identities from
 * the first mismatch found.
 */
function findIdentityMismatch(
  error: AttestationError,
): { readonly found: string; readonly expected: string } | undefined {
  for (let reason: unknown = error; reason instanceof AttestationError; reason = reason.cause) {
    const { found, wanted } = reason.data;
    if (typeof found === "string" && typeof wanted === "string") return { found, expected: wanted };
  }
  return undefined;
}

/** Returns the error to throw if the network does not provide a service. */
export function noServer(service: ServiceName): SdkError {
  const text = `the network description does not list a server for ${NAMES[service]}; use a description that includes one`;
  return new SdkError("ServiceUnavailable", text, { data: { service, uri: "", taken: "no" } });
}

/** Returns the error for a read that was interrupted because the connection closed. */
export function closedError(network: string): SdkError {
  return new SdkError("ServiceUnavailable", `the connection to the network ${network} was closed`, {
    data: { service: "", uri: "", taken: "no" },
  });
}

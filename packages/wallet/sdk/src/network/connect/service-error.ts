import { Code, ConnectError } from "@connectrpc/connect";
import { AttestationError } from "@mobilecoin-ts/attestation";
import { retryAfterOf } from "@mobilecoin-ts/runtime";
import { SdkError, type SdkErrorCode } from "../../error.ts";
import { isBlocked } from "./http-answer.ts";

/** The services of a network that a wallet calls. */
export type ServiceName = "consensus" | "fogView" | "fogLedger";

/** Whom a call went to. */
export interface Server {
  readonly service: ServiceName;
  /** Without credentials. */
  readonly uri: string;
}

const NAMES: Readonly<Record<ServiceName, string>> = {
  consensus: "the consensus node",
  fogView: "Fog view",
  fogLedger: "Fog ledger",
};

/** What may help after a failed read: the same anywhere, the same at another server only, or nothing. */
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
  if (error instanceof AttestationError) return refusedIdentity(error) === undefined ? "again" : "elsewhere";
  if (!(error instanceof ConnectError)) return "none";
  if (patienceAskedBy(error) !== undefined) return "again";
  return REMEDIES.get(error.code) ?? "none";
}

/** Milliseconds for which a server wants to be left alone, where it says so. */
export function patienceAskedBy(error: unknown): number | undefined {
  return error instanceof ConnectError ? retryAfterOf(error.metadata) : undefined;
}

/** A refusal because of too many requests, as a server says it. */
export function tooManyRequests(retryAfterMs: number): ConnectError {
  const headers = { "retry-after": String(Math.ceil(retryAfterMs / 1000)) };
  return new ConnectError("too many requests", Code.ResourceExhausted, headers);
}

/**
 * The wallet's error for a read that failed for good, or for a proposal that a node cannot have acted on. What a server says of
 * the request itself, as that it asks for too much, stays as it is.
 */
export function serviceError(error: unknown, { service, uri }: Server): unknown {
  const place = `${NAMES[service]} at ${uri}`;
  const failure = (code: SdkErrorCode, text: string, retryable: boolean, data = {}): SdkError =>
    new SdkError(code, `${place} ${text}`, {
      cause: error,
      retryable,
      data: { service, uri, taken: "no", ...data },
    });

  if (error instanceof AttestationError) {
    const refused = refusedIdentity(error);
    if (refused === undefined) {
      return failure("BadAnswer", `makes no attested session: ${error.message}; try again later`, true);
    }
    const { found, expected } = refused;
    return failure(
      "AttestationRefused",
      `does not prove to run a program that is trusted: found ${found}, expected ${expected}; ` +
        "update the network's description or the app, and send it nothing until then",
      false,
      refused,
    );
  }
  if (!(error instanceof ConnectError)) return error;
  const { code, rawMessage: reason } = error;
  if (isBlocked(error)) return failure("ServiceUnavailable", `denied access with ${reason}`, false);
  switch (code) {
    case Code.Unauthenticated:
      return failure("Unauthenticated", `does not take the credentials: ${reason}; sign in anew`, false);
    case Code.ResourceExhausted: {
      const retryAfterMs = patienceAskedBy(error);
      if (retryAfterMs === undefined) return error;
      const seconds = Math.ceil(retryAfterMs / 1000);
      const text = `has had too many requests; try again in ${seconds} s`;
      return failure("RateLimited", text, true, { retryAfterMs });
    }
    case Code.Unimplemented:
      return failure(
        "OutdatedClient",
        `does not know the call (${reason}); update the app, or look whether the URI is right`,
        false,
      );
    case Code.DataLoss:
      return failure("BadAnswer", `answered what cannot be read: ${reason}; try again later`, true);
    case Code.FailedPrecondition:
      return failure(
        "ServiceUnavailable",
        `turns the wallet away: ${reason}; look whether the URI is of this network`,
        false,
      );
    case Code.Canceled:
    case Code.InvalidArgument:
    case Code.OutOfRange:
    case Code.NotFound:
    case Code.AlreadyExists:
      return error;
    default:
      return failure(
        "ServiceUnavailable",
        `does not answer: ${reason}; look at the connection to the internet, or try again later`,
        true,
      );
  }
}

/** What evidence says, and what was wanted, from wherever in the chain of causes it was refused. */
function refusedIdentity(
  error: AttestationError,
): { readonly found: string; readonly expected: string } | undefined {
  for (let reason: unknown = error; reason instanceof AttestationError; reason = reason.cause) {
    const { found, wanted } = reason.data;
    if (typeof found === "string" && typeof wanted === "string") return { found, expected: wanted };
  }
  return undefined;
}

/** The error of a network that does not have a service. */
export function noServer(service: ServiceName): SdkError {
  const text = `the network's description names no server for ${NAMES[service]}; take one that does`;
  return new SdkError("ServiceUnavailable", text, { data: { service, uri: "", taken: "no" } });
}

/** For reads that the end of a connection overtakes. */
export function closedError(network: string): SdkError {
  return new SdkError("ServiceUnavailable", `the connection to the network ${network} was closed`, {
    data: { service: "", uri: "", taken: "no" },
  });
}

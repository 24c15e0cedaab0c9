import { Code, ConnectError } from "@connectrpc/connect";
import { AttestationError } from "@mobilecoin-ts/attestation";
import { findClockError } from "@mobilecoin-ts/attestation/internal";
import { reasonOf } from "@mobilecoin-ts/runtime";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import type { Advice } from "../health/advice.ts";
import type { ServerCheck } from "./server-check.ts";

export const TOKEN_REJECTED = "the server requires a client token, and none was sent or it was rejected";

export const BLOCKED_ADVICE =
  "the operator may block this country, IP address or app, or a firewall on your side may block the server; contact the operator or your network's administrator";
export const WEB_PAGE_ADVICE =
  "check the address, and whether a captive portal, a company proxy or a bot filter intercepts the connection";

/**
 * Records the cause of a failed call or attested query. Returns a short reason that does not quote the server.
 *
 * @param isSilent Whether no call has succeeded, in which case there is no session that the server could have lost.
 */
export function reportFailure(check: ServerCheck, uri: ServiceUri, error: unknown, isSilent = false): string {
  const { findings, about } = check;
  const { code } = ConnectError.from(error);
  const status = findHttpStatus(error);
  const report = (what: string, advice: Advice) => {
    findings.problem(about, what, advice);
    return what;
  };
  if (isBlockedStatus(status))
    return report(`this client may be blocked (HTTP status ${status})`, BLOCKED_ADVICE);
  if (code === Code.Unauthenticated) {
    return report(TOKEN_REJECTED, {
      code: "checkIdentity",
      text: `add valid credentials to the URI: ${`${uri}`.replace("://", "://USER:PASSWORD@")}; the operator generates them with: mobilecoin network client-token`,
    });
  }
  if (status === 429)
    return report("the server is rate limiting this client (HTTP status 429)", "retry in a minute");
  if (status !== undefined && code !== Code.Unimplemented) {
    return report(
      `a proxy responded with HTTP status ${status} in place of the service`,
      status >= 500
        ? "the service behind the proxy may be down; retry later, or notify its operator"
        : WEB_PAGE_ADVICE,
    );
  }
  if (status === undefined && isWebPageError(error))
    return report("the response is a web page instead of the service's data", WEB_PAGE_ADVICE);
  reportServiceFailure(check, uri, error, isSilent);
  if (error instanceof AttestationError) return "attestation failed";
  return code === Code.DeadlineExceeded ? "a request timed out" : `a request failed (${Code[code]})`;
}

/** Returns the HTTP status of a response that has no gRPC status. Both transports report it only in the message. */
export function findHttpStatus(error: unknown): number | undefined {
  const status = /^HTTP (?:status )?(\d{3})\b/.exec(ConnectError.from(error).rawMessage)?.[1];
  return status === undefined ? undefined : Number(status);
}

/** Returns whether a server or its proxy does not offer a method to this client. */
export function isWithheld(error: unknown): boolean {
  const { code } = ConnectError.from(error);
  return (
    code === Code.Unauthenticated || code === Code.Unimplemented || isBlockedStatus(findHttpStatus(error))
  );
}

export function isBlockedStatus(status: number | undefined): boolean {
  return status === 403 || status === 451;
}

export function isWebPage(headers: Headers): boolean {
  return /html/i.test(headers.get("content-type") ?? "");
}

/** Returns whether a call received a web page. The gRPC transport reports the content type only in the message. */
export function isWebPageError(error: unknown): boolean {
  const { metadata, rawMessage } = ConnectError.from(error);
  return isWebPage(metadata) || /^unsupported content type .*html/i.test(rawMessage);
}

function reportServiceFailure(check: ServerCheck, uri: ServiceUri, error: unknown, isSilent: boolean): void {
  const { findings, about, chainId, protocol = "gRPC" } = check;
  const { code, rawMessage, cause } = ConnectError.from(error);
  const clockError = findClockError(error);
  if (clockError !== undefined) {
    findings.problem(
      about,
      `attestation failed: ${clockError.message}`,
      "synchronize the clocks of this machine and the server, and check that the server can refresh its evidence",
    );
  } else if (error instanceof AttestationError && error.code === "HandshakeRead") {
    findings.problem(
      about,
      `the attested handshake failed, probably because the server's responder id is not ${uri.responderId}`,
      {
        code: "checkIdentity",
        text: "set --client-responder-id to the host and port that clients use; to check one replica, add ?responder-id=HOST:PORT to its URI",
      },
    );
  } else if (error instanceof AttestationError) {
    findings.problem(
      about,
      `attestation failed: ${error.message}`,
      "check that the server runs an enclave that the network description trusts, and that it can refresh its evidence",
    );
  } else if (isOtherChain(error)) {
    findings.problem(about, `the server belongs to a network other than ${chainId}: ${rawMessage}`, {
      code: "matchNetwork",
      text: "correct --chain-id (MC_CHAIN_ID) here or on the server, or correct the URI",
    });
  } else if (code === Code.DeadlineExceeded) reportTimeout(check);
  else if (code === Code.Unavailable && cause !== undefined) reportUnreachable(check, reasonOf(error));
  else if (code === Code.Unimplemented) {
    findings.problem(
      about,
      `the server does not provide this service: ${rawMessage}`,
      `check that the scheme and the port belong to the same service, and that any proxy forwards ${protocol === "gRPC" ? "gRPC" : "HTTP calls under /gw/"}`,
    );
  } else if (code === Code.PermissionDenied) {
    findings.problem(
      about,
      `the server rejected a request: ${rawMessage}`,
      isSilent
        ? BLOCKED_ADVICE
        : "if it is behind a load balancer, enable sticky sessions as described in docs/operators/fog-load-balancing.md",
    );
  } else {
    findings.problem(
      about,
      `a request failed: ${reasonOf(error)}`,
      "check the server's log, and the servers that it depends on",
    );
  }
}

export function reportTimeout({ findings, about, timeoutMs }: ServerCheck): void {
  findings.problem(
    about,
    `the server is not responding: no response within ${timeoutMs / 1000} s`,
    "check whether the process is hung, overloaded or out of file descriptors, and whether a firewall drops the packets",
  );
}

export function reportUnreachable({ findings, about }: ServerCheck, reason: string): void {
  findings.problem(about, `the server is not responding: ${reason}`, {
    code: "checkRoute",
    text: "check that the server is running and listening on that port, that DNS resolves to it, and that no firewall blocks it; if it has exited, its log gives the reason",
  });
}

export function isOtherChain(error: unknown): boolean {
  const { code, rawMessage } = ConnectError.from(error);
  return code === Code.FailedPrecondition && rawMessage.includes("chain-id");
}

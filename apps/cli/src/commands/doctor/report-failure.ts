import { Code, ConnectError } from "@connectrpc/connect";
import { AttestationError } from "@mobilecoin-ts/attestation";
import { findClockError } from "@mobilecoin-ts/attestation/internal";
import { reasonOf } from "@mobilecoin-ts/runtime";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import type { ServerCheck } from "./server-check.ts";

/** Records the cause of a failed gRPC call or attested query. */
export function reportFailure(check: ServerCheck, uri: ServiceUri, error: unknown): void {
  const { findings, about, chainId } = check;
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
      "set --client-responder-id to the host and port that clients use; to check one replica, add ?responder-id=HOST:PORT to its URI",
    );
  } else if (error instanceof AttestationError) {
    findings.problem(
      about,
      `attestation failed: ${error.message}`,
      "check that the server runs an enclave that the network description trusts, and that it can refresh its evidence",
    );
  } else if (isOtherChain(error)) {
    findings.problem(
      about,
      `the server belongs to a network other than ${chainId}: ${rawMessage}`,
      "correct --chain-id (MC_CHAIN_ID) here or on the server, or correct the URI",
    );
  } else if (code === Code.Unauthenticated) {
    findings.warning(
      about,
      "the server requires a client token",
      "add a username and password to the URI: mc://USER:PASSWORD@HOST/; generate them with: mobilecoin network client-token",
    );
  } else if (code === Code.DeadlineExceeded) reportTimeout(check);
  else if (code === Code.Unavailable && cause !== undefined) reportUnreachable(check, reasonOf(error));
  else if (code === Code.Unimplemented) {
    findings.problem(
      about,
      `the server does not provide this service: ${rawMessage}`,
      "check that the scheme and the port belong to the same service, and that any proxy forwards gRPC",
    );
  } else if (code === Code.PermissionDenied) {
    findings.problem(
      about,
      `the server rejected a request: ${rawMessage}`,
      "if it is behind a load balancer, enable sticky sessions as described in docs/operators/load-balancing.md",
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
  findings.problem(
    about,
    `the server is not responding: ${reason}`,
    "check that the server is running and listening on that port, that DNS resolves to it, and that no firewall blocks it; if it has exited, its log gives the reason",
  );
}

export function isOtherChain(error: unknown): boolean {
  const { code, rawMessage } = ConnectError.from(error);
  return code === Code.FailedPrecondition && rawMessage.includes("chain-id");
}

import { once } from "node:events";
import { isIP } from "node:net";
import { connect } from "node:tls";
import { abortable, reasonOf } from "@mobilecoin-ts/runtime";
import type { TlsClientOptions } from "@mobilecoin-ts/service/client";
import { checkExpiry, RENEW_TLS } from "./check-files.ts";
import type { ServerCheck } from "./server-check.ts";

export interface TlsEndpoint extends TlsClientOptions {
  readonly host: string;
  readonly port: number;
  readonly protocol: "h2" | "http/1.1";
}

/** The errors with which a handshake fails if the server does not use TLS. */
const NOT_TLS = /wrong version number|packet length too long|before secure TLS connection/;

/**
 * Checks a server's TLS certificate and returns whether clients can connect. If the server is unreachable, it returns
 * true, so that the caller's own request reports the reason.
 */
export async function checkTls(
  { findings, about, timeoutMs, signal }: ServerCheck,
  endpoint: TlsEndpoint,
): Promise<boolean> {
  const handshake = await shakeHands(endpoint, timeoutMs, signal).catch(reasonOf);
  if (typeof handshake === "string") {
    if (!NOT_TLS.test(handshake)) return true;
    findings.problem(
      about,
      "the URI requires TLS, but the server does not respond with TLS",
      "use the insecure- scheme (or http://) for a plaintext port, or give the server a certificate",
    );
    return false;
  }
  const { certificate, error, protocol } = handshake;
  if (certificate !== undefined) checkExpiry(findings, about, certificate, RENEW_TLS);
  if (error === "ERR_TLS_CERT_ALTNAME_INVALID") {
    findings.problem(
      about,
      `the TLS certificate is for ${certificate?.subjectAltName ?? certificate?.subject}, not for ${endpoint.servername ?? endpoint.host}`,
      {
        code: "matchTlsName",
        text: "connect by a name in the certificate, add ?tls-hostname=NAME to the URI, or issue a certificate for this name",
      },
    );
  } else if (error === "CERT_HAS_EXPIRED" || error === "CERT_NOT_YET_VALID") {
    if (findings.isHealthy) {
      const what = `the TLS certificate or one of its issuers is expired or not yet valid (${error})`;
      findings.problem(about, what, `check this machine's clock, or ${RENEW_TLS}`);
    }
  } else if (error !== undefined) {
    findings.problem(
      about,
      `the TLS certificate is not trusted (${error}); its issuer is ${certificate?.issuer.replaceAll("\n", ", ")}`,
      "for a private CA, set NODE_EXTRA_CA_CERTS to its certificate file; otherwise add the missing intermediate certificates to the server's chain",
    );
  } else if (endpoint.protocol === "h2" && protocol !== "h2") {
    findings.problem(
      about,
      "the server does not offer HTTP/2, which gRPC requires",
      "enable HTTP/2 in the proxy",
    );
  }
  return error === undefined && (endpoint.protocol !== "h2" || protocol === "h2");
}

/** Reports a server that expects TLS on a port that was addressed without it, and returns whether it did. */
export async function checkUnexpectedTls(
  { findings, about, timeoutMs, signal }: ServerCheck,
  endpoint: TlsEndpoint,
): Promise<boolean> {
  const handshake = await shakeHands(endpoint, timeoutMs, signal).catch(() => undefined);
  if (handshake === undefined) return false;
  findings.problem(
    about,
    "the server requires TLS, but the URI specifies plaintext",
    "remove insecure- from the scheme, or use https://",
  );
  return true;
}

async function shakeHands(
  { host: written, protocol, ...options }: TlsEndpoint,
  timeoutMs: number,
  signal?: AbortSignal,
) {
  signal?.throwIfAborted();
  const host = written.replace(/^\[(.*)\]$/, "$1");
  const socket = connect({
    host,
    ...(isIP(host) === 0 ? { servername: host } : {}),
    ...options,
    ALPNProtocols: [protocol, "http/1.1"],
    // This connection only reads the certificate and the result of verifying it. It carries no requests.
    rejectUnauthorized: false,
  });
  try {
    await abortable(once(socket, "secureConnect", { signal: AbortSignal.timeout(timeoutMs) }), signal);
    return {
      certificate: socket.getPeerX509Certificate(),
      error: socket.authorized ? undefined : String(socket.authorizationError),
      protocol: socket.alpnProtocol,
    };
  } finally {
    socket.destroy();
  }
}

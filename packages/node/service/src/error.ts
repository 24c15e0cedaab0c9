import { CodedError } from "@mobilecoin-ts/runtime";
/** The reason why a service could not start or continue. */
export type ServiceErrorCode =
  /** The server cannot listen on the address. */
  | "Listen"
  /** An allowed host or origin is malformed and could never match. */
  | "AccessPolicy"
  /** A certificate or key file is missing or invalid. */
  | "TlsFiles"
  /** The CA bundle is missing or invalid. */
  | "CaBundle"
  /** The proxy URL is invalid, or a connection would bypass the proxy. */
  | "Proxy"
  /** A log filter is not of the form `level,target=level,…`. */
  | "LogFilter"
  /** The shared secret for access tokens is invalid. */
  | "TokenSecret"
  /** The admin token is invalid, or a server needs one and has none. */
  | "AdminToken";

/** An error from the service layer. The message states the problem and the fix, and never contains a secret. */
export class ServiceError extends CodedError<ServiceErrorCode> {
  constructor(code: ServiceErrorCode, message: string, cause?: unknown) {
    super("ServiceError", code, message, { cause });
  }
}

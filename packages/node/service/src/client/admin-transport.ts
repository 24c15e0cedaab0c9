import type { ServiceUri } from "@mobilecoin-ts/wire";
import { ServiceError } from "../error.ts";
import { type GrpcTransport, type GrpcTransportOptions, grpcTransport } from "./grpc-transport.ts";

/** The admin token that opts out: servers accept every caller, and clients send no token. */
export const NO_ADMIN_TOKEN = "off";

/**
 * Returns the value of `MC_ADMIN_TOKEN`, or undefined if it is blank. There is no flag, because other users can read a
 * process's arguments.
 *
 * @throws ServiceError `AdminToken` if the value is too short, or a header cannot carry it.
 */
export function readAdminToken(): string | undefined {
  const token = process.env.MC_ADMIN_TOKEN?.trim() ?? "";
  if (token === "") return undefined;
  // The minimum length also rejects a mistaken opt-out, such as "false".
  if (token === NO_ADMIN_TOKEN || /^[!-~]{12,}$/.test(token)) return token;
  throw new ServiceError(
    "AdminToken",
    `MC_ADMIN_TOKEN must be "${NO_ADMIN_TOKEN}", or at least 12 printable ASCII characters without spaces; generate one with: openssl rand -hex 32`,
  );
}

/** Creates a transport to an operator port. It sends the admin token, unless the URI has its own credentials. */
export function adminTransport(
  uri: ServiceUri,
  token: string | undefined,
  options: GrpcTransportOptions = {},
): GrpcTransport {
  if (token === undefined || token === NO_ADMIN_TOKEN || uri.password !== "")
    return grpcTransport(uri, options);
  const credentials = { authorization: () => `Bearer ${token}`, clear: () => {} };
  return grpcTransport(uri, { ...options, credentials });
}

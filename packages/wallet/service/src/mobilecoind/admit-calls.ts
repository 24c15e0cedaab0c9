import { Code, ConnectError } from "@connectrpc/connect";
import type { ServerOptions } from "@mobilecoin-ts/service";
import { type RequestPolicyOptions, requestPolicy } from "@mobilecoin-ts/service/http";
import { WalletServiceError } from "../engine/error.ts";
import type { Guard } from "../guard/guard.ts";

/** Services that need no API key. */
export const PUBLIC_SERVICES: ReadonlySet<string> = new Set([
  "grpc.health.v1.Health",
  "build_info.BuildInfoApi",
]);

export interface AdmissionOptions extends Pick<RequestPolicyOptions, "allowedHosts" | "allowedOrigins"> {
  /** Checks each call's `x-api-key` before its message is read. While it requires a key, any host name is accepted. */
  readonly guard?: Pick<Guard, "authenticate"> | undefined;
}

/**
 * Returns the check that every request to the gRPC port passes before its body is read: `Host`, `Origin`, then the API key.
 *
 * @throws ServiceError `AccessPolicy`
 */
export function admitCalls({ guard, ...allowed }: AdmissionOptions): NonNullable<ServerOptions["admit"]> {
  const keyErrorOf = (apiKey: string | undefined): string | undefined => {
    try {
      guard?.authenticate({ apiKey });
      return undefined;
    } catch (error) {
      if (error instanceof WalletServiceError) return error.message;
      throw error;
    }
  };
  const rejectionOf = requestPolicy({
    ...allowed,
    acceptsAnyHost: () => keyErrorOf(undefined) !== undefined,
  });
  return (call) => {
    const rejection = rejectionOf(call);
    if (rejection !== undefined) throw new ConnectError(rejection, Code.PermissionDenied);
    const [, service = ""] = call.path.split("/", 2);
    const keyError = PUBLIC_SERVICES.has(service)
      ? undefined
      : keyErrorOf(call.headers["x-api-key"]?.toString());
    if (keyError !== undefined) throw new ConnectError(keyError, Code.Unauthenticated);
  };
}

import { Code, ConnectError } from "@connectrpc/connect";
import type { ServerOptions } from "@mobilecoin-ts/service";
import { type RequestPolicyOptions, requestPolicy } from "@mobilecoin-ts/service/http";
import { type ApiKeyOptions, createKeyCheck, requireApiKey } from "../../guard/startup-key.ts";
import { WalletServiceError } from "../../model/error.ts";
import { type Authenticator, authenticationError, callerOf, requiresKey } from "../shared/caller.ts";

/** The gRPC services that need no API key. */
export const PUBLIC_SERVICES: ReadonlySet<string> = new Set([
  "grpc.health.v1.Health",
  "build_info.BuildInfoApi",
]);

export interface AdmissionOptions
  extends ApiKeyOptions,
    Pick<RequestPolicyOptions, "allowedHosts" | "allowedOrigins"> {
  /**
   * The guard that checks each call's `x-api-key` before the message is read. It replaces `apiKey` and `noApiKey`.
   * As long as a key is required, any host name is accepted.
   */
  readonly guard?: Authenticator | undefined;
}

/** Returns the options' guard, or one for their API key. @throws WalletServiceError `ApiKeyRequired`, `InvalidArgument` */
export function chooseGuard({ guard, apiKey, noApiKey }: AdmissionOptions): Authenticator {
  if (guard === undefined) {
    requireApiKey({ apiKey, noApiKey });
    return { authenticate: createKeyCheck(apiKey) };
  }
  if (apiKey === undefined && noApiKey === undefined) return guard;
  throw new WalletServiceError("InvalidArgument", "a guard has its own keys: omit `apiKey` and `noApiKey`");
}

/**
 * Returns the admission check for the gRPC port, which runs before a request's body is read. It checks `Host`, then
 * `Origin`, then the API key.
 *
 * @throws WalletServiceError `ApiKeyRequired`, `InvalidArgument`; ServiceError `AccessPolicy`
 */
export function admitCalls(options: AdmissionOptions): NonNullable<ServerOptions["admit"]> {
  const guard = chooseGuard(options);
  const rejectionOf = requestPolicy({ ...options, acceptsAnyHost: () => requiresKey(guard) });
  return (call) => {
    const rejection = rejectionOf(call);
    if (rejection !== undefined) throw new ConnectError(rejection, Code.PermissionDenied);
    const [, service = ""] = call.path.split("/", 2);
    if (PUBLIC_SERVICES.has(service)) return;
    const error = authenticationError(guard, callerOf(call));
    if (error !== undefined) throw new ConnectError(error.message, Code.Unauthenticated);
  };
}

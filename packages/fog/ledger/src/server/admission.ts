import type { CheckedCall, RequestChecks } from "@mobilecoin-ts/service";

/**
 * Authorizes a call. @throws ConnectError FAILED_PRECONDITION for a wrong chain id, UNAUTHENTICATED for a missing or
 * invalid token
 */
export type Admit = (call: CheckedCall) => void;

/** Returns the check that Fog's ledger services run before every request (07 section 2.11). */
export function admission({ checkChainId, authenticate }: RequestChecks): Admit {
  return (call) => {
    checkChainId(call);
    authenticate(call);
  };
}

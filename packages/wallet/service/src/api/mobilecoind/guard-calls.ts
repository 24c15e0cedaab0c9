import { Code, ConnectError, type Interceptor } from "@connectrpc/connect";
import type { Guard } from "../../guard/guard.ts";
import { isIdempotencyKeyName, isRestrictingHeader, isUnset } from "../shared/restricting-names.ts";
import { PUBLIC_SERVICES } from "./admit-calls.ts";
import { findCall } from "./calls/all-calls.ts";
import { callerEngine } from "./paying-engine.ts";

/** Checks the `x-api-key` of each call against the method's scope, and provides a view of the engine that is restricted to that key. */
export function guardCalls(guard: Pick<Guard, "admit">): Interceptor {
  return (next) => async (request) => {
    if (PUBLIC_SERVICES.has(request.service.typeName)) return next(request);
    const { name: method } = request.method;
    const scope = findCall(request.method)?.scope;
    if (scope === undefined) throw new ConnectError(`${method} has no access rule`, Code.PermissionDenied);
    // Ignoring such metadata would turn a retry or a dry run into a payment.
    for (const [name, value] of scope === "read" ? [] : request.header) {
      if (!isRestrictingHeader(name) || isUnset(name, value)) continue;
      const fix = isIdempotencyKeyName(name)
        ? "set tx_private_key in the outlay"
        : "GenerateTx builds without sending";
      throw new ConnectError(`${name} is not supported; ${fix}`, Code.InvalidArgument);
    }
    const caller = { apiKey: request.header.get("x-api-key") ?? undefined };
    request.contextValues.set(callerEngine, await guard.admit({ caller, method, scope }));
    return next(request);
  };
}

import { Code, ConnectError, type Interceptor } from "@connectrpc/connect";
import { describeExcluded, isLedgerCall } from "../shared/ledger-only.ts";
import { PUBLIC_SERVICES } from "./admit-calls.ts";

/** Rejects the calls that a ledger-only service does not serve. */
export const allowLedgerCalls: Interceptor = (next) => async (request) => {
  const { service, method } = request;
  if (PUBLIC_SERVICES.has(service.typeName)) return next(request);
  if (!isLedgerCall("grpc", `${service.typeName}/${method.name}`))
    throw new ConnectError(describeExcluded(method.name), Code.Unimplemented);
  return next(request);
};

import { isMessage } from "@bufbuild/protobuf";
import { Code, ConnectError, type Interceptor } from "@connectrpc/connect";
import { GetMixinsRequestSchema } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { invalidArgument } from "../shared/grpc-errors.ts";
import { describeExcluded, isLedgerCall } from "../shared/ledger-only.ts";
import { PUBLIC_SERVICES } from "./admit-calls.ts";

/** The limit of `sample_mixins`. Without it, one small request could load a proof for every output in the ledger. */
const MAX_MIXINS = 1_000n;

/** Rejects the calls that a ledger-only service does not serve. */
export const allowLedgerCalls: Interceptor = (next) => async (request) => {
  const { service, method, message } = request;
  if (PUBLIC_SERVICES.has(service.typeName)) return next(request);
  if (!isLedgerCall("grpc", `${service.typeName}/${method.name}`))
    throw new ConnectError(describeExcluded(method.name), Code.Unimplemented);
  if (isMessage(message, GetMixinsRequestSchema) && message.numMixins > MAX_MIXINS)
    throw invalidArgument("num_mixins", `must be at most ${MAX_MIXINS} with --ledger-only`);
  return next(request);
};

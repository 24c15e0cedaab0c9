import { create } from "@bufbuild/protobuf";
import { Code, ConnectError, type Interceptor } from "@connectrpc/connect";
import { ConsensusClientAPI } from "@mobilecoin-ts/wire/gen/consensus_client_pb";
import { ProposeTxResponseSchema, ProposeTxResult } from "@mobilecoin-ts/wire/gen/consensus_common_pb";

/** The result codes with which nodes reject a transaction (04 section 2.9). */
export type ProposalRefusal = Exclude<keyof typeof ProposeTxResult, "Ok">;

/** The faults that can be injected into consensus nodes. */
export interface NodeFaults {
  /** Transactions are accepted, but no blocks are produced until the fault is cleared. */
  readonly stalled?: boolean;
  /** Transactions are accepted and then dropped, as when a node crashes. Block production continues. */
  readonly txsLost?: boolean;
  /** Transactions are accepted, but the sender gets a connection error. */
  readonly answersLost?: boolean;
  /** The result code with which every transaction is rejected. */
  readonly refusal?: ProposalRefusal;
}

export const PROPOSAL_REFUSALS = (Object.keys(ProposeTxResult) as (keyof typeof ProposeTxResult)[]).filter(
  (name): name is ProposalRefusal => name !== "Ok",
);

/** The header that marks the devnet's internal calls, which are exempt from faults. */
const INTERNAL_CALL_HEADER = "devnet-own-call";

export const markOwnCall: Interceptor = (next) => (request) => {
  request.header.set(INTERNAL_CALL_HEADER, "1");
  return next(request);
};

/** Returns an interceptor that applies the currently active faults to a node's proposal responses. */
export function faultInterceptor(faults: () => NodeFaults, blockCount: () => bigint): Interceptor {
  return (next) => async (request) => {
    // Compare by name, because servers create their own method descriptors.
    const isProposal = request.method.name === ConsensusClientAPI.method.clientTxPropose.name;
    if (!isProposal || request.stream || request.header.has(INTERNAL_CALL_HEADER)) return next(request);
    const { answersLost, txsLost, refusal } = faults();
    if (refusal !== undefined || txsLost === true) {
      const { service, method } = request;
      const message = create(ProposeTxResponseSchema, {
        result: ProposeTxResult[refusal ?? "Ok"],
        errMsg: refusal === undefined ? "" : "rejected by a fault injected into the local network",
        blockCount: blockCount(),
      });
      // The enclave never receives the intercepted request, which leaves the attested session out of sync. The client
      // opens a new session on its next call.
      return { stream: false, service, method, header: new Headers(), trailer: new Headers(), message };
    }
    const response = await next(request);
    if (answersLost === true) throw new ConnectError("the response was lost", Code.Unavailable);
    return response;
  };
}

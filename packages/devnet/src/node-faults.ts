import { create } from "@bufbuild/protobuf";
import { Code, ConnectError, type Interceptor } from "@connectrpc/connect";
import { ConsensusClientAPI } from "@mobilecoin-ts/wire/gen/consensus_client_pb";
import { ProposeTxResponseSchema, ProposeTxResult } from "@mobilecoin-ts/wire/gen/consensus_common_pb";

/** Names of the answers by which nodes refuse a transaction (04 section 2.9). */
export type ProposalRefusal = Exclude<keyof typeof ProposeTxResult, "Ok">;

/** What is wrong with the answers of consensus nodes. */
export interface NodeFaults {
  /** Transactions are taken, and no block is made of any until this is over. */
  readonly stalled?: boolean;
  /** Transactions are taken and forgotten, as by a node that crashes; blocks of others go on. */
  readonly txsLost?: boolean;
  /** Transactions are taken, and who proposed them hears of a lost connection. */
  readonly answersLost?: boolean;
  /** What every transaction is refused with. */
  readonly refusal?: ProposalRefusal;
}

export const PROPOSAL_REFUSALS = (Object.keys(ProposeTxResult) as (keyof typeof ProposeTxResult)[]).filter(
  (name): name is ProposalRefusal => name !== "Ok",
);

/** On calls of the network's own, which its faults are not for. */
const OWN_CALL = "devnet-own-call";

export const markOwnCall: Interceptor = (next) => (request) => {
  request.header.set(OWN_CALL, "1");
  return next(request);
};

/** Puts faults into a node's answers to proposals, as they are when a call comes. */
export function faultyAnswers(faults: () => NodeFaults, blockCount: () => bigint): Interceptor {
  return (next) => async (request) => {
    // Servers describe their methods anew.
    const isProposal = request.method.name === ConsensusClientAPI.method.clientTxPropose.name;
    if (!isProposal || request.stream || request.header.has(OWN_CALL)) return next(request);
    const { answersLost, txsLost, refusal } = faults();
    if (refusal !== undefined || txsLost === true) {
      const { service, method } = request;
      const message = create(ProposeTxResponseSchema, {
        result: ProposeTxResult[refusal ?? "Ok"],
        errMsg: refusal === undefined ? "" : "the local network was told to refuse this",
        blockCount: blockCount(),
      });
      // The enclave never sees the message: the next one finds its session out of step, and begins another.
      return { stream: false, service, method, header: new Headers(), trailer: new Headers(), message };
    }
    const answer = await next(request);
    if (answersLost === true) throw new ConnectError("the answer was lost", Code.Unavailable);
    return answer;
  };
}

import { Code, ConnectError, type ConnectRouter } from "@connectrpc/connect";
import { remoteRefusalOf } from "@mobilecoin-ts/enclave";
import { attestationRefusal, type attestedAuth } from "@mobilecoin-ts/enclave/grpc";
import { type GetOutputsResponse, MAX_REQUESTED_OUTPUTS, OUTPUT_CODES } from "@mobilecoin-ts/fog";
import type { BlockProvider } from "@mobilecoin-ts/fog-blocks";
import type { Logger } from "@mobilecoin-ts/service";
import { MAX_BLOCK_VERSION, membershipProofCodec, txOutCodec } from "@mobilecoin-ts/transaction";
import { FogMerkleProofAPI } from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import type { Admit } from "./admission.ts";
import { readingLedger } from "./ledger-failure.ts";
import type { LedgerEnclave } from "./ledger-server.ts";
import type { ObliviousOutputs } from "./oblivious-outputs.ts";

export interface OutputServiceOptions {
  /** Returns the enclave, or throws if it has not started yet. */
  readonly enclave: () => Pick<LedgerEnclave, "readOutputsRequest" | "answerOutputs">;
  /** Returns the oblivious outputs if they are enabled, or throws if the enclave has not started yet. */
  readonly outputs: () => Pick<ObliviousOutputs, "answer"> | undefined;
  readonly provider: Pick<BlockProvider, "latestBlock" | "provenTxOuts">;
  readonly auth: ReturnType<typeof attestedAuth>;
  readonly admit: Admit;
  readonly log: Logger;
}

/**
 * Registers `fog_ledger.FogMerkleProofAPI`, which serves outputs with membership proofs for rings (07 section 2.10.1).
 * The enclave hides requests from network observers. It hides them from the operator only with oblivious outputs.
 */
export function addOutputService(router: ConnectRouter, options: OutputServiceOptions): void {
  const { enclave, outputs, provider, auth, admit, log } = options;
  router.service(FogMerkleProofAPI, {
    auth,
    async getOutputs({ aad, channelId, data }, context) {
      admit(context);
      try {
        const caller = { signal: context.signal, timeoutMs: context.timeoutMs() };
        const answer = await outputs()?.answer({ aad, channelId, data }, caller);
        if (answer !== undefined) return answer;
        const { indices } = await enclave().readOutputsRequest({ aad, channelId, data });
        if (indices.length > MAX_REQUESTED_OUTPUTS) {
          throw new ConnectError("Request size exceeds limit", Code.InvalidArgument);
        }
        const response = await readingLedger(log, () => findOutputs(provider, indices));
        return await enclave().answerOutputs({ channelId, response });
      } catch (error) {
        if (remoteRefusalOf(error)?.code === "InvalidQuery") {
          throw new ConnectError("invalid request for outputs", Code.InvalidArgument);
        }
        throw attestationRefusal(error) ?? error;
      }
    },
  });
}

const NO_OUTPUT = {
  code: OUTPUT_CODES.doesNotExist,
  output: txOutCodec.defaultValue(),
  proof: membershipProofCodec.defaultValue(),
};

async function findOutputs(
  provider: Pick<BlockProvider, "latestBlock" | "provenTxOuts">,
  indices: readonly bigint[],
): Promise<GetOutputsResponse> {
  const latest = await provider.latestBlock();
  const found = await provider.provenTxOuts(indices);
  return {
    results: indices.map((index, i) => {
      const proven = found[i];
      if (proven === undefined) return { index, ...NO_OUTPUT };
      return { index, code: OUTPUT_CODES.exists, output: proven.txOut, proof: proven.proof };
    }),
    blockCount: latest.index + 1n,
    txOutCount: latest.cumulativeTxOutCount,
    latestBlockVersion: latest.version,
    maxBlockVersion: Math.max(latest.version, MAX_BLOCK_VERSION),
  };
}

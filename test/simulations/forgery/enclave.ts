import { makeOriginBlock } from "@mobilecoin-ts/ledger";
import type { BlockVersion } from "@mobilecoin-ts/transaction";
import { refusalOf } from "../../../packages/node/consensus/src/enclave/refusal-of.ts";
import type { Refusal } from "../../../packages/node/consensus/src/enclave-api/index.ts";
import { TestProgram, testPool } from "../../../packages/node/consensus/src/testing/test-program.ts";
import { BLOCK_INDEX, FEES } from "./draft.ts";
import { memoize } from "./openings.ts";
import type { Submission } from "./signer.ts";

const startEnclave = memoize(
  async (blockVersion: BlockVersion, fees: readonly (readonly [bigint, bigint])[]) => {
    const config = { fees: new Map(fees), governors: new Map(), blockVersion };
    const enclave = await TestProgram.start({ config }, { pool: testPool(1) });
    return { program: enclave.program, client: enclave.client() };
  },
);

function describeRefusal({ result, code }: Refusal): string {
  return result ?? code;
}

/** Returns the result that the enclave reports for an error. */
export function toEnclaveResult(error: unknown): string {
  return describeRefusal(refusalOf(error));
}

/**
 * Proposes transactions to a consensus enclave in this thread, and forms a block if it admits all of them. Returns each
 * one's error, or undefined if it was accepted. An error in block formation starts with `block: `.
 */
export async function submitToEnclave(submissions: readonly Submission[]): Promise<(string | undefined)[]> {
  const { context, block } = submissions[0]!;
  // Before version 2, a network can form blocks only if MOB is its only token.
  const fees = [...FEES].filter(
    ([id]) =>
      context.blockVersion >= 2 || id === 0n || submissions.some(({ tx }) => tx.prefix.feeTokenId === id),
  );
  const { program, client } = await startEnclave(context.blockVersion, fees);
  let stage = "";
  try {
    const txs = [];
    for (const { tx, context } of submissions) {
      const { locallyEncryptedTx } = await program.clientTxPropose(client.encrypt(tx));
      txs.push({ locallyEncryptedTx, proofs: context.rootProofs });
    }
    const outcomes = await program.txsAreWellFormed({ blockIndex: BLOCK_INDEX, txs });
    if (outcomes.every((outcome) => outcome.kind === "wellFormed")) {
      stage = "block: ";
      await program.formBlock({
        parent: { ...makeOriginBlock([]).block, index: block.index - 1n },
        transactions: outcomes.map(({ wellFormedEncryptedTx }, i) => ({
          wellFormedEncryptedTx,
          proofs: submissions[i]!.block.rootProofs,
        })),
        mintConfigTxs: [],
        mintTxs: [],
        rootElement: block.rootElement,
      });
    }
    return outcomes.map((outcome) =>
      outcome.kind === "refused" ? describeRefusal(outcome.refusal) : undefined,
    );
  } catch (error) {
    return submissions.map(() => stage + toEnclaveResult(error));
  }
}

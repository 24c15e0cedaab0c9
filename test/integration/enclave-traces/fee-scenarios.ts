import { feePriority, validateProven } from "@mobilecoin-ts/transaction";
import { findMinimumFee } from "@mobilecoin-ts/transaction/internal";
import { feeTask } from "../../../packages/node/consensus/src/enclave/fee-task.ts";
import { provenSummaryCodec } from "../../../packages/node/consensus/src/enclave/proven-summary.ts";
import { runOnWorker } from "../../../packages/node/consensus/src/enclave/task.ts";
import { DEFAULT_FEE_RECIPIENT } from "../../../packages/node/consensus/src/enclave/trusted-config.ts";
import { validationTask } from "../../../packages/node/consensus/src/enclave/validation.ts";
import { feeAmounts } from "../../../packages/node/consensus/src/fee-amounts.ts";
import type { ProvenTx } from "../../../packages/node/consensus/src/form-block.ts";
import { TestLedger } from "../../../packages/node/consensus/src/testing/test-ledger.ts";
import {
  TEST_INIT,
  TestProgram,
  testPool,
} from "../../../packages/node/consensus/src/testing/test-program.ts";
import { commitUnblinded } from "../../../packages/protocol/transaction/src/proofs/pedersen.ts";
import { groupByToken } from "../../../packages/protocol/transaction/src/tx/ring-ct-tokens.ts";
import type { Scenario, Scenarios } from "./execution-trace.ts";

const MOB = 0n;
const EUSD = 1n;
const LAST_TOKEN = 2n ** 64n - 1n;
const fees = new Map([
  [MOB, 400_000_000n],
  [EUSD, 2560n],
  [LAST_TOKEN, 128n],
]);
const { blockVersion } = TEST_INIT.config;

type Fee = readonly [tokenId: bigint, fee: bigint];

/** Runs the steps of a transaction's validation that handle its decoded fee. */
function acceptFee([tokenId, fee]: Fee) {
  const prefix = { outputs: [], fee, feeTokenId: tokenId, tombstoneBlock: 10n };
  const minimumFee = findMinimumFee(fees, tokenId)!;
  const { input } = validationTask;
  input.decode(input.encode({ blockIndex: 1n, version: blockVersion, minimumFees: [minimumFee], txs: [] }));
  validateProven(prefix, { blockIndex: 1n, blockVersion, minimumFee, rootProofs: [] }, []);
  groupByToken(tokenId, [{ tokenId }, { tokenId }]);
  commitUnblinded(fee, tokenId);
  const summary = provenSummaryCodec.encode({ prefix, keyImages: [], provenRoots: [] });
  return { ...provenSummaryCodec.decode(summary), priority: feePriority(fee, minimumFee) };
}

/** Traces fees from their validation to the fee outputs, without the transactions that carry them. */
function collect(...paid: Fee[]): Scenario {
  return async (trace) => {
    const { accepted, amounts } = await trace(async () => {
      const accepted = paid.map(acceptFee);
      const amounts = feeAmounts(accepted, fees);
      await runOnWorker(testPool(2), feeTask, {
        blockVersion,
        parentBlockId: new Uint8Array(32),
        recipient: DEFAULT_FEE_RECIPIENT,
        amounts,
        transactions: [],
      });
      return { accepted, amounts };
    });
    return `priorities ${accepted.map(({ priority }) => priority)}; totals ${amounts.map(({ amount }) => amount.value)}`;
  };
}

export const feeScenarios: Scenarios = {
  MOB: collect([MOB, 400_000_000n], [MOB, 400_000_000n]),
  eUSD: collect([EUSD, 2560n], [EUSD, 2560n]),
  "both tokens": collect([EUSD, 2580n], [MOB, 800_000_000n]),
  "large fees": collect([MOB, 10n ** 19n], [LAST_TOKEN, 2n ** 64n - 1n]),
};

const ledger = new TestLedger(4, [MOB, MOB, EUSD, LAST_TOKEN]);

/** Traces the whole enclave program, from the proposal of the payments to their block. */
function formBlockWith(...payments: ProvenTx[]): Scenario {
  const proofs = payments[0]!.rootProofs;
  return async (trace) => {
    const node = await TestProgram.start({ config: { ...TEST_INIT.config, fees } });
    const { program } = node;
    const client = node.client();
    const messages = payments.map(({ tx }) => client.encrypt(tx));
    const accepted = await trace(async () => {
      const proposed = await Promise.all(messages.map((message) => program.clientTxPropose(message)));
      const txs = proposed.map(({ locallyEncryptedTx }) => ({ locallyEncryptedTx, proofs }));
      const outcomes = await program.txsAreWellFormed({ blockIndex: 0n, txs });
      const wellFormed = outcomes.filter((outcome) => outcome.kind === "wellFormed");
      await program.formBlock({
        parent: ledger.parent,
        transactions: wellFormed.map(({ wellFormedEncryptedTx }) => ({ wellFormedEncryptedTx, proofs })),
        mintConfigTxs: [],
        mintTxs: [],
        rootElement: ledger.rootElement,
      });
      return wellFormed;
    });
    return `priorities ${accepted.map(({ context }) => context.priority)}`;
  };
}

export const consensusScenarios: Scenarios = {
  MOB: formBlockWith(ledger.payment(0), ledger.payment(1, 400_000_000_000n)),
  "eUSD and another token": formBlockWith(ledger.payment(2, 2560n), ledger.payment(3, 129n)),
};

import type { ValueRules } from "@mobilecoin-ts/scp";
import { type ConsensusValue, combineValues, compareConsensusValues } from "../messages/index.ts";
import type { MintManager } from "./mint-manager.ts";
import type { TxManager } from "./tx-manager.ts";

/** Returns the SCP value rules for a node, based on its ledger and cached transactions (04 section 2.6). */
export function nodeValueRules(txManager: TxManager, mintManager: MintManager): ValueRules<ConsensusValue> {
  return {
    compare: compareConsensusValues,
    isValid: (value) => {
      switch (value.kind) {
        case "txHash":
          return txManager.has(value.hash) && txManager.refusalOf(value.hash) === undefined;
        case "mintConfigTx":
          return mintManager.refusalOfMintConfigTx(value.tx) === undefined;
        case "mintTx":
          return mintManager.refusalOfMintTx(value.tx) === undefined;
      }
    },
    combine: (values) => combineNodeValues(values, txManager, mintManager),
  };
}

/** Combines nominated values into a ballot's values. Returns undefined if a transaction is missing (04 section 2.6). */
export function combineNodeValues(
  values: readonly ConsensusValue[],
  txManager: Pick<TxManager, "knownContext">,
  mintManager: Pick<MintManager, "configured">,
): readonly ConsensusValue[] | undefined {
  return combineValues(values, {
    txOf: (hash) => txManager.knownContext(hash),
    mintConfigOf: (tx) => mintManager.configured(tx)?.mintConfig,
  });
}

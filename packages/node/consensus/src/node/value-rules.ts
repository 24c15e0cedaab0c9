import type { ValueRules } from "@mobilecoin-ts/scp";
import { consensusEnclave } from "../enclave-api/index.ts";
import { type ConsensusValue, combineValues, compareConsensusValues } from "../messages/index.ts";
import type { MintManager } from "./mint-manager.ts";
import type { TxManager } from "./tx-manager.ts";

/** The maximum total size of a ballot's transactions and their proofs. The rest of the request is left for mints. */
const MAX_BLOCK_TX_BYTES = consensusEnclave.calls.formBlock.maxInput - 16 * 1024 * 1024;

/** Returns the SCP value rules for a node, based on its ledger and cached transactions (04 section 2.6). */
export function nodeValueRules(
  txManager: TxManager,
  mintManager: Pick<
    MintManager,
    "configured" | "remainingLimit" | "refusalOfMintConfigTx" | "refusalOfMintTx"
  >,
): ValueRules<ConsensusValue> {
  return {
    compare: compareConsensusValues,
    isValid: (value) => {
      switch (value.kind) {
        case "txHash":
          return txManager.has(value.hash) && txManager.refusalOf(value.hash) === undefined;
        case "mintConfigTx":
          // Nodes of release 0.12 and of the reference's 7 still nominate a configuration with a repeated entry. Ignoring
          // their messages would stop every network in which neither kind of node forms a quorum alone.
          return mintManager.refusalOfMintConfigTx(value.tx, { allowsRepeats: true }) === undefined;
        case "mintTx":
          return mintManager.refusalOfMintTx(value.tx) === undefined;
      }
    },
    combine: (values) => {
      const combined = combineNodeValues(values, txManager, mintManager);
      return combined && limitToBlock(combined, txManager);
    },
  };
}

/**
 * Returns the values without the last transactions if they exceed what the enclave accepts for one block. Any number of
 * leaders can contribute to a ballot, and no node of this implementation could form an oversized one.
 */
function limitToBlock(values: readonly ConsensusValue[], txManager: TxManager): readonly ConsensusValue[] {
  const lengthOf = txManager.measureProvenTxs();
  let bytes = 0;
  return values.filter((value) => {
    if (value.kind !== "txHash") return true;
    bytes += lengthOf(value.hash);
    return bytes <= MAX_BLOCK_TX_BYTES;
  });
}

/** Combines nominated values into a ballot's values. Returns undefined if a transaction is missing (04 section 2.6). */
export function combineNodeValues(
  values: readonly ConsensusValue[],
  txManager: Pick<TxManager, "knownContext">,
  mintManager: Pick<MintManager, "configured" | "remainingLimit">,
): readonly ConsensusValue[] | undefined {
  return combineValues(values, {
    txOf: (hash) => txManager.knownContext(hash),
    mintConfigOf: (tx) => mintManager.configured(tx)?.mintConfig,
    remainingMintLimit: (tokenId) => mintManager.remainingLimit(tokenId),
  });
}

import { mintTxFromApi } from "@mobilecoin-ts/transaction/mint";
import { converted, handleMintProposal } from "./mint-proposal.ts";
import type { ClientRpc, ClientServiceOptions } from "./options.ts";
import { requireServing } from "./serving.ts";

/** Handles `ProposeMintTx`, which proposes minting an amount of a token to a recipient. */
export function proposeMintTx(options: ClientServiceOptions): ClientRpc<"proposeMintTx"> {
  const { metrics, mintManager } = options;
  return (request, context) => {
    metrics.count("propose_mint_tx_initiated");
    requireServing(options, context);
    const tx = converted(() => mintTxFromApi(request));
    return handleMintProposal(
      options,
      { kind: "mintTx", tx },
      () => mintManager.refusalOfMintTx(tx),
      () => metrics.count("propose_mint_tx"),
    );
  };
}

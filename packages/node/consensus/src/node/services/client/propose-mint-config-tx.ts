import { mintConfigTxFromApi } from "@mobilecoin-ts/transaction/mint";
import { converted, handleMintProposal } from "./mint-proposal.ts";
import type { ClientRpc, ClientServiceOptions } from "./options.ts";
import { requireServing } from "./serving.ts";

/** Handles `ProposeMintConfigTx`, which proposes a change to who can mint a token. */
export function proposeMintConfigTx(options: ClientServiceOptions): ClientRpc<"proposeMintConfigTx"> {
  const { metrics, mintManager } = options;
  return (request, context) => {
    metrics.count("propose_mint_config_tx_initiated");
    requireServing(options, context);
    const tx = converted(() => mintConfigTxFromApi(request));
    return handleMintProposal(
      options,
      { kind: "mintConfigTx", tx },
      () => mintManager.refusalOfMintConfigTx(tx),
      () => metrics.count("propose_mint_config_tx"),
    );
  };
}

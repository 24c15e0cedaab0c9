import type { ConnectRouter } from "@connectrpc/connect";
import { ConsensusClientAPI } from "@mobilecoin-ts/wire/gen/consensus_client_pb";
import { clientTxPropose } from "./client-tx-propose.ts";
import { getNodeConfig } from "./get-node-config.ts";
import type { ClientServiceOptions } from "./options.ts";
import { proposeMintConfigTx } from "./propose-mint-config-tx.ts";
import { proposeMintTx } from "./propose-mint-tx.ts";

/** Registers `consensus_client.ConsensusClientAPI` (04 section 2.9.2). */
export function addClientService(router: ConnectRouter, options: ClientServiceOptions): void {
  router.service(ConsensusClientAPI, {
    clientTxPropose: clientTxPropose(options),
    proposeMintConfigTx: proposeMintConfigTx(options),
    proposeMintTx: proposeMintTx(options),
    getNodeConfig: getNodeConfig(options),
  });
}

import { silentLogger, startServer } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { addBlockchainService } from "../../../../packages/node/consensus/src/node/services/blockchain/blockchain-service.ts";
import { BLOCK_VERSION, type PayingChain } from "./paying-chain.ts";

/** Starts a consensus node that only serves the chain's height and block headers. */
export function startNode({ ledger }: Pick<PayingChain, "ledger">) {
  return startServer({
    listen: new ServiceUri("consensusClient", "insecure-mc://127.0.0.1:0/"),
    logger: silentLogger,
    routes: (router) =>
      addBlockchainService(router, {
        store: ledger,
        fees: new Map([[0n, 400n]]),
        blockVersion: BLOCK_VERSION,
        authenticate: () => undefined,
      }),
  });
}

import type { Transport } from "@connectrpc/connect";
import { LedgerClient } from "@mobilecoin-ts/fog/client";
import type { MemoryLedgerService } from "@mobilecoin-ts/fog/testing";
import type { Clock } from "@mobilecoin-ts/sdk";
import { FogNetwork, type FogNetworkOptions } from "@mobilecoin-ts/sdk/fog";
import { connectConsensus, type Nodes } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";

/** Runs one I/O operation for a simulated process. It can take time or fail, and the process can crash before or after it. */
export type Step = <T>(work: () => Promise<T>) => Promise<T>;

interface Servers extends Pick<FogNetworkOptions, "queryView" | "reports"> {
  readonly ledgerService: MemoryLedgerService;
  readonly nodes: Nodes;
}

/** Returns the SDK's Fog client, which checks proofs against the nodes' headers. View and ledger requests go through `call`. */
export function connectToFog(servers: Servers, call: Step, clock: Clock): FogNetwork {
  const { checkKeyImages, getOutputs, transport } = servers.ledgerService.services;
  return new FogNetwork({
    isDevnet: true,
    queryView: (...request) => call(() => servers.queryView(...request)),
    fogLedger: new LedgerClient({
      checkKeyImages: (...request) => call(() => checkKeyImages(...request)),
      getOutputs: (...request) => call(() => getOutputs(...request)),
      transport: routeThrough(call, transport),
    }),
    consensus: connectConsensus(servers.nodes),
    reports: servers.reports,
    clock,
  });
}

export const routeThrough = (call: Step, server: Transport): Transport => ({
  unary: (...request) => call(() => server.unary(...request)),
  stream: (...request) => call(() => server.stream(...request)),
});

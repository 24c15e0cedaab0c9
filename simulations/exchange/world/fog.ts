import type { Transport } from "@connectrpc/connect";
import { type EnclaveCall, LedgerClient, ReportSource } from "@mobilecoin-ts/fog/client";
import type { Clock, LedgerAccess } from "@mobilecoin-ts/sdk";
import { FogNetwork } from "@mobilecoin-ts/sdk/fog";
import type { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";

/** Runs one I/O operation for a simulated process. The process may crash before or after the operation. */
export type Step = <T>(work: () => Promise<T>) => Promise<T>;

/** Returns the network as a process that uses Fog sees it. Every request to Fog goes through `call`. */
export function connectToFog(
  { view, ledgerService, reports }: MemoryFogNetwork,
  nodes: LedgerAccess,
  call: Step,
  clock: Clock,
): FogNetwork {
  const { checkKeyImages, getOutputs, transport } = ledgerService.services;
  const toEnclave =
    (enclave: EnclaveCall): EnclaveCall =>
    (...request) =>
      call(() => enclave(...request));
  const toServer = (server: Transport): Transport => ({
    unary: (...request) => call(() => server.unary(...request)),
    stream: (...request) => call(() => server.stream(...request)),
  });
  return new FogNetwork({
    queryView: toEnclave(view.query),
    fogLedger: new LedgerClient({
      checkKeyImages: toEnclave(checkKeyImages),
      getOutputs: toEnclave(getOutputs),
      transport: toServer(transport),
    }),
    consensus: {
      propose: (tx, options) => nodes.propose(tx, options),
      async lastBlockInfo() {
        const { blockCount, blockVersion, minimumFees } = await nodes.networkState();
        return { blockIndex: blockCount - 1n, blockVersion, minimumFees };
      },
    },
    reports: new ReportSource({ ...reports.trust, connect: () => toServer(reports.transport) }),
    clock,
  });
}

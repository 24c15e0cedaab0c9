import type { ConnectRouter } from "@connectrpc/connect";
import { attestedAuth } from "@mobilecoin-ts/enclave/grpc";
import type { BlockProvider } from "@mobilecoin-ts/fog-blocks";
import type { ClientQueries } from "@mobilecoin-ts/fog-shards";
import type { Logger, RequestChecks } from "@mobilecoin-ts/service";
import { admission } from "./admission.ts";
import { addBlockService } from "./block-service.ts";
import { addKeyImageService } from "./key-image-service.ts";
import type { LedgerEnclave } from "./ledger-server.ts";
import type { ObliviousOutputs } from "./oblivious-outputs.ts";
import { addOutputService } from "./output-service.ts";
import { addTxOutService } from "./tx-out-service.ts";

/** The components that serve wallet requests. */
interface LedgerService extends AsyncDisposable {
  readonly enclave: LedgerEnclave;
  /** The handler for key image queries. */
  readonly queries: ClientQueries;
  readonly outputs: ObliviousOutputs | undefined;
}

export interface ClientServicesOptions {
  /** Returns the service, or throws if it has not started yet. */
  readonly service: () => LedgerService;
  readonly provider: BlockProvider;
  readonly checks: RequestChecks;
  readonly log: Logger;
}

/** Registers all wallet-facing services. Key image and output requests can share one session. */
export function addClientServices(rpc: ConnectRouter, options: ClientServicesOptions): void {
  const { service, provider, checks, log } = options;
  const admit = admission(checks);
  const auth = attestedAuth({
    ...checks,
    context: "client_auth",
    accept: (request) => service().queries.accept(request),
    log,
  });
  const query: ClientQueries["query"] = async (...call) => {
    // Wallets choose their mixins from the outputs that a key image response counts.
    await service().outputs?.catchUp();
    return service().queries.query(...call);
  };
  const outputs = () => service().outputs;
  addKeyImageService(rpc, { query, auth, admit });
  addOutputService(rpc, { enclave: () => service().enclave, outputs, provider, auth, admit, log });
  addBlockService(rpc, { provider, admit, log });
  addTxOutService(rpc, { provider, admit, log });
}

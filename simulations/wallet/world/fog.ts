import type { Transport } from "@connectrpc/connect";
import { type EnclaveCall, LedgerClient } from "@mobilecoin-ts/fog/client";
import { MemoryLedgerService } from "@mobilecoin-ts/fog/testing";
import type { Clock, FogAccess, LedgerAccess } from "@mobilecoin-ts/sdk";
import { FogNetwork } from "@mobilecoin-ts/sdk/fog";
import type { Faults } from "./faults.ts";
import { FOG_RESOLVER } from "./fog-resolver.ts";
import { FogView } from "./fog-view.ts";
import type { Ledger } from "./ledger.ts";
import type { RemoteCall } from "./remote-call.ts";

/** The Fog view and Fog ledger services, each of which can lag behind the ledger. */
export class Fog {
  readonly #view = new FogView();
  readonly #service = new MemoryLedgerService();
  readonly #ledger: Ledger;
  readonly #faults: Faults;
  #viewHeight = 0;
  #serviceHeight = 0;

  constructor(ledger: Ledger, faults: Faults) {
    this.#ledger = ledger;
    this.#faults = faults;
  }

  /** Passes new blocks to each service that is not currently lagging. */
  catchUp(): void {
    const { blocks } = this.#ledger;
    if (!this.#faults.occurs("lag")) {
      for (const block of blocks.slice(this.#viewHeight)) {
        this.#view.append(block, this.#faults.occurs("fogMissedBlock"));
      }
      this.#viewHeight = blocks.length;
    }
    if (!this.#faults.occurs("lag")) {
      for (const block of blocks.slice(this.#serviceHeight))
        this.#service.append(block.outputs, block.keyImages);
      this.#serviceHeight = blocks.length;
    }
    if (this.#faults.occurs("fogRestart")) this.#view.restart();
  }

  /** Returns the network as a Fog wallet sees it. Every request goes through `call`. */
  connect(nodes: LedgerAccess, call: RemoteCall, clock: Clock): FogAccess {
    const { checkKeyImages, getOutputs, transport: direct } = this.#service.services;
    const remote =
      (enclave: EnclaveCall): EnclaveCall =>
      (request, options) =>
        call(() => enclave(request, options));
    const transport: Transport = {
      unary: (...request) => call(() => direct.unary(...request)),
      stream: (...request) => call(() => direct.stream(...request)),
    };
    return new FogNetwork({
      queryView: remote(async ({ plaintext, aad }) => this.#view.query(plaintext, aad)),
      fogLedger: new LedgerClient({
        checkKeyImages: remote(checkKeyImages),
        getOutputs: remote(getOutputs),
        transport,
      }),
      consensus: {
        propose: (tx, options) => nodes.propose(tx, options),
        async lastBlockInfo() {
          const { blockCount, blockVersion, minimumFees } = await nodes.networkState();
          return { blockIndex: blockCount - 1n, blockVersion, minimumFees };
        },
      },
      reports: { resolverFor: async () => FOG_RESOLVER },
      clock,
    });
  }
}

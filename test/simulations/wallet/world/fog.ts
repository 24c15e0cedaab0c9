import type { EnclaveCall, HeldResponse } from "@mobilecoin-ts/fog/client";
import { MemoryLedgerService } from "@mobilecoin-ts/fog/testing";
import { abortable } from "@mobilecoin-ts/runtime";
import type { Clock } from "@mobilecoin-ts/sdk";
import type { FogNetwork } from "@mobilecoin-ts/sdk/fog";
import type { TxOut } from "@mobilecoin-ts/transaction";
import type { HeldRequest } from "../../../../packages/wallet/sdk/src/network/block-watcher.ts";
import type { Nodes } from "../../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { connectToFog, type Step } from "../../../testkit/network/fog-connection.ts";
import type { FuzzRandom } from "../../fuzz/random.ts";
import type { Faults } from "./faults.ts";
import { UNRELIABLE_COIN } from "./fixtures.ts";
import { FOG_RESOLVER } from "./fog-resolver.ts";
import { FogView } from "./fog-view.ts";
import type { Ledger } from "./ledger.ts";
import { CHAIN_ID, REPORT_SIGNER } from "./report-signers.ts";

/** The parts of `World` that Fog uses. */
interface Surroundings {
  readonly ledger: Ledger;
  readonly faults: Faults;
  readonly random: FuzzRandom;
  log(actor: string, text: string): void;
}

type WaitRequest = Parameters<HeldRequest>[0];

/** The delays of a late record, in blocks. The last one outlasts every run. */
const RECORD_DELAYS = [1n, 2n, 5n, 12n, 1_000_000n];
const MAX_OUTAGE_BLOCKS = 8;

/** The Fog view and Fog ledger services, each of which can lag behind the ledger. */
export class Fog {
  readonly #view = new FogView();
  readonly #service = new MemoryLedgerService();
  readonly #world: Surroundings;
  #viewHeight = 0;
  #serviceHeight = 0;
  #outage: { readonly endsAt: number; readonly losesKey: boolean } | undefined;
  #advanced = Promise.withResolvers<void>();

  constructor(world: Surroundings) {
    this.#world = world;
  }

  /** Passes new blocks to each service that is not currently lagging. */
  catchUp(): void {
    const { ledger, faults } = this.#world;
    const { blocks } = ledger;
    if (!faults.occurs("lag")) this.#ingest();
    if (!faults.occurs("lag")) {
      for (const block of blocks.slice(this.#serviceHeight))
        this.#service.append(block.outputs, block.keyImages, block.signedAt);
      this.#serviceHeight = blocks.length;
    }
    if (faults.occurs("fogRestart")) this.#view.restart();

    this.#advanced.resolve();
    this.#advanced = Promise.withResolvers();
  }

  #ingest(): void {
    const { ledger, faults, random } = this.#world;
    const { blocks } = ledger;
    this.#outage ??= this.#chooseOutage();
    const { endsAt = 0, losesKey = false } = this.#outage ?? {};
    if (faults.isActive && blocks.length < endsAt) return;
    this.#outage = undefined;

    const chooseDelay = (txOut: TxOut) =>
      txOut === UNRELIABLE_COIN && faults.occurs("lateRecord") ? random.pick(RECORD_DELAYS) : 0n;
    for (const block of blocks.slice(this.#viewHeight))
      this.#view.append(block, losesKey || faults.occurs("fogMissedBlock"), chooseDelay);
    this.#viewHeight = blocks.length;
    if (losesKey) this.#view.restart();
  }

  #chooseOutage() {
    const world = this.#world;
    const losesKey = world.faults.occurs("lostIngressKey");
    if (!losesKey && !world.faults.occurs("ingestOutage")) return undefined;
    const endsAt = world.ledger.blocks.length + 1 + world.random.below(MAX_OUTAGE_BLOCKS);
    world.log("fog", `ingest ${losesKey ? "loses its key and " : ""}stops until there are ${endsAt} blocks`);
    return { endsAt, losesKey };
  }

  /** Responds once Fog view has a block beyond the request's count. */
  async holdViewRequest({ blockCount }: WaitRequest, signal: AbortSignal): Promise<HeldResponse> {
    while (this.#viewHeight <= blockCount) await abortable(this.#advanced.promise, signal);
    return { blockCount: BigInt(this.#viewHeight), hasContents: false, blocks: [], chain: [] };
  }

  /** Responds once Fog ledger has a block beyond the request's count, with the signed contents if they are small. */
  async holdLedgerRequest(request: WaitRequest, signal: AbortSignal): Promise<HeldResponse> {
    while (this.#serviceHeight <= request.blockCount) await abortable(this.#advanced.promise, signal);
    if (request.wantsContents === true) return this.#service.announce(request, CHAIN_ID, REPORT_SIGNER);
    return { blockCount: BigInt(this.#serviceHeight), hasContents: false, blocks: [], chain: [] };
  }

  /** Returns the network as a Fog wallet sees it. Every request goes through `call`. */
  connect(nodes: Nodes, call: Step, clock: Clock): FogNetwork {
    const queryView: EnclaveCall = async ({ plaintext, aad }) => this.#view.query(plaintext, aad);
    const reports = { resolverFor: async () => FOG_RESOLVER };
    return connectToFog({ queryView, ledgerService: this.#service, reports, nodes }, call, clock);
  }
}

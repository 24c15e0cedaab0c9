import type { PublicAddress } from "@mobilecoin-ts/account";
import type { FogError } from "@mobilecoin-ts/fog";
import { ReportSource } from "@mobilecoin-ts/fog/client";
import { MemoryLedgerService, MemoryReports, MemoryView } from "@mobilecoin-ts/fog/testing";
import { systemClock } from "@mobilecoin-ts/runtime";
import { encryptFogHint, type FogResolver, type TxOut } from "@mobilecoin-ts/transaction";
import { FogNetwork, type FogNetworkOptions } from "../fog/fog-network.ts";
import type { LedgerAccess } from "../network/ledger-access.ts";
import { MemoryLedger } from "./memory-ledger.ts";

/** Simulated nodes must serve headers, because `FogNetwork` otherwise skips the check of a proof's root. */
export type Nodes = LedgerAccess & Pick<MemoryLedger, "readLedgerSizes">;

export const connectConsensus = (nodes: Nodes): FogNetworkOptions["consensus"] => ({
  propose: (tx, options) => nodes.propose(tx, options),
  async lastBlockInfo() {
    const { blockCount, blockVersion, minimumFees } = await nodes.networkState();
    return { blockIndex: blockCount - 1n, blockVersion, minimumFees };
  },
  readLedgerSizes: (offset, limit) => nodes.readLedgerSizes(offset, limit),
});

/** An in-memory ledger with a Fog service that follows it. Wallets can sync from either the ledger or Fog. */
export class MemoryFogNetwork extends MemoryLedger {
  readonly view = new MemoryView();
  readonly ledgerService = new MemoryLedgerService();
  readonly reports: MemoryReports;
  readonly fog: FogNetwork;
  /** The problems that wallets reported through `onProblem`. */
  readonly problems: FogError[] = [];
  /** Whether new blocks are withheld from Fog view and Fog ledger until `feed` delivers them. */
  isHeldBack = false;
  /** If set, it is called instead of each delay in which `fog` waits for Fog ledger to catch up. */
  onWait: (() => void) | undefined;
  readonly #held = { view: [] as (() => void)[], ledger: [] as (() => void)[] };

  private constructor(reports: MemoryReports) {
    super();
    this.reports = reports;
    this.fog = new FogNetwork({
      isDevnet: true,
      queryView: (...call) => this.view.query(...call),
      fogLedger: this.ledgerService.client,
      consensus: connectConsensus(this),
      reports: new ReportSource({ ...reports.trust, connect: () => reports.transport }),
      onProblem: (problem) => this.problems.push(problem),
      clock: {
        ...systemClock,
        sleep: async (ms, signal) =>
          this.onWait === undefined ? systemClock.sleep(ms, signal) : this.onWait(),
      },
    });
  }

  static async create(): Promise<MemoryFogNetwork> {
    const network = new MemoryFogNetwork(await MemoryReports.create());
    await network.publishKey(2n ** 40n);
    return network;
  }

  fogResolver(addresses: readonly PublicAddress[], tombstoneBlock: bigint): Promise<FogResolver> {
    return this.fog.fogResolver(addresses, tombstoneBlock);
  }

  override append(outputs: readonly TxOut[], keyImages: readonly Uint8Array[] = []): bigint {
    const index = super.append(outputs, keyImages);
    const timestamp = this.readTime();
    this.#held.view.push(() => this.view.append(outputs, timestamp));
    this.#held.ledger.push(() => this.ledgerService.append(outputs, keyImages, timestamp));
    if (!this.isHeldBack) {
      this.feed("view");
      this.feed("ledger");
    }
    return index;
  }

  /** Delivers up to `count` withheld blocks to Fog view or Fog ledger. */
  feed(service: "view" | "ledger", count = Number.POSITIVE_INFINITY): void {
    for (const give of this.#held[service].splice(0, count)) give();
  }

  override hintFor(address: PublicAddress): Uint8Array {
    return encryptFogHint(this.view.ingressPublicKey, address);
  }

  /** Publishes the current ingress key on the report server, valid until block `expiry`. */
  async publishKey(expiry: bigint): Promise<void> {
    this.reports.reports = [await this.reports.reportOf(this.view.ingressPublicKey.encode(), expiry)];
  }
}

import { Code, ConnectError } from "@connectrpc/connect";
import type { PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { ReportSource } from "@mobilecoin-ts/fog/client";
import { pause } from "@mobilecoin-ts/runtime";
import {
  type Clock,
  type FogAccess,
  type LedgerAccess,
  type ProposeOutcome,
  type ScannedBlock,
  SdkError,
} from "@mobilecoin-ts/sdk";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { fakeFogHint, keyImagesOf, type Tx, type TxOut } from "@mobilecoin-ts/transaction";
import type {
  MemoryFogNetwork,
  Nodes,
} from "../../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import type { LedgerEntry } from "../../../testkit/bookkeeper/read-ledger.ts";
import { connectToFog, routeThrough, type Step } from "../../../testkit/network/fog-connection.ts";
import { connectVerified } from "../../../testkit/network/verified-blocks.ts";
import type { FuzzRandom } from "../../fuzz/random.ts";
import type { Setup } from "../setup.ts";
import { ArchiveLedger } from "./archive-ledger.ts";
import { Ledger } from "./ledger.ts";
import { corruptFog, corruptLookups } from "./lying-fog.ts";
import { TOKENS } from "./parties.ts";

const NODES = 3;
const BLOCK_INTERVAL_MS = 1_000;
const MAX_QUORUM_DELAY_MS = 3_000;
export const LOWEST_MINIMUM_FEE = 100;
export const HIGHEST_MINIMUM_FEE = 199;

/** The odds of each fault, as 1 in N calls or blocks. */
const ODDS = {
  unreachable: 12,
  slow: 6,
  requestLost: 10,
  answerLost: 6,
  /** A node reports a rejection, but forwards the transaction. */
  liesAboutRefusal: 12,
  /** A node accepts a transaction and drops it. */
  forgets: 8,
  /** A node reports blocks that it does not have. */
  boasts: 10,
  /** A node receives a block late. */
  lags: 3,
  /** A node restarts with fewer blocks. */
  restarts: 15,
  feeChanges: 12,
  /** Of two conflicting transactions, the later one enters the block. */
  reorders: 3,
  /** The archive publishes a block late. */
  archiveLags: 3,
  /** Fog view receives a block late. */
  fogViewLags: 3,
  /** Fog ledger receives a block late. */
  fogLedgerLags: 3,
  /** Fog ingest restarts, which changes every user's search keys. */
  fogRestarts: 60,
  fogUnreachable: 40,
  /** Fog lies only to a service that verifies blocks. */
  fogInvents: 3,
  fogAlters: 10,
  fogWithholds: 3,
  /** A wallet service response is lost before it reaches the exchange. */
  apiResponseLost: 6,
  /** A payment request times out, and reaches the wallet service after its withdrawal is closed or after a restore. */
  apiRequestDelayed: 5,
};

type Fault = keyof typeof ODDS;
export type Faults = Partial<Record<Fault, number>>;

/** A simulated network whose nodes lag, restart, lose requests and send false responses. It does not verify proofs. */
export class UnreliableNetwork {
  readonly ledger: Ledger;
  /** The Fog services, if the wallet service uses them instead of a ledger. */
  readonly fog: MemoryFogNetwork | undefined;
  /** The wallet service's local ledger, if it syncs one. */
  readonly archive: ArchiveLedger | undefined;
  readonly verifiesBlocks: boolean;
  readonly faults: Faults = {};
  /** Whether faults are injected. */
  isFaulty = false;
  /** The transactions that the nodes have accepted and dropped. While this is set, they drop every transaction. */
  dropped: Tx[] | undefined;
  /** The block that the archive of verified blocks lacks. */
  missingBlock: bigint | undefined;
  readonly #clock: Clock;
  readonly #random: FuzzRandom;
  readonly #heights = Array<bigint>(NODES).fill(0n);
  #pool: Tx[] = [];
  #incoming: LedgerEntry[] = [];

  constructor(clock: Clock, random: FuzzRandom, kind: Setup["network"], fog: MemoryFogNetwork | undefined) {
    this.ledger = new Ledger(fog ?? new MemoryLedger());
    this.archive = kind === "archive" ? new ArchiveLedger(this.ledger) : undefined;
    // A restored service counts only the blocks that were signed after its start.
    if (this.archive === undefined) this.ledger.chain.readTime = () => BigInt(Date.now()) / 1000n;
    this.fog = fog;
    if (fog !== undefined) fog.isHeldBack = true;
    this.verifiesBlocks = kind === "verified";
    if (fog !== undefined && this.verifiesBlocks) corruptFog(fog, (lie) => this.fails(lie));
    this.#clock = clock;
    this.#random = random;
    this.setMinimumFee(LOWEST_MINIMUM_FEE);
  }

  /** Adds a payment from another wallet to the next block. */
  receive(outputs: readonly TxOut[], keyImages: readonly Uint8Array[] = []): void {
    this.#incoming.push({ outputs, keyImages });
  }

  /** Returns the Fog hint that a payer puts into an output to an address. */
  hintFor(address: PublicAddress): Uint8Array {
    return address.fogReportUrl === "" ? fakeFogHint() : this.ledger.chain.hintFor(address);
  }

  /** Proposes a transaction without going through the wallet service. */
  broadcast(tx: Tx): void {
    this.#pool.push(tx);
  }

  /** Closes a block every second until `signal` aborts. */
  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await pause(this.#clock, BLOCK_INTERVAL_MS, signal);
      this.closeBlock();
    }
  }

  closeBlock(): void {
    const entries = this.#incoming;
    const used = new Set(entries.flatMap(({ keyImages }) => keyImages.map((key) => bytesToHex(key))));
    if (this.fails("reorders")) this.#pool.reverse();
    for (const tx of this.#pool) {
      const { outputs, fee, feeTokenId } = tx.prefix;
      const keyImages = keyImagesOf(tx.signature);
      const keys = [...keyImages, ...outputs.map(({ publicKey }) => publicKey)].map((key) => bytesToHex(key));
      if (this.ledger.chain.refusalOf(tx) !== undefined || keys.some((key) => used.has(key))) continue;
      for (const key of keys) used.add(key);
      entries.push({ outputs, keyImages, fee: { value: fee, tokenId: feeTokenId } });
    }
    this.#pool = [];
    this.#incoming = [];
    this.ledger.addBlock(entries);
    for (const [node, height] of this.#heights.entries()) {
      if (this.fails("restarts")) this.#heights[node] = height > 3n ? height - 3n : height;
      else if (!this.fails("lags")) this.#heights[node] = this.ledger.blockCount;
    }
    if (this.archive !== undefined && !this.fails("archiveLags")) this.archive.download();
    if (this.fog !== undefined) {
      if (!this.fails("fogViewLags")) this.fog.feed("view");
      if (!this.fails("fogLedgerLags")) this.fog.feed("ledger");
      if (this.fails("fogRestarts")) this.fog.view.restart();
    }
    if (this.fails("feeChanges"))
      this.setMinimumFee(LOWEST_MINIMUM_FEE + this.#random.below(HIGHEST_MINIMUM_FEE - LOWEST_MINIMUM_FEE));
  }

  /** Returns the network as one process sees it. */
  accessFor(step: Step, clock: Clock): LedgerAccess | FogAccess {
    const nodes = this.#connectToNodes(step);
    if (this.archive !== undefined)
      return this.archive.connect(nodes, step, clock, this.#random.below(MAX_QUORUM_DELAY_MS));
    const call: Step = (request) =>
      step(async () => {
        if (this.fails("fogUnreachable")) throw new ConnectError("Fog does not respond", Code.Unavailable);
        return request();
      });
    if (this.fog === undefined) return nodes;
    const { view, ledgerService, reports: server } = this.fog;
    const reports = new ReportSource({
      ...server.trust,
      connect: () => routeThrough(call, server.transport),
    });
    const fog = connectToFog({ queryView: view.query, ledgerService, reports, nodes }, call, clock);
    if (!this.verifiesBlocks) return fog;
    // A gift claim needs several correct lookups in a row, so they are all correct during every fourth block.
    const lying = corruptLookups(fog, (lie) => this.ledger.blockCount % 4n !== 0n && this.fails(lie));
    return connectVerified(this.fog, lying, {
      clock,
      call: step,
      lacksBlock: (index) => index === this.missingBlock,
    });
  }

  #connectToNodes(step: Step): Nodes {
    const { ledger } = this;
    const request = <T>(respond: (height: bigint) => T | Promise<T>) =>
      step(async () => respond(await this.#reachNode()));
    return {
      networkState: () =>
        request(async (height) => ({
          ...(await ledger.chain.networkState()),
          blockCount: height + (this.fails("boasts") ? 2n : 0n),
        })),
      blocks: (from, to) => this.#blocks(step, from, to),
      readLedgerSizes: (offset, limit) =>
        request((height) => ledger.chain.readLedgerSizes(offset, Math.min(limit, Number(height - offset)))),
      provenTxOuts: (indices) => request(() => ledger.chain.provenTxOuts(indices)),
      // A real wallet service responds to these queries from its own copy of the ledger.
      spentIn: (keyImage) => step(async () => ledger.blockOfKeyImage(keyImage)),
      txOutIndex: (publicKey) => step(async () => ledger.indexOfOutput(publicKey)),
      propose: (tx) => request(() => this.#propose(tx)),
    };
  }

  /** Returns whether to inject a fault now, and counts the fault if so. */
  fails(fault: Fault): boolean {
    if (!this.isFaulty || !this.#random.once(ODDS[fault])) return false;
    this.faults[fault] = (this.faults[fault] ?? 0) + 1;
    return true;
  }

  async *#blocks(step: Step, from: bigint, to: bigint): AsyncGenerator<ScannedBlock> {
    const height = await step(() => this.#reachNode());
    for await (const block of this.ledger.chain.blocks(from, to < height ? to : height)) {
      yield block;
      await step(async () => undefined);
    }
  }

  /** Returns the block count of a random node. */
  async #reachNode(): Promise<bigint> {
    if (this.fails("slow")) await this.#clock.sleep(this.#random.below(200));
    if (this.fails("unreachable"))
      throw new SdkError("NodeUnavailable", "no node responds", { retryable: true, data: { taken: "no" } });
    return this.#random.pick(this.#heights);
  }

  #propose(tx: Tx): ProposeOutcome {
    if (this.fails("requestLost")) throw new Error("the request was lost");
    const rejection = this.ledger.chain.refusalOf(tx);
    if (rejection === undefined && !this.fails("forgets")) (this.dropped ?? this.#pool).push(tx);
    if (this.fails("answerLost")) throw new Error("the response was lost");
    if (rejection !== undefined) return { accepted: false, result: rejection, message: rejection };
    if (this.fails("liesAboutRefusal"))
      return { accepted: false, result: "InvalidRangeProof", message: "a false rejection" };
    return { accepted: true, blockCount: this.ledger.blockCount };
  }

  setMinimumFee(fee: number): void {
    this.ledger.chain.minimumFees = new Map(TOKENS.map((tokenId) => [tokenId, BigInt(fee)]));
  }
}

import { join } from "node:path";
import { type BlockData, type DcapEvidence, dcapEvidenceCodec, signBlock } from "@mobilecoin-ts/ledger";
import { NetworkStateTracker } from "@mobilecoin-ts/ledger-sync";
import { MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { VirtualClock } from "@mobilecoin-ts/service/internal/virtual-clock";
import { vi } from "vitest";
import { formBlock } from "../../form-block.ts";
import type { ConsensusMessage } from "../../messages/index.ts";
import { MintManager } from "../mint-manager.ts";
import { NodeMetrics } from "../node-metrics.ts";
import { ForkCheck } from "../peers/fork-check.ts";
import type { PeerNetwork } from "../peers/peer-network.ts";
import { TxManager } from "../tx-manager.ts";
import { VoteDatabase } from "../votes/vote-database.ts";
import { ByzantineLedger, type ByzantineLedgerOptions } from "../worker/byzantine-ledger.ts";
import { SignerCheck } from "../worker/signer-check.ts";
import { TEST_RULES } from "./test-mints.ts";
import { reliesOn, testNode } from "./test-nodes.ts";
import { TestStore } from "./test-store.ts";
import { findAllWellFormed } from "./tx-context.ts";

/** The size reported for every test message, in bytes. */
const LENGTH = 300;

export const TEST_EVIDENCE: DcapEvidence = dcapEvidenceCodec.decode(new Uint8Array(0));

export interface TestWorkerOptions {
  /** The directory of the votes. By default, it is a new one. */
  readonly votes?: string;
  readonly blockRules?: string;
  readonly haltAtBlock?: bigint;
  readonly lostVotes?: ByzantineLedgerOptions["lostVotes"];
}

/** The worker of node `a`, with its dependencies mocked. Its quorum set defaults to node `b`. */
export class TestWorker implements AsyncDisposable {
  readonly clock = new VirtualClock(1_700_000_000_000);
  readonly ledger: TestStore;
  readonly txManager: TxManager;
  readonly signerCheck: SignerCheck;
  readonly forkCheck: ForkCheck;
  readonly votes: VoteDatabase;
  readonly metrics = new MetricsRegistry();
  readonly worker: ByzantineLedger;
  readonly broadcast = vi.fn<PeerNetwork["broadcast"]>();
  /** A mock that never resolves, as if no peer responded. */
  readonly fetchTxs = vi.fn<PeerNetwork["fetchTxs"]>(() => new Promise(() => {}));
  readonly catchUp = vi.fn<ByzantineLedgerOptions["ledgerSync"]["attempt"]>();
  readonly onBlock = vi.fn<NonNullable<ByzantineLedgerOptions["onBlock"]>>();
  readonly onFatal = vi.fn<ByzantineLedgerOptions["onFatal"]>();
  /** Forms blocks of mints and mint configurations. */
  readonly formBlock = vi.fn<ByzantineLedgerOptions["enclave"]["formBlock"]>(
    async ({ parent, rootElement, mintConfigTxs, mintTxs }) => {
      const formed = formBlock(parent, { transactions: [], mintConfigTxs, mintTxs }, rootElement, TEST_RULES);
      return { ...formed, signature: signBlock(formed.block, testNode("a").seed, 0n) };
    },
  );

  constructor(
    blocks: readonly BlockData[],
    quorumSet = reliesOn(testNode("b")),
    options: TestWorkerOptions = {},
  ) {
    this.ledger = new TestStore(blocks);
    const { store } = this.ledger;
    this.txManager = new TxManager(
      {
        txsAreWellFormed: findAllWellFormed,
        txsForPeer: () => Promise.reject(new Error("no peer should request transactions")),
      },
      store,
    );
    const localNode = testNode("a");
    const network = new NetworkStateTracker({ localNode, quorumSet });
    const metrics = new NodeMetrics(this.metrics);
    this.forkCheck = new ForkCheck({ store, quorumSet, log: silentLogger, metrics });
    this.votes = new VoteDatabase({
      directory: options.votes ?? join(store.folder, "votes"),
      originId: store.block(0n).id,
      create: quorumSet.members.length > 0,
    });
    this.signerCheck = new SignerCheck({
      dialled: new Set([testNode("b").responderId]),
      quorumSet,
      network,
      graceMs: 10_000,
      log: silentLogger,
      metrics,
    });
    this.worker = new ByzantineLedger({
      localNode,
      quorumSet,
      messageSigningSeed: localNode.seed,
      store,
      voteDisk: this.votes,
      blockRules: options.blockRules ?? "",
      haltAtBlock: options.haltAtBlock,
      lostVotes: options.lostVotes ?? { reason: undefined },
      enclave: { formBlock: this.formBlock },
      evidence: { get: async () => TEST_EVIDENCE },
      forkCheck: this.forkCheck,
      txManager: this.txManager,
      mintManager: new MintManager(store, TEST_RULES.governors, TEST_RULES.blockVersion),
      network,
      signerCheck: this.signerCheck,
      quorum: { hasQuorum: true, hasQuorumWithout: () => false },
      ledgerSync: { attempt: this.catchUp },
      peers: { broadcast: this.broadcast, fetchTxs: this.fetchTxs },
      metadataOf: () => blocks[0]!.metadata!,
      clock: this.clock,
      log: silentLogger,
      metrics,
      onBlock: this.onBlock,
      onFatal: this.onFatal,
    });
  }

  /** Delivers a message from the node with the specified letter. */
  receive(message: ConsensusMessage, from = "b"): void {
    this.worker.receive(message, testNode(from).responderId, LENGTH);
  }

  /** Delivers a duplicate of an earlier message. */
  receiveAgain(message: ConsensusMessage, from: string): void {
    this.worker.receiveAgain(message, testNode(from).responderId, LENGTH);
  }

  /** Waits until the worker is idle. Its requests to other components may still be pending. */
  async idle(): Promise<void> {
    await this.clock.paused();
  }

  /** Advances the clock until the expectations pass. It skips one pause per check, so it misses no state between them. */
  advanceUntil(expectations: () => void): Promise<void> {
    return vi.waitFor(
      () => {
        try {
          expectations();
        } catch (error) {
          this.clock.skipPause();
          throw error;
        }
      },
      { timeout: 60_000, interval: 1 },
    );
  }

  /** Returns whether a message was relayed, which the worker does for every message that it processes. */
  hasTaken(message: ConsensusMessage): boolean {
    return this.broadcast.mock.calls.some(([sent]) => sent === message);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.worker.close();
    this.votes[Symbol.dispose]();
    await this.ledger[Symbol.asyncDispose]();
  }
}

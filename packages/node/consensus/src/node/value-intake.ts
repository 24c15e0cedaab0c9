import { releaseBytes } from "@mobilecoin-ts/crypto";
import type { Clock } from "@mobilecoin-ts/runtime";
import type { NodeId } from "@mobilecoin-ts/wire";
import type { TxContext } from "../enclave-api/index.ts";
import type { ConsensusValue, TxProposeAad } from "../messages/index.ts";
import { EarlyTxs } from "./early-txs.ts";
import { NodeError } from "./error.ts";
import type { NodeLog } from "./node-log.ts";
import type { NodeMetrics } from "./node-metrics.ts";
import type { Peers } from "./peers/peers.ts";
import type { TxManager } from "./tx-manager.ts";
import type { ByzantineLedger } from "./worker/byzantine-ledger.ts";

export interface ValueIntakeOptions {
  readonly txManager: Pick<TxManager, "insert">;
  readonly worker: Pick<ByzantineLedger, "submit">;
  readonly peers: Pick<Peers, "broadcastTx">;
  readonly clock: Clock;
  readonly log: NodeLog;
  readonly metrics: Pick<NodeMetrics, "countRejection">;
}

/** Routes values from clients and peers into consensus. */
export class ValueIntake {
  readonly #options: ValueIntakeOptions;
  readonly #early: EarlyTxs<TxProposeAad | undefined>;
  /** The submissions waiting for `release`, or undefined if the intake is not on hold. */
  #held: Parameters<ValueIntake["submit"]>[] | undefined;

  constructor(options: ValueIntakeOptions) {
    this.#options = options;
    this.#early = new EarlyTxs(options.clock);
  }

  /**
   * Submits a validated value to the worker, and broadcasts it to peers if it is a transaction.
   *
   * @param origin The node to which a client submitted the value, or undefined for this node.
   */
  submit(value: ConsensusValue, origin?: NodeId, relayedBy?: string): void {
    if (this.#held !== undefined) {
      this.#held.push([value, origin, relayedBy]);
      return;
    }
    const { peers, worker, clock } = this.#options;
    if (value.kind === "txHash") peers.broadcastTx(value.hash, origin, relayedBy);
    worker.submit([value], origin === undefined ? clock.now() : undefined);
  }

  /** Buffers submitted values until `release` is called. */
  hold(): void {
    this.#held ??= [];
  }

  release(): void {
    const held = this.#held ?? [];
    this.#held = undefined;
    for (const submission of held) this.submit(...submission);
  }

  /** Validates and submits a transaction from a peer, and then frees its bytes. It never throws. */
  async acceptFromPeer(context: TxContext, route: TxProposeAad | undefined): Promise<void> {
    try {
      await this.#options.txManager.insert(context);
      releaseBytes(context.locallyEncryptedTx);
      this.submit({ kind: "txHash", hash: context.txHash }, route?.originNode, route?.relayedBy);
    } catch (error) {
      if (error instanceof NodeError && error.result === "LedgerTxOutIndexOutOfBounds") {
        this.#early.keep(context, route);
      } else {
        if (error instanceof NodeError && error.result !== undefined) {
          this.#options.metrics.countRejection(error.result);
        }
        this.#options.log.info({ err: error }, "rejected a transaction from a peer");
      }
    }
  }

  /** Removes and returns a transaction that arrived before a block that it depends on. */
  takeEarly(txHash: Uint8Array): TxContext | undefined {
    return this.#early.remove(txHash);
  }

  /** Retries the transactions that arrived before a block that they depend on. */
  retryEarly(): void {
    for (const { context, route } of this.#early.take()) void this.acceptFromPeer(context, route);
  }
}

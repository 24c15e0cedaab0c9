import { createClient } from "@connectrpc/connect";
import type { VerifiedEvidence } from "@mobilecoin-ts/attestation";
import {
  AttestedConnection,
  type AttestedConnectionOptions,
  isSessionLost,
  lastBlockInfoOf,
} from "@mobilecoin-ts/connection";
import { pause, systemClock } from "@mobilecoin-ts/runtime";
import { type BlockIndex, type Tx, txCodec } from "@mobilecoin-ts/transaction";
import { ConsensusClientAPI } from "@mobilecoin-ts/wire/gen/consensus_client_pb";
import { BlockchainAPI, ProposeTxResult } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { nodeUnavailable } from "./call-failure.ts";
import type { ProposeOptions, ProposeOutcome } from "./ledger-access.ts";

/** Waits before a transaction is proposed again to a node that lacks outputs its rings use, milliseconds. */
const BEHIND_DELAYS_MS = [20, 50, 100, 200, 400, 800, 1600];

/** `transport` leads to the node's client address, `responderId` is that of its client side. */
export type ConsensusConnectionOptions = Omit<AttestedConnectionOptions, "auth" | "timeoutMs">;

/** What a node tells about the chain without attestation. */
export interface LastBlockInfo {
  readonly blockIndex: BlockIndex;
  /** Minimum fee of each token that may pay fees, in its smallest unit, by token id. */
  readonly minimumFees: ReadonlyMap<bigint, bigint>;
  readonly blockVersion: number;
}

/**
 * A wallet's connection to a consensus node: transactions go to the node's enclave through an attested channel, so that
 * nobody on the way, its operator included, sees them before they are in a block (04 section 2.9.2, 05 section 2.6).
 */
export class ConsensusConnection {
  readonly responderId: string;
  readonly #connection: AttestedConnection;
  readonly #api;
  readonly #blockchain;

  constructor(options: ConsensusConnectionOptions) {
    this.responderId = options.responderId;
    this.#connection = new AttestedConnection(options);
    this.#api = createClient(ConsensusClientAPI, options.transport);
    this.#blockchain = createClient(BlockchainAPI, options.transport);
  }

  /** What the node's enclave proved about itself; undefined before the first call that needs it. */
  get evidence(): VerifiedEvidence | undefined {
    return this.#connection.evidence;
  }

  async lastBlockInfo({ signal }: Pick<ProposeOptions, "signal"> = {}): Promise<LastBlockInfo> {
    const { index, minimumFees, networkBlockVersion } = lastBlockInfoOf(
      await this.#connection.callPlain((options) => this.#blockchain.getLastBlockInfo({}, options), signal),
    );
    return { blockIndex: index, minimumFees, blockVersion: networkBlockVersion };
  }

  /**
   * Proposes a transaction. A session that the node has lost is made anew, once.
   *
   * @throws AttestationError where the node's enclave is not trusted; SdkError `NodeUnavailable` where the node does not
   * answer or turns clients away. Unless `data.taken` is `no`, the transaction may have been accepted all the same:
   * propose the same again, do not pay again.
   */
  async propose(tx: Tx, { signal }: Pick<ProposeOptions, "signal"> = {}): Promise<ProposeOutcome> {
    for (let tried = 0; ; tried++) {
      const outcome = await this.#proposeOnce(tx, signal);
      const delay = BEHIND_DELAYS_MS[tried];
      // The proofs are from a node that is a block ahead of this one: it will have that block in a moment.
      if (outcome.accepted || outcome.result !== "LedgerTxOutIndexOutOfBounds" || delay === undefined)
        return outcome;
      await pause(systemClock, delay, signal);
    }
  }

  async #proposeOnce(tx: Tx, signal: AbortSignal | undefined): Promise<ProposeOutcome> {
    let isSent = false;
    try {
      const { result, blockCount, errMsg } = await this.#connection.send(
        { plaintext: txCodec.encode(tx) },
        async (message, options) => {
          isSent = true;
          try {
            return await this.#api.clientTxPropose(message, options);
          } catch (error) {
            isSent = !isSessionLost(error);
            throw error;
          }
        },
        { signal },
      );
      if (Number(result) === ProposeTxResult.Ok) return { accepted: true, blockCount };
      return { accepted: false, result: nameOf(Number(result)), message: errMsg };
    } catch (error) {
      throw nodeUnavailable(error, isSent);
    }
  }

  /** Makes sure of an attested channel, and tells what the enclave proved about itself. Throws as `propose`. */
  attest({ signal }: Pick<ProposeOptions, "signal"> = {}): Promise<VerifiedEvidence> {
    return this.#connection.attest(signal);
  }

  /** Forgets the session. The transport is its owner's to close. */
  close(): void {
    this.#connection.close();
  }
}

function nameOf(result: number): string {
  return Object.entries(ProposeTxResult).find(([, code]) => code === result)?.[0] ?? `result ${result}`;
}

import { Code, ConnectError, createClient } from "@connectrpc/connect";
import { AttestationError, type VerifiedEvidence } from "@mobilecoin-ts/attestation";
import {
  AttestedConnection,
  type AttestedConnectionOptions,
  isSessionLost,
  lastBlockInfoOf,
} from "@mobilecoin-ts/connection";
import { pause, systemClock } from "@mobilecoin-ts/runtime";
import { type BlockIndex, membershipElementFromApi, type Tx, txCodec } from "@mobilecoin-ts/transaction";
import { ConsensusClientAPI } from "@mobilecoin-ts/wire/gen/consensus_client_pb";
import { BlockchainAPI, ProposeTxResult } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { preventProxy } from "../prevent-proxy.ts";
import type { LedgerHeights } from "../scan/scanned-block.ts";
import { nodeUnavailable } from "./call-failure.ts";
import { isMethodRejected } from "./http/http-response.ts";
import type { ProposeOptions, ProposeOutcome } from "./ledger-access.ts";

/**
 * The retry delays for a lagging node, in milliseconds. They apply if the node does not yet have all of a transaction's
 * ring members.
 */
const BEHIND_DELAYS_MS = [20, 50, 100, 200, 400, 800, 1600];

/** The options of a `ConsensusConnection`. `transport` and `responderId` refer to the node's client endpoint. */
export type ConsensusConnectionOptions = Omit<AttestedConnectionOptions, "auth" | "timeoutMs">;

/** The chain status, which a node reports without requiring an attested session. */
export interface LastBlockInfo {
  readonly blockIndex: BlockIndex;
  /** The minimum fee of each fee token in its smallest unit, by token id. */
  readonly minimumFees: ReadonlyMap<bigint, bigint>;
  readonly blockVersion: number;
}

/**
 * A wallet's connection to a consensus node. Transactions are sent to the node's enclave over an attested channel. No
 * intermediary sees them before they are in a block, not even the node's operator. See docs/protocol, chapter 04,
 * section 2.9.2, and chapter 05, section 2.6.
 */
export class ConsensusConnection {
  readonly responderId: string;
  readonly #connection: AttestedConnection;
  readonly #api;
  readonly #blockchain;

  constructor(options: ConsensusConnectionOptions) {
    preventProxy(this, "ConsensusConnection");
    this.responderId = options.responderId;
    this.#connection = new AttestedConnection(options);
    this.#api = createClient(ConsensusClientAPI, options.transport);
    this.#blockchain = createClient(BlockchainAPI, options.transport);
  }

  /** The verified evidence of the node's enclave. Undefined before the first attested call. */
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
   * Returns the ledger's size after each of up to `limit` blocks, starting at block `offset`, according to their
   * headers. Returns undefined if the node, or a proxy in front of it, does not serve headers.
   */
  async readLedgerSizes(
    offset: BlockIndex,
    limit: number,
    { signal }: Pick<ProposeOptions, "signal"> = {},
  ): Promise<readonly LedgerHeights[] | undefined> {
    return this.#connection.callPlain(async (options) => {
      try {
        const { blocks } = await this.#blockchain.getBlocks({ offset, limit }, options);
        return blocks.map(({ index, cumulativeTxoCount, rootElement }) => ({
          blockCount: index + 1n,
          txOutCount: cumulativeTxoCount,
          rootElement: rootElement && membershipElementFromApi(rootElement, "block.root_element"),
        }));
      } catch (error) {
        // An error that reaches `callPlain` discards the session, and public nodes limit handshakes.
        if (isMethodRejected(error)) return undefined;
        throw error;
      }
    }, signal);
  }

  /**
   * Proposes a transaction and returns the node's response. If the node has lost the session, reconnects once.
   *
   * @throws AttestationError if the node's enclave is not trusted. SdkError `NodeUnavailable` if the node does not
   * respond or denies access. Unless `data.taken` is `no`, the transaction may have been accepted, so propose the same
   * transaction again instead of building a new one.
   */
  async propose(
    tx: Tx,
    options: Pick<ProposeOptions, "signal" | "beforeSending"> = {},
  ): Promise<ProposeOutcome> {
    for (let tried = 0; ; tried++) {
      const outcome = await this.#proposeOnce(tx, options);
      const delay = BEHIND_DELAYS_MS[tried];
      // This result code means that the membership proofs came from a server that is a block ahead of this node. The
      // node will catch up shortly.
      if (outcome.accepted || outcome.result !== "LedgerTxOutIndexOutOfBounds" || delay === undefined)
        return outcome;
      await pause(systemClock, delay, options.signal);
    }
  }

  async #proposeOnce(tx: Tx, { signal, beforeSending }: ProposeOptions): Promise<ProposeOutcome> {
    let isSent = false;
    let wasReceived = false;
    try {
      const { result, blockCount, errMsg } = await this.#connection.send(
        { plaintext: txCodec.encode(tx) },
        async (message, options) => {
          await beforeSending?.();
          isSent = true;
          try {
            return await this.#api.clientTxPropose(message, options);
          } catch (error) {
            // A dishonest node can report a lost session after it has read the transaction.
            wasReceived ||= isSessionLost(error);
            throw error;
          }
        },
        { signal },
      );
      if (Number(result) === ProposeTxResult.Ok) return { accepted: true, blockCount };
      return { accepted: false, result: nameOf(Number(result)), message: errMsg };
    } catch (error) {
      // An `AttestationError` would state that nothing was sent, but the previous enclave may have the transaction.
      const isAfterSending = wasReceived && error instanceof AttestationError;
      const reason = isAfterSending ? ConnectError.from(error, Code.Unavailable) : error;
      throw nodeUnavailable(reason, isSent, wasReceived);
    }
  }

  /**
   * Establishes an attested channel if there is none, and returns the enclave's verified evidence. Throws the same
   * errors as `propose`.
   */
  attest({ signal }: Pick<ProposeOptions, "signal"> = {}): Promise<VerifiedEvidence> {
    return this.#connection.attest(signal);
  }

  /** Discards the session. The caller must close the transport. */
  close(): void {
    this.#connection.close();
  }
}

function nameOf(result: number): string {
  return Object.entries(ProposeTxResult).find(([, code]) => code === result)?.[0] ?? `result ${result}`;
}

import { type Client, createClient } from "@connectrpc/connect";
import { ed25519PublicKey } from "@mobilecoin-ts/crypto";
import { type NodeEffects, type QuorumSet, ScpNode } from "@mobilecoin-ts/scp";
import { type GrpcTransport, MetricsRegistry, memoryTransport, serviceMetrics } from "@mobilecoin-ts/service";
import { type NodeId, ServiceUri } from "@mobilecoin-ts/wire";
import { ConsensusPeerAPI } from "@mobilecoin-ts/wire/gen/consensus_peer_pb";
import {
  type ConsensusMessage,
  type ConsensusValue,
  combineValues,
  compareConsensusValues,
  encodeConsensusMessage,
  signConsensusMessage,
} from "../../messages/index.ts";
import { messageIntake } from "../services/peer/message-intake.ts";
import { sendConsensusMsg } from "../services/peer/send-consensus-msg.ts";

const BLOCK_ID = new Uint8Array(32);

/** The identity of a warm-up node. */
export class WarmUpIdentity implements NodeId {
  readonly responderId: string;
  readonly seed: Uint8Array = crypto.getRandomValues(new Uint8Array(32));
  readonly publicKey: Uint8Array = ed25519PublicKey(this.seed);

  constructor(name: string) {
    this.responderId = `${name}.invalid:1`;
  }
}

/** A warm-up node, which agrees on dummy values with other warm-up nodes over an in-memory transport. */
export class WarmUpNode {
  readonly #identity: WarmUpIdentity;
  readonly #signal: AbortSignal;
  readonly #scp: ScpNode<ConsensusValue>;
  readonly #transport: GrpcTransport;
  readonly #sending = new Set<Promise<unknown>>();
  /** The client through which the other nodes call this one. */
  readonly api: Client<typeof ConsensusPeerAPI>;
  #others: readonly WarmUpNode[] = [];

  /** @param signal Stops the node from sending messages. */
  constructor(identity: WarmUpIdentity, quorumSet: QuorumSet, signal: AbortSignal) {
    this.#identity = identity;
    this.#signal = signal;
    const { responderId, publicKey } = identity;
    this.#scp = ScpNode.start(
      {
        local: { responderId, publicKey },
        quorumSet,
        rules: {
          compare: compareConsensusValues,
          isValid: () => true,
          combine: (values) =>
            combineValues(values, {
              txOf: (txHash) => ({ txHash, priority: 1n, keyImages: [txHash], outputPublicKeys: [txHash] }),
              mintConfigOf: () => undefined,
            }),
        },
      },
      1n,
    );
    const intake = messageIntake({
      worker: {
        receive: (message) => this.#receive(message),
        receiveAgain: () => undefined,
        highestIssuedMessage: undefined,
      },
      peers: {
        has: () => true,
        isBlocked: () => false,
        heardFrom: () => undefined,
        pollSoon: () => undefined,
      },
      signerCheck: { hasUnknownKey: () => false },
    });
    this.#transport = memoryTransport(new ServiceUri("consensusPeer", `insecure-mcp://${responderId}/`), {
      routes: (router) =>
        void router.service(ConsensusPeerAPI, { sendConsensusMsg: sendConsensusMsg(intake) }),
      interceptors: [serviceMetrics(new MetricsRegistry(), "practice")],
    });
    this.api = createClient(ConsensusPeerAPI, this.#transport);
  }

  /** The index of the node's current slot. */
  get slotIndex(): bigint {
    return this.#scp.currentSlotIndex;
  }

  /** Sets the node's peers. */
  meet(nodes: readonly WarmUpNode[]): void {
    this.#others = nodes.filter((node) => node !== this);
  }

  propose(value: ConsensusValue): void {
    this.#applyEffects(this.#scp.propose([value]));
  }

  /** Whether any of the node's messages are still in flight. */
  get isBusy(): boolean {
    return this.#sending.size > 0;
  }

  /** Resolves when all messages sent so far have been delivered. */
  async quiet(): Promise<void> {
    await Promise.allSettled(this.#sending);
  }

  close(): void {
    this.#transport.close();
  }

  #receive({ message }: ConsensusMessage): boolean {
    this.#applyEffects(this.#scp.handle([message]));
    return true;
  }

  #applyEffects({ messages }: NodeEffects<ConsensusValue>): void {
    if (this.#signal.aborted) return;
    const { seed, responderId: fromResponderId } = this.#identity;
    for (const message of messages) {
      const payload = encodeConsensusMessage(signConsensusMessage(message, BLOCK_ID, seed));
      for (const { api } of this.#others) {
        const sent = api.sendConsensusMsg({ fromResponderId, payload }, { timeoutMs: 10_000 });
        this.#sending.add(sent);
        sent.then(
          () => this.#sending.delete(sent),
          () => this.#sending.delete(sent),
        );
      }
    }
  }
}

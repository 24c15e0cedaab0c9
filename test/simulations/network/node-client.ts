import { setTimeout as sleep } from "node:timers/promises";
import { type Client, Code, ConnectError, createClient } from "@connectrpc/connect";
import {
  evidenceVerifier,
  MITIGATED_HARDENING_ADVISORIES,
  parseSigStruct,
  referenceSimulationAuthority,
  simulatedSigStruct,
} from "@mobilecoin-ts/attestation";
import { AttestedConnection } from "@mobilecoin-ts/connection";
import { type GrpcTransport, grpcTransport } from "@mobilecoin-ts/service/client";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { ConsensusClientAPI } from "@mobilecoin-ts/wire/gen/consensus_client_pb";
import { BlockchainAPI, ProposeTxResult } from "@mobilecoin-ts/wire/gen/consensus_common_pb";

export const CHAIN_ID = "local";

/** The SIGSTRUCT of every node's simulated enclave. Its measurement and its signer's modulus are arbitrary. */
export const ENCLAVE_CSS: Uint8Array = simulatedSigStruct({
  mrEnclave: new Uint8Array(32).fill(0xab),
  productId: 1,
  securityVersion: 10,
}).fill(0xcd, 128, 512);

const DAY_MS = 86_400_000;
const RETRY_MS = 100;
const MAX_RETRIES = 600;

const verify = evidenceVerifier({
  identities: [
    {
      kind: "mrEnclave",
      mrEnclave: parseSigStruct(ENCLAVE_CSS).mrEnclave,
      configAdvisories: [],
      hardeningAdvisories: MITIGATED_HARDENING_ADVISORIES,
    },
  ],
  root: referenceSimulationAuthority({ now: new Date(Date.now() - DAY_MS) }).root,
  time: () => new Date(),
});

/** One connection to a node. It sends payments as they are encoded, because it shares the cores with the nodes. */
export class NodeClient implements Disposable {
  readonly blockchain: Client<typeof BlockchainAPI>;
  readonly #transport: GrpcTransport;
  readonly #session: AttestedConnection;
  readonly #api: Client<typeof ConsensusClientAPI>;

  constructor(address: string) {
    const transport = grpcTransport(new ServiceUri("consensusClient", `insecure-mc://${address}/`));
    this.#transport = transport;
    this.#session = new AttestedConnection({ transport, responderId: address, verify, chainId: CHAIN_ID });
    this.#api = createClient(ConsensusClientAPI, transport);
    this.blockchain = createClient(BlockchainAPI, transport);
  }

  async attest(): Promise<void> {
    await this.#session.attest();
  }

  /**
   * Submits a payment, and returns the number of retries that were needed because the node was unavailable.
   *
   * @throws Error if the node rejects the payment.
   */
  async propose(plaintext: Uint8Array): Promise<number> {
    for (let retries = 0; ; retries++) {
      try {
        const { result } = await this.#session.send({ plaintext }, (message, options) =>
          this.#api.clientTxPropose(message, options),
        );
        if (result === ProposeTxResult.Ok) return retries;
        throw new Error(`a node rejected a payment with result code ${result}`);
      } catch (error) {
        const isUnavailable = error instanceof ConnectError && error.code === Code.Unavailable;
        if (!isUnavailable || retries === MAX_RETRIES) throw error;
        await sleep(RETRY_MS);
      }
    }
  }

  [Symbol.dispose](): void {
    this.#session.close();
    this.#transport.close();
  }
}

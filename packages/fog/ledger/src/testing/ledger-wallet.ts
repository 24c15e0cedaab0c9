import { createClient } from "@connectrpc/connect";
import {
  type AttestationRoot,
  AttestedClient,
  type AttestedMessage,
  evidenceVerifier,
  ownIdentity,
} from "@mobilecoin-ts/attestation";
import {
  type CheckKeyImagesResponse,
  checkKeyImagesRequestCodec,
  checkKeyImagesResponseCodec,
  type GetOutputsResponse,
  getOutputsRequestCodec,
  getOutputsResponseCodec,
} from "@mobilecoin-ts/fog";
import type { ShardServer } from "@mobilecoin-ts/fog-shards";
import { type GrpcTransport, type GrpcTransportOptions, grpcTransport } from "@mobilecoin-ts/service";
import { FogKeyImageAPI, FogMerkleProofAPI } from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { TEST_AUTHORITY } from "./test-site.ts";

const NO_AAD = new Uint8Array(0);

/** The details that a wallet needs to connect to a server. */
interface LedgerAddress extends Pick<ShardServer, "uri" | "responderId"> {
  readonly measurement: { readonly mrEnclave: Uint8Array } | undefined;
}

/** A test client for Fog's ledger services that records what it receives. */
export class LedgerWallet implements Disposable {
  readonly transport: GrpcTransport;
  readonly session: AttestedClient;
  /** The ciphertext length of each response, as a network observer would see it. */
  readonly answerLengths: number[] = [];
  readonly #keyImages;
  readonly #outputs;

  private constructor(transport: GrpcTransport, session: AttestedClient) {
    this.transport = transport;
    this.session = session;
    this.#keyImages = createClient(FogKeyImageAPI, transport);
    this.#outputs = createClient(FogMerkleProofAPI, transport);
  }

  static async connect(
    { uri, responderId, measurement }: LedgerAddress,
    options: GrpcTransportOptions = {},
    root?: AttestationRoot,
  ): Promise<LedgerWallet> {
    const identities = [ownIdentity(measurement!.mrEnclave)];
    const session = new AttestedClient({
      responderId,
      verify: evidenceVerifier({
        identities,
        root: root ?? (await TEST_AUTHORITY).root,
        time: () => new Date(),
      }),
    });
    const wallet = new LedgerWallet(grpcTransport(uri, options), session);
    const { data } = await wallet.#keyImages.auth({ data: session.authRequest() });
    session.processAuthResponse(data);
    return wallet;
  }

  async checkKeyImages(...keyImages: readonly Uint8Array[]): Promise<CheckKeyImagesResponse> {
    const queries = keyImages.map((keyImage) => ({ keyImage, startBlock: 0n }));
    const request = this.session.encrypt(Uint8Array.of(7), checkKeyImagesRequestCodec.encode({ queries }));
    return checkKeyImagesResponseCodec.decode(this.read(await this.#keyImages.checkKeyImages(request)));
  }

  async outputs(...indices: readonly bigint[]): Promise<GetOutputsResponse> {
    return this.outputsFor(getOutputsRequestCodec.encode({ indices, merkleRootBlock: 0n }));
  }

  /** Sends arbitrary bytes as a request for outputs. */
  async outputsFor(plaintext: Uint8Array): Promise<GetOutputsResponse> {
    const request = this.session.encrypt(NO_AAD, plaintext);
    return getOutputsResponseCodec.decode(this.read(await this.#outputs.getOutputs(request)));
  }

  read({ aad, channelId, data }: AttestedMessage): Uint8Array {
    this.answerLengths.push(data.length);
    return this.session.decrypt({ aad, channelId, data });
  }

  [Symbol.dispose](): void {
    this.transport.close();
  }
}

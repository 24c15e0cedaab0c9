import { createClient } from "@connectrpc/connect";
import {
  AttestedClient,
  type AttestedMessage,
  evidenceVerifier,
  ownIdentity,
} from "@mobilecoin-ts/attestation";
import { type ViewAnswer, viewAnswerCodec, viewQueryAadCodec, viewQueryCodec } from "@mobilecoin-ts/fog";
import type { ShardServer } from "@mobilecoin-ts/fog-shards";
import { type GrpcTransport, type GrpcTransportOptions, grpcTransport } from "@mobilecoin-ts/service";
import { FogViewAPI } from "@mobilecoin-ts/wire/gen/fog_view_pb";
import { TEST_AUTHORITY } from "./test-site.ts";

/** A minimal Fog view client for tests. */
export class ViewWallet implements Disposable {
  readonly transport: GrpcTransport;
  readonly session: AttestedClient;
  readonly #view;

  private constructor(transport: GrpcTransport, session: AttestedClient) {
    this.transport = transport;
    this.session = session;
    this.#view = createClient(FogViewAPI, transport);
  }

  /** Connects and establishes a session. The handshake fails if `responderId` is not the server's. */
  static async connect(
    { uri, responderId, measurement }: Pick<ShardServer, "uri" | "responderId" | "measurement">,
    options: GrpcTransportOptions = {},
  ): Promise<ViewWallet> {
    const { root } = await TEST_AUTHORITY;
    const identities = [ownIdentity(measurement!.mrEnclave)];
    const session = new AttestedClient({
      responderId,
      verify: evidenceVerifier({ identities, root, time: () => new Date() }),
    });
    const wallet = new ViewWallet(grpcTransport(uri, options), session);
    const { data } = await wallet.#view.auth({ data: session.authRequest() });
    session.processAuthResponse(data);
    return wallet;
  }

  /** Encrypts a query for the given search keys and for the events after `lastEventId`. */
  encrypt(searchKeys: readonly Uint8Array[], lastEventId = 0n): AttestedMessage {
    const aad = viewQueryAadCodec.encode({ lastEventId, startBlock: 0n }, "wire");
    return this.session.encrypt(aad, viewQueryCodec.encode({ searchKeys }, "wire"));
  }

  read({ aad, channelId, data }: AttestedMessage): ViewAnswer {
    return viewAnswerCodec.decode(this.session.decrypt({ aad, channelId, data }), { form: "wire" });
  }

  send(query: AttestedMessage): Promise<AttestedMessage> {
    return this.#view.query(query);
  }

  async ask(searchKeys: readonly Uint8Array[] = [], lastEventId = 0n): Promise<ViewAnswer> {
    return this.read(await this.send(this.encrypt(searchKeys, lastEventId)));
  }

  /** Returns the result code for each search key. */
  async codes(searchKeys: readonly Uint8Array[]): Promise<readonly number[]> {
    return (await this.ask(searchKeys)).results.map(({ code }) => code);
  }

  [Symbol.dispose](): void {
    this.transport.close();
  }
}

/**
 * However many wallets wait for a block, a part holds one request for them. The part never sees their requests, so the
 * public port must check their tokens and chain ids.
 */
import { createClient, type HandlerContext } from "@connectrpc/connect";
import type { ContentsSource, WaitApi } from "@mobilecoin-ts/fog-shards/internal";
import { type GrpcTransport, type GrpcTransportOptions, grpcTransport } from "@mobilecoin-ts/service";
import type { ChainStatus } from "@mobilecoin-ts/service/internal";
import { createLoopbackUri } from "../servers/client-servers.ts";
import { type FindPort, requirePort } from "./relay.ts";
import { RelayedContents } from "./relayed-contents.ts";

/** It exceeds the 25 seconds for which a part or the public port holds a request. */
const TIMEOUT_MS = 30_000;
/** A part without blocks holds even the first request, so its count is taken as zero after this time. */
const FIRST_RESPONSE_MS = 1_000;
/** The time limit of a request for blocks that the part already has. */
const CONTENTS_TIMEOUT_MS = 1_000;

const UNAVAILABLE: ChainStatus = { servedBlocks: 0n, notReadyReason: "starting" };

/** Follows the block count of Fog view or Fog ledger while wallets are waiting for it. */
export class SharedWait implements Disposable {
  readonly #api: WaitApi;
  readonly #findPort: FindPort;
  readonly #access: GrpcTransportOptions;
  #status = UNAVAILABLE;
  #contents: ContentsSource | undefined;
  #connection: { readonly transport: GrpcTransport; readonly firstStatus: Promise<void> } | undefined;
  #joinedAt = 0;

  constructor(api: WaitApi, findPort: FindPort, access: GrpcTransportOptions) {
    this.#api = api;
    this.#findPort = findPort;
    this.#access = access;
  }

  get status(): ChainStatus {
    return this.#status;
  }

  /** The contents that lead up to the count in `status`. */
  get contents(): ContentsSource | undefined {
    return this.#contents;
  }

  /**
   * Resolves once `status` is current, and keeps it current for as long as a request can be held.
   *
   * @throws ConnectError UNAVAILABLE if the part is not running; the reason of the call's signal
   */
  async join(context: HandlerContext): Promise<void> {
    const port = await requirePort(this.#findPort, context);
    context.signal.throwIfAborted();
    this.#joinedAt = performance.now();
    if (this.#connection === undefined) {
      const transport = grpcTransport(createLoopbackUri("fogReport", port), this.#access);
      const { promise, resolve } = Promise.withResolvers<void>();
      this.#connection = { transport, firstStatus: promise };
      void this.#follow(transport, resolve);
    }
    await this.#connection.firstStatus;
  }

  async #follow(transport: GrpcTransport, onStatus: () => void): Promise<void> {
    const report = (status: ChainStatus, contents?: ContentsSource): void => {
      clearTimeout(firstResponse);
      this.#status = status;
      this.#contents = contents;
      onStatus();
    };
    const firstResponse = setTimeout(() => report({ servedBlocks: 0n }), FIRST_RESPONSE_MS);
    const part = createClient(this.#api, transport);
    const request = (blockCount: bigint, timeoutMs: number) =>
      part.waitForBlock({ blockCount, wantsContents: true }, { timeoutMs });
    try {
      while (performance.now() - this.#joinedAt < TIMEOUT_MS) {
        const known = this.#status.servedBlocks;
        const response = await request(known, TIMEOUT_MS);
        const contents = new RelayedContents(known, response, (start) => request(start, CONTENTS_TIMEOUT_MS));
        report({ servedBlocks: response.blockCount }, contents);
      }
    } catch {
      // The part is loading, frozen or gone, which its supervisor reports. The next wallet's request reconnects.
    }
    transport.close();
    this.#connection = undefined;
    report(UNAVAILABLE);
  }

  [Symbol.dispose](): void {
    this.#connection?.transport.close();
  }
}

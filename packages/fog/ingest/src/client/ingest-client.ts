import { type CallOptions, type Client, Code, ConnectError, createClient } from "@connectrpc/connect";
import { fixedDelays, retry } from "@mobilecoin-ts/runtime";
import type { GrpcTransport } from "@mobilecoin-ts/service/client";
import { adminTransport } from "@mobilecoin-ts/service/internal";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import type { IngestSummary } from "@mobilecoin-ts/wire/gen/ingest_common_pb";
import { AccountIngestAPI, type IngressPublicKeyRecord } from "@mobilecoin-ts/wire/gen/ingest_pb";
import { STATUS_HEADERS } from "../status-headers.ts";

const RETRY_DELAY_MS = 100;
/**
 * The request timeout. It is long because activation contacts every peer, and each peer then makes calls of its own.
 */
const ANSWER_MS = 60_000;

export interface IngestClientOptions {
  /** How long to retry failed calls, unless the server rejects the admin token. Defaults to 10 s. */
  readonly retrySeconds?: number;
  /** The token for calls that change state. */
  readonly adminToken?: string | undefined;
  /** Cancels pending calls and retries. */
  readonly signal?: AbortSignal;
}

export interface IngressKeyRecordFilter {
  readonly startBlockAtLeast?: bigint;
  readonly includeLost?: boolean;
  readonly includeRetired?: boolean;
}

/**
 * A client for an ingest server's operator API (06 section 2.7.9). When retries run out, methods throw the last
 * ConnectError.
 */
export class IngestClient implements Disposable {
  readonly uri: ServiceUri;
  readonly #options: IngestClientOptions;
  readonly #transport: GrpcTransport;
  readonly #client: Client<typeof AccountIngestAPI>;

  constructor(uri: ServiceUri, options: IngestClientOptions = {}) {
    this.uri = uri;
    this.#options = options;
    this.#transport = adminTransport(uri, options.adminToken, { timeoutMs: ANSWER_MS });
    this.#client = createClient(AccountIngestAPI, this.#transport);
  }

  status(): Promise<IngestSummary> {
    return this.#call((options) => this.#client.getStatus({}, options));
  }

  /**
   * @internal Throws unless the server could scan `blockCount` blocks of the database's chain. Returns its report id, or
   * undefined if the server does not support this check.
   */
  async checkReadiness(blockCount: bigint): Promise<string | undefined> {
    let fogReportId: string | undefined;
    const headers = { [STATUS_HEADERS.requiredBlocks]: `${blockCount}` };
    const onHeader = (response: Headers) => {
      fogReportId = new URLSearchParams(response.get(STATUS_HEADERS.reportId) ?? "").get("id") ?? undefined;
    };
    await this.#call((options) => this.#client.getStatus({}, { ...options, headers, onHeader }));
    return fogReportId;
  }

  newKeys(): Promise<IngestSummary> {
    return this.#call((options) => this.#client.newKeys({}, options));
  }

  setPeers(ingestPeerUris: readonly string[]): Promise<IngestSummary> {
    return this.#call((options) => this.#client.setPeers({ ingestPeerUris: [...ingestPeerUris] }, options));
  }

  setPubkeyExpiryWindow(pubkeyExpiryWindow: bigint): Promise<IngestSummary> {
    return this.#call((options) => this.#client.setPubkeyExpiryWindow({ pubkeyExpiryWindow }, options));
  }

  activate(): Promise<IngestSummary> {
    return this.#call((options) => this.#client.activate({}, options));
  }

  retire(): Promise<IngestSummary> {
    return this.#call((options) => this.#client.retire({}, options));
  }

  unretire(): Promise<IngestSummary> {
    return this.#call((options) => this.#client.unretire({}, options));
  }

  /** Reports an ingress key as lost. @param key The 32-byte ingress public key. */
  async reportLostIngressKey(key: Uint8Array): Promise<void> {
    await this.#call((options) => this.#client.reportLostIngressKey({ key: { data: key } }, options));
  }

  async missedBlockRanges(): Promise<{ readonly startBlock: bigint; readonly endBlock: bigint }[]> {
    return (await this.#call((options) => this.#client.getMissedBlockRanges({}, options))).missedBlockRanges;
  }

  syncKeysFromRemote(peerUri: string): Promise<IngestSummary> {
    return this.#call((options) => this.#client.syncKeysFromRemote({ peerUri }, options));
  }

  async ingressKeyRecords(filter: IngressKeyRecordFilter = {}): Promise<IngressPublicKeyRecord[]> {
    const request = {
      startBlockAtLeast: filter.startBlockAtLeast ?? 0n,
      shouldIncludeLostKeys: filter.includeLost ?? false,
      shouldIncludeRetiredKeys: filter.includeRetired ?? false,
    };
    return (await this.#call((options) => this.#client.getIngressKeyRecords(request, options))).records;
  }

  #call<T>(call: (options: CallOptions) => Promise<T>): Promise<T> {
    const { retrySeconds = 10, signal } = this.#options;
    const cancelling = signal === undefined ? {} : { signal };
    const maxAttempts = 1 + Math.ceil((retrySeconds * 1_000) / RETRY_DELAY_MS);
    const isRetryable = (error: unknown) => ConnectError.from(error).code !== Code.Unauthenticated;
    return retry(
      () => call(cancelling),
      { delays: fixedDelays(RETRY_DELAY_MS), maxAttempts },
      { ...cancelling, isRetryable },
    );
  }

  close(): void {
    this.#transport.close();
  }

  [Symbol.dispose](): void {
    this.close();
  }
}

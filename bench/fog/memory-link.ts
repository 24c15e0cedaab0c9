/** Connects the SDK to a Fog service in memory, over a link that counts sequential round trips and Fog's plaintext bytes. */
import { create, type MessageInitShape, toBinary } from "@bufbuild/protobuf";
import { AccountKey } from "@mobilecoin-ts/account";
import { type EnclaveCall, type HeldResponse, LedgerClient, ReportSource } from "@mobilecoin-ts/fog/client";
import { pause } from "@mobilecoin-ts/runtime";
import { memoryStore, type OpenWallet, openWallet } from "@mobilecoin-ts/sdk";
import { FogNetwork } from "@mobilecoin-ts/sdk/fog";
import { VirtualClock } from "@mobilecoin-ts/service/internal/virtual-clock";
import { WaitForBlockRequestSchema, WaitForBlockResponseSchema } from "@mobilecoin-ts/wire/gen/block_wait_pb";
import type { HeldRequest } from "../../packages/wallet/sdk/src/network/block-watcher.ts";
import {
  connectConsensus,
  MemoryFogNetwork,
} from "../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { replace, useVirtualTimers } from "../../test/testkit/time/virtual-timers.ts";

const CHAIN_ID = "local";
const ROUND_TRIP_MS = 300;
/** How long this project's servers hold a request. */
const HOLD_MS = 25_000;
/** The limits that this project's servers state. */
const LIMITS = { keyImages: 60_000, searchKeys: 4096 };
/** The number of other accounts' outputs, from which payments take their mixins. */
const MIXINS = 300;

type WaitRequest = Parameters<HeldRequest>[0];

export interface Traffic {
  /** Requests that leave before the wallet next waits share one round trip. */
  roundTrips: number;
  requests: number;
  bytes: number;
}

/** Time is virtual in the whole process until the link is disposed, so the machine's speed cannot change a count. */
export class MemoryLink implements Disposable {
  readonly chain: MemoryFogNetwork;
  readonly clock = VirtualClock.automatic();
  readonly #timers = useVirtualTimers(this.clock);
  /** WebCrypto works on other threads, for which the clock would not wait. The wallet's store has a fallback. */
  readonly #restoreWebCrypto = replace(crypto, "subtle", undefined);
  #traffic: Traffic = { roundTrips: 0, requests: 0, bytes: 0 };
  #round: Promise<void> | undefined;
  #newBlock = new AbortController();

  private constructor(chain: MemoryFogNetwork) {
    this.chain = chain;
  }

  static async create(): Promise<MemoryLink> {
    const link = new MemoryLink(await MemoryFogNetwork.create());
    link.chain.readTime = () => BigInt(Math.floor(Date.now() / 1000));
    link.chain.fund(link.createAccount().defaultSubaddress, Array(MIXINS).fill(1n));
    return link;
  }

  createAccount(): AccountKey {
    return AccountKey.random().withFog(this.chain.reports.fogAt("insecure-fog://fog.invalid"));
  }

  /** Opens a wallet with an empty store. It has not synced yet. */
  openWallet(account: AccountKey): Promise<OpenWallet> {
    return openWallet({ account, network: this.#connect(), store: memoryStore(), clock: this.clock });
  }

  /** Releases the held requests, after the caller has appended a block. */
  announce(): void {
    this.#newBlock.abort();
    this.#newBlock = new AbortController();
  }

  /** Returns the traffic during `run`. */
  async measure(run: () => Promise<unknown>): Promise<Traffic> {
    this.#traffic = { roundTrips: 0, requests: 0, bytes: 0 };
    await run();
    return { ...this.#traffic };
  }

  [Symbol.dispose](): void {
    this.#timers[Symbol.dispose]();
    this.#restoreWebCrypto();
  }

  #connect(): FogNetwork {
    const { view, ledgerService, reports } = this.chain;
    const { checkKeyImages, getOutputs, transport } = ledgerService.services;
    const nodes = connectConsensus(this.chain);
    const network = new FogNetwork({
      queryView: this.#countBytes(view.query, LIMITS.searchKeys),
      fogLedger: new LedgerClient({
        checkKeyImages: this.#countBytes(checkKeyImages, LIMITS.keyImages),
        getOutputs: this.#countBytes(getOutputs),
        transport: { ...transport, unary: (...call) => this.#travel().then(() => transport.unary(...call)) },
      }),
      consensus: {
        propose: (...call) => this.#travel().then(() => nodes.propose(...call)),
        lastBlockInfo: (...call) => this.#travel().then(() => nodes.lastBlockInfo(...call)),
        readLedgerSizes: (...call) => this.#travel().then(() => nodes.readLedgerSizes?.(...call)),
      },
      reports: new ReportSource({ ...reports.trust, connect: () => reports.transport }),
      clock: this.clock,
    });
    // Release 0.11 sends and receives only a block count.
    const createHold = () => async (request: WaitRequest | bigint, signal: AbortSignal) =>
      typeof request === "bigint"
        ? (await this.#hold({ blockCount: request }, signal)).blockCount
        : this.#hold(request, signal);
    const heldRequests = { chainId: CHAIN_ID, view: createHold(), ledger: createHold() };
    // A real connection has this method, without which a wallet never reuses a quote.
    const readNodeStatus = () => this.#travel().then(() => nodes.lastBlockInfo());
    return Object.assign(network, { heldRequests, readNodeStatus });
  }

  #travel(): Promise<void> {
    this.#traffic.requests++;
    this.#round ??= this.clock.sleep(ROUND_TRIP_MS).then(() => {
      this.#round = undefined;
      this.#traffic.roundTrips++;
    });
    return this.#round;
  }

  #countBytes(call: EnclaveCall, limit?: number): EnclaveCall {
    return async (request, options) => {
      const sent = options?.fitRequest?.(limit) ?? request;
      await this.#travel();
      const response = await call(sent);
      this.#traffic.bytes += sent.plaintext.length + (sent.aad?.length ?? 0) + response.length;
      return response;
    };
  }

  async #hold(request: WaitRequest, signal: AbortSignal): Promise<HeldResponse> {
    const { ledgerService, reports } = this.chain;
    const readCount = async () => (await this.chain.networkState()).blockCount;
    this.#traffic.bytes += toBinary(
      WaitForBlockRequestSchema,
      create(WaitForBlockRequestSchema, request),
    ).length;
    await this.#travel();
    const ended = AbortSignal.any([signal, this.#newBlock.signal]);
    if ((await readCount()) <= request.blockCount) await pause(this.clock, HOLD_MS, ended);
    signal.throwIfAborted();

    const response = request.wantsContents
      ? ledgerService.announce(request, CHAIN_ID, reports.signer)
      : { blockCount: await readCount(), hasContents: false, blocks: [], chain: [] };
    const fields: MessageInitShape<typeof WaitForBlockResponseSchema> = {
      ...response,
      blocks: [...response.blocks],
      chain: [...response.chain],
    };
    this.#traffic.bytes += toBinary(
      WaitForBlockResponseSchema,
      create(WaitForBlockResponseSchema, fields),
    ).length;
    return response;
  }
}

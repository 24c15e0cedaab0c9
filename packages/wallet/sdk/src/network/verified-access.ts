/**
 * A ledger that is not stored. Outputs, spends and the height come only from verified blocks. Fog supplies rings and
 * reports, and can name the block of a key, but its "not found" proves nothing. See docs/internals/adr/0024.
 */
import { equalBytes } from "@mobilecoin-ts/crypto";
import { type Clock, LruMap, pause, reasonOf, systemClock } from "@mobilecoin-ts/runtime";
import type { BlockCount, BlockIndex } from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import type { LedgerHeights, ScannedBlock } from "../scan/scanned-block.ts";
import type { BlockRange } from "./block-range.ts";
import { missingBlock } from "./call-failure.ts";
import type { ConsensusConnection } from "./consensus-connection.ts";
import type { FogAccess, KeyKind, LedgerAccess, NetworkState, NetworkStateOptions } from "./ledger-access.ts";
import { readLedgerBlock } from "./read-ledger-block.ts";

/** How long scans share one poll of the nodes, in milliseconds. */
const HEIGHTS_LIFETIME_MS = 1_000;

/** The longest search, and the number of blocks whose fingerprints are cached. It exceeds two transaction lifetimes. */
const MAX_SEARCHED_BLOCKS = 50_000;

/** The number of blocks by which the archives may lag behind the nodes, and the number of newest blocks in memory. */
const RECENT_BLOCKS = 32n;

/** How long `heights` waits for a block that the nodes have, in milliseconds. The download continues afterward. */
const ARCHIVE_WAIT_MS = 500;

interface VerifiedAccessOptions extends Pick<LedgerAccess, "scanThreads"> {
  /** The source of verified blocks. It must throw instead of omitting a block. */
  readonly chain: Pick<LedgerAccess, "blocks"> & { readHeights(): Promise<LedgerHeights> };
  /** The source of the fees and the block version. */
  readonly nodes: Pick<ConsensusConnection, "lastBlockInfo">;
  readonly fog: FogAccess & Required<Pick<FogAccess, "fogResolver" | "spentIn" | "findTxOutBlock">>;
  readonly clock?: Clock;
}

export class VerifiedAccess implements LedgerAccess {
  readonly verifiesBlocks = true;
  readonly isDevnet: FogAccess["isDevnet"];
  readonly tokens: FogAccess["tokens"];
  readonly addressFog: FogAccess["addressFog"];
  readonly revertibleBlockCount: FogAccess["revertibleBlockCount"];
  readonly watchRequests: FogAccess["watchRequests"];
  readonly scanThreads: LedgerAccess["scanThreads"];
  readonly provenTxOuts: FogAccess["provenTxOuts"];
  readonly propose: FogAccess["propose"];
  readonly fogResolver: NonNullable<FogAccess["fogResolver"]>;
  readonly openFogAccount: FogAccess["openAccount"];
  readonly #options: VerifiedAccessOptions;
  readonly #clock: Clock;
  /** The fingerprints of the keys in recently read blocks, so that a repeated search downloads nothing. */
  readonly #fingerprints = new LruMap<readonly number[]>(MAX_SEARCHED_BLOCKS);
  #recent = new LruMap<ScannedBlock>(Number(RECENT_BLOCKS));
  /** The part of the chain that the archives have published. */
  #published: LedgerHeights | undefined;
  #following: Promise<void> | undefined;
  #polled: { readonly heights: LedgerHeights; readonly at: number } | undefined;
  #polling: Promise<LedgerHeights> | undefined;
  #searches: Promise<unknown> = Promise.resolve();

  constructor(options: VerifiedAccessOptions) {
    const { fog } = options;
    this.#options = options;
    this.#clock = options.clock ?? systemClock;
    this.scanThreads = options.scanThreads;
    this.isDevnet = fog.isDevnet;
    this.tokens = fog.tokens;
    this.addressFog = fog.addressFog;
    this.revertibleBlockCount = fog.revertibleBlockCount;
    this.watchRequests = fog.watchRequests;
    this.provenTxOuts = fog.provenTxOuts.bind(fog);
    this.propose = fog.propose.bind(fog);
    this.fogResolver = fog.fogResolver.bind(fog);
    this.openFogAccount = fog.openAccount.bind(fog);
  }

  readonly findQuorumBlockCount = (): BlockCount | undefined => this.#polled?.heights.blockCount;

  /** Returns the size of the chain that can be read. Like a local ledger, it can be behind `networkState`. */
  async heights(): Promise<LedgerHeights> {
    const { blockCount } = await this.readQuorumHeights({ acceptsRecent: true });
    if (this.#published?.blockCount === blockCount) return this.#published;

    this.#following ??= this.#followArchives(blockCount).finally(() => {
      this.#following = undefined;
    });
    const following = this.#following;
    const timer = new AbortController();
    try {
      do await Promise.race([following, pause(this.#clock, ARCHIVE_WAIT_MS, timer.signal)]);
      while (this.#published === undefined && this.#following === following);
    } finally {
      timer.abort();
    }
    if (this.#published === undefined) throw missingBlock("NodeUnavailable", blockCount - 1n);
    return this.#published;
  }

  async readQuorumHeights({ acceptsRecent } = { acceptsRecent: false }): Promise<LedgerHeights> {
    const polled = this.#polled;
    if (acceptsRecent && polled && this.#clock.now() - polled.at < HEIGHTS_LIFETIME_MS) return polled.heights;
    // A poll that started before this call could miss a block that the nodes already have.
    if (!acceptsRecent) await Promise.allSettled([this.#polling]);
    return this.#poll();
  }

  /** Returns the nodes' state. Fog is contacted only if the state is for rings, whose members it must have. */
  async networkState(options: NetworkStateOptions = {}): Promise<NetworkState> {
    const { nodes, fog } = this.#options;
    const verifiedBlockCount = this.findQuorumBlockCount() ?? 0n;
    const [{ blockCount, txOutCount }, { blockVersion, minimumFees }, forRings] = await Promise.all([
      this.readQuorumHeights(),
      nodes.lastBlockInfo({ signal: options.signal }),
      options.minTxOutCount ? fog.networkState({ ...options, verifiedBlockCount }) : undefined,
    ]);
    return { txOutCount, ...forRings, blockCount, blockVersion, minimumFees };
  }

  async *blocks(from: bigint, to: bigint): AsyncGenerator<ScannedBlock> {
    const recent = to === from + 1n ? this.#recent.get(String(from)) : undefined;
    if (recent === undefined) yield* this.#download(from, to);
    else yield recent;
  }

  async #followArchives(blockCount: BlockCount): Promise<void> {
    const known = this.#published?.blockCount ?? 0n;
    const from = blockCount - known > RECENT_BLOCKS ? blockCount - RECENT_BLOCKS : known;
    try {
      await Array.fromAsync(this.#download(from, blockCount));
    } catch (error) {
      // The earlier blocks are still readable. A caller that needs all blocks reads up to `readQuorumHeights` instead.
      if (this.#published === undefined) throw error;
    }
  }

  async *#download(from: bigint, to: bigint): AsyncGenerator<ScannedBlock> {
    try {
      for await (const block of this.#options.chain.blocks(from, to)) {
        const keys = [...listKeys(block, "output"), ...block.keyImages];
        this.#fingerprints.set(String(block.index), keys.map(computeFingerprint));
        this.#notePublished(block);
        yield block;
      }
    } catch (error) {
      throwUnavailable(error);
    }
  }

  #notePublished(block: ScannedBlock): void {
    const quorum = this.findQuorumBlockCount();
    if (quorum === undefined || block.index >= quorum || block.index + RECENT_BLOCKS < quorum) return;
    this.#recent.set(String(block.index), block);
    if (block.index < (this.#published?.blockCount ?? 0n)) return;
    const txOutCount = block.firstTxOutIndex + BigInt(block.outputs.length);
    this.#published = { blockCount: block.index + 1n, txOutCount };
  }

  #forgetPublished(): void {
    this.#published = undefined;
    this.#recent = new LruMap(Number(RECENT_BLOCKS));
  }

  async readOriginKey(): Promise<Uint8Array | undefined> {
    return (await readLedgerBlock(this, 0n)).outputs[0]?.publicKey;
  }

  spentIn(
    keyImage: Uint8Array,
    blockCount?: BlockCount,
    range?: BlockRange,
  ): Promise<BlockIndex | undefined> {
    return this.#findVerified("keyImage", keyImage, blockCount, range);
  }

  findTxOutBlock(
    publicKey: Uint8Array,
    blockCount?: BlockCount,
    range?: BlockRange,
  ): Promise<BlockIndex | undefined> {
    return this.#findVerified("output", publicKey, blockCount, range);
  }

  async txOutIndex(publicKey: Uint8Array, blockCount?: BlockCount): Promise<bigint | undefined> {
    const index = await this.#findVerified("output", publicKey, blockCount);
    if (index === undefined) return undefined;
    const block = await readLedgerBlock(this, index);
    return block.firstTxOutIndex + BigInt(findPosition(block, "output", publicKey));
  }

  /**
   * Returns the index of the verified block that contains a key. See `PaymentAccess.verifiesBlocks`.
   *
   * @param minBlockCount The number of blocks that the result must cover. Defaults to the quorum's.
   */
  async #findVerified(
    kind: KeyKind,
    key: Uint8Array,
    minBlockCount?: BlockCount,
    range?: BlockRange,
  ): Promise<BlockIndex | undefined> {
    const { fog } = this.#options;
    // Any Fog ledger height is accepted, because the response is only a hint.
    const request = kind === "output" ? fog.findTxOutBlock(key, 0n) : fog.spentIn(key, 0n);
    // A failure is equivalent to a withheld hint, so Fog cannot prevent a result that the range decides.
    const hint = await (range === undefined ? request : request.catch(() => undefined));
    const blockCount = await this.#countCovered(minBlockCount, hint);
    if (hint !== undefined && hint < blockCount) {
      if (findPosition(await readLedgerBlock(this, hint), kind, key) >= 0) return hint;
    }

    if (range === undefined) throw unknownAbsence(kind);
    const { from, to } = range;
    const end = to !== undefined && to < blockCount ? to : blockCount;
    if (end <= from) return undefined;
    if (end - from > MAX_SEARCHED_BLOCKS) throw unknownAbsence(kind);
    // Searches run in sequence, so that a transaction's key images share one download.
    const search = this.#searches.then(() => this.#search(kind, key, from, end));
    this.#searches = Promise.allSettled([search]);
    return search;
  }

  /** Returns the number of blocks that a lookup covers. */
  async #countCovered(minimum: BlockCount | undefined, hint: BlockIndex | undefined): Promise<bigint> {
    if (minimum === undefined) return (await this.readQuorumHeights()).blockCount;
    if (hint !== undefined) await this.#poll();
    const { blockCount } = await this.heights();
    return blockCount > minimum ? blockCount : minimum;
  }

  async #search(kind: KeyKind, key: Uint8Array, from: bigint, to: bigint): Promise<BlockIndex | undefined> {
    const fingerprint = computeFingerprint(key);
    const mayContain = (index: bigint) =>
      this.#fingerprints.get(String(index))?.includes(fingerprint) ?? true;
    for (let next = from; next < to; next++) {
      const start = next;
      while (next < to && mayContain(next)) next++;
      if (next === start) continue;
      for await (const block of this.blocks(start, next))
        if (findPosition(block, kind, key) >= 0) return block.index;
    }
    return undefined;
  }

  #poll(): Promise<LedgerHeights> {
    this.#polling ??= this.#options.chain
      .readHeights()
      .then((current) => {
        // A search must cover every block that a wallet has scanned, even if a later quorum lags.
        const known = this.revertibleBlockCount === undefined ? this.#polled?.heights : undefined;
        const heights = known !== undefined && known.blockCount > current.blockCount ? known : current;
        this.#polled = { heights, at: this.#clock.now() };
        // Only a devnet's chain can become shorter.
        if ((this.#published?.blockCount ?? 0n) > heights.blockCount) this.#forgetPublished();
        return heights;
      }, throwUnavailable)
      .finally(() => {
        this.#polling = undefined;
      });
    return this.#polling;
  }
}

function listKeys(block: ScannedBlock, kind: KeyKind): readonly Uint8Array[] {
  return kind === "output" ? block.outputs.map(({ publicKey }) => publicKey) : block.keyImages;
}

function findPosition(block: ScannedBlock, kind: KeyKind, key: Uint8Array): number {
  return listKeys(block, kind).findIndex((other) => equalBytes(other, key));
}

/** Returns the first six bytes of a key as a number. A collision only causes another download. */
function computeFingerprint(key: Uint8Array): number {
  return key.subarray(0, 6).reduce((sum, byte) => sum * 256 + byte, 0);
}

function throwUnavailable(cause: unknown): never {
  // A closed connection is not an outage.
  if (cause instanceof SdkError && cause.is("ServiceUnavailable")) throw cause;
  const message = `verified blocks are unavailable: ${reasonOf(cause)}`;
  throw new SdkError("NodeUnavailable", message, { retryable: true, cause });
}

function unknownAbsence(kind: KeyKind): SdkError {
  return new SdkError(
    "FogUnavailable",
    `cannot determine whether the ledger has this ${kind === "output" ? "output" : "key image"}: ` +
      "Fog named no block that contains it, which does not prove its absence; retry if it is new, or use a local ledger",
    { retryable: true },
  );
}

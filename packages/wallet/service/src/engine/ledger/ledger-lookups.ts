import { setImmediate } from "node:timers/promises";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { LruMap } from "@mobilecoin-ts/runtime";
import {
  type FogAccess,
  type LedgerAccess,
  type NetworkStateOptions,
  OutputLookup,
  type ProvenTxOut,
} from "@mobilecoin-ts/sdk";
import {
  type BlockRange,
  hasFogProofs,
  missingBlock,
  readLedgerBlock,
  stateForRings,
} from "@mobilecoin-ts/sdk/internal";
import type { BlockCount, BlockIndex } from "@mobilecoin-ts/transaction";
import { WalletServiceError } from "../../model/error.ts";
import type {
  BlockOutputs,
  LedgerBlock,
  LedgerReads,
  SignatureSource,
  TimeSource,
} from "../../model/ledger-reads.ts";
import { chooseOutputs, outputsNeeded } from "./choose-outputs.ts";

const CACHED_RANGES = 1024;

/** The length of a public key or key image. Fog rejects other lengths as malformed, but a ledger simply lacks them. */
const KEY_LENGTH = 32;

/** The number of membership proofs that Fog ledger returns for one ledger state. */
const MAX_FOG_PROOFS = 2000;

/** The number of membership proofs that are read from a ledger before other calls can run. */
const PROOFS_PER_TURN = 32;

/** An output count that no ledger reaches. Requesting it requires Fog ledger to have all of the node's blocks. */
const ALL_OUTPUTS = 1n << 64n;

interface OutputRange {
  readonly first: bigint;
  readonly end: bigint;
}

/** Looks up blocks and outputs in the local ledger if there is one, and otherwise on the network. */
export class LedgerLookups implements LedgerReads {
  readonly #network: FogAccess | LedgerAccess;
  readonly #store: LedgerStore | undefined;
  readonly #outputs: OutputLookup;
  readonly #ranges = new LruMap<OutputRange>(CACHED_RANGES);
  readonly #times: TimeSource | undefined;
  readonly #watcher: SignatureSource | undefined;

  /** @param store The local ledger, if there is one. */
  constructor(
    network: FogAccess | LedgerAccess,
    store?: LedgerStore,
    watcher?: SignatureSource,
    times?: TimeSource,
  ) {
    this.#times = times;
    this.#watcher = watcher;
    this.#network = network;
    this.#store = store;
    this.#outputs = new OutputLookup(network);
  }

  get isOverFog(): boolean {
    return !("blocks" in this.#network);
  }

  get verifiesBlocks(): boolean {
    return this.#network.verifiesBlocks === true;
  }

  async block(index: BlockIndex): Promise<LedgerBlock> {
    const network = this.#network;
    if (!("blocks" in network)) throw noBlocksOverFog(index);
    await this.#requireBlock(index);
    for await (const block of network.blocks(index, index + 1n)) {
      const data = this.#store?.blockData(index);
      const own = data?.signature && { sourceUrl: "", archiveFilename: "", signature: data.signature };
      const watched = this.#watcher?.signatures(index) ?? [];
      const signatures = watched.length === 0 && own !== undefined ? [own] : watched;
      const signedAt = findEarliestTime(signatures) ?? block.signedAt;
      const watchedTimestamp = this.#watcher?.blockTimestamp?.(index);
      return { ...block, index, header: data?.block, data, signedAt, signatures, watchedTimestamp };
    }
    throw noBlock(index, "the ledger did not return it");
  }

  findWatchedTime(index: BlockIndex): bigint | undefined {
    if (this.#watcher !== undefined) return findEarliestTime(this.#watcher.signatures(index));
    const time = this.#times?.blockTimestamp?.(index);
    return time?.result === "TimestampFound" ? time.timestamp : undefined;
  }

  async blockOutputs(index: BlockIndex): Promise<BlockOutputs> {
    const network = this.#network;
    if ("blocks" in network || network.readBlock === undefined) return this.block(index);
    await this.#requireBlock(index);
    return { ...(await network.readBlock(index)), header: undefined };
  }

  async blockOfTxOut(
    publicKey: Uint8Array,
    blockCount?: BlockCount,
    range?: BlockRange,
  ): Promise<BlockIndex | undefined> {
    if (publicKey.length !== KEY_LENGTH) return undefined;
    if (this.#network.findTxOutBlock) return this.#network.findTxOutBlock(publicKey, blockCount, range);
    const txOutIndex = await this.#outputs.txOutIndex(publicKey, blockCount);
    if (txOutIndex === undefined) return undefined;
    if (this.#store !== undefined) return this.#store.blockIndexOfTxOut(txOutIndex);
    // The output is usually recent, so the search starts at the newest block and moves backward in increasingly large
    // steps.
    let [low, high] = [0n, (await this.#heights()).blockCount];
    for (let step = 1n; low < high; step *= 2n) {
      const middle = high - step > (low + high) / 2n ? high - step : (low + high) / 2n;
      const { first, end } = await this.#outputRangeOf(middle);
      if (txOutIndex < first) high = middle;
      else if (txOutIndex < end) return middle;
      else low = middle + 1n;
    }
    throw missingBlock("NodeUnavailable", low);
  }

  /**
   * Returns the range of global indices of a block's outputs. Results are cached so that a retry can continue an
   * interrupted search.
   */
  async #outputRangeOf(index: BlockIndex): Promise<OutputRange> {
    const cached = this.#ranges.get(String(index));
    if (cached !== undefined) return cached;
    if (!("blocks" in this.#network)) throw noBlocksOverFog(index);
    const { firstTxOutIndex: first, outputs } = await readLedgerBlock(this.#network, index);
    const range = { first, end: first + BigInt(outputs.length) };
    this.#ranges.set(String(index), range);
    return range;
  }

  async spentIn(
    keyImage: Uint8Array,
    blockCount?: BlockCount,
    range?: BlockRange,
  ): Promise<BlockIndex | undefined> {
    if (keyImage.length !== KEY_LENGTH) return undefined;
    return this.#outputs.spentIn(keyImage, blockCount, range);
  }

  async proofs(publicKeys: readonly Uint8Array[]): Promise<readonly ProvenTxOut[]> {
    return this.proofsAt(await Promise.all(publicKeys.map((key) => this.#positionOf(key))));
  }

  async proofsAt(indices: readonly bigint[]): Promise<readonly ProvenTxOut[]> {
    if (!hasFogProofs(this.#network)) return this.#readProofsInBatches(indices);
    // A request of the maximum size has no room for the output that checks the root.
    if (indices.length < MAX_FOG_PROOFS) {
      const { txOutCount, trustedRoot } = await stateForRings(this.#network, 0n);
      return this.#network.provenTxOuts(indices, { minTxOutCount: txOutCount, trustedRoot });
    }
    if (indices.length <= MAX_FOG_PROOFS) return this.#network.provenTxOuts(indices);
    throw new WalletServiceError(
      "InvalidArgument",
      `Fog returns at most ${MAX_FOG_PROOFS} membership proofs per request, got ${indices.length} outputs: request fewer`,
    );
  }

  /** Reads proofs that all belong to one state of the ledger, and lets other calls run in between. */
  async #readProofsInBatches(indices: readonly bigint[]): Promise<readonly ProvenTxOut[]> {
    const proven: ProvenTxOut[] = [];
    for (let start = 0; start < indices.length; start += PROOFS_PER_TURN) {
      if (start > 0) await setImmediate();
      proven.push(...(await this.#network.provenTxOuts(indices.slice(start, start + PROOFS_PER_TURN))));
    }
    // If a block arrived meanwhile, the proofs are read again in one step, which finds their pages cached.
    const isConsistent = proven[0]?.proof.highestIndex === proven.at(-1)?.proof.highestIndex;
    return isConsistent ? proven : this.#network.provenTxOuts(indices);
  }

  async mixins(count: number, excluded: readonly Uint8Array[]): Promise<readonly ProvenTxOut[]> {
    const taken = await Promise.all(excluded.map((publicKey) => this.#positionOf(publicKey)));
    // The excluded outputs are the caller's inputs. If there are none, any output could be an input.
    const minTxOutCount = taken.length === 0 ? ALL_OUTPUTS : outputsNeeded(count, taken);
    const { txOutCount } = await (hasFogProofs(this.#network)
      ? this.#network.networkState({ minTxOutCount })
      : this.#heights({ minTxOutCount }));
    return this.proofsAt(chooseOutputs(count, txOutCount, taken));
  }

  async #requireBlock(index: BlockIndex): Promise<void> {
    const { blockCount } = await this.#heights();
    if (index < 0n || index >= blockCount) throw noBlock(index, `the ledger has ${blockCount} blocks`);
  }

  async #positionOf(publicKey: Uint8Array): Promise<bigint> {
    const index = await this.#outputs.txOutIndex(publicKey);
    if (index !== undefined) return index;
    throw notInLedger(publicKey);
  }

  #heights(options?: NetworkStateOptions) {
    return ("heights" in this.#network && this.#network.heights?.()) || this.#network.networkState(options);
  }
}

/** Returns the error to throw if the ledger has no output with this public key. */
export function notInLedger(publicKey: Uint8Array): WalletServiceError {
  return new WalletServiceError("TxoNotFound", "the ledger has no output with this public key", {
    data: { id: bytesToHex(publicKey), searched: "ledger" },
  });
}

function noBlocksOverFog(index: bigint): WalletServiceError {
  return noBlock(
    index,
    "this service uses Fog, which serves neither block headers nor lists of key images; run it with a local ledger",
  );
}

function noBlock(index: bigint, reason: string): WalletServiceError {
  return new WalletServiceError("BlockNotFound", `block ${index} not found: ${reason}`, {
    data: { index },
  });
}

function findEarliestTime(signatures: ReturnType<SignatureSource["signatures"]>): bigint | undefined {
  return signatures.map(({ signature }) => signature.signedAt).sort((a, b) => Number(a - b))[0];
}

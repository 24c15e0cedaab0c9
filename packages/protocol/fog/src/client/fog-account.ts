import { Code, ConnectError } from "@connectrpc/connect";
import type { AccountKey, ViewAccountKey } from "@mobilecoin-ts/account";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import {
  type BlockCount,
  recordOfTxOut,
  SubaddressTable,
  scanTxOuts,
  type TxOutRecord,
  USUAL_SUBADDRESSES,
} from "@mobilecoin-ts/transaction";
import { FogError } from "../error.ts";
import { greater, lesser } from "./block-ranges.ts";
import type { CallOptions, EnclaveCall } from "./enclave-call.ts";
import type { BlockOutputs, LedgerClient } from "./ledger-client.ts";
import {
  type MarkerTest,
  type ReceivedTxOut,
  ReceivedTxOuts,
  type UnclaimedTxOut,
} from "./received-tx-outs.ts";
import { decodeStoredAccount, encodeStoredAccount } from "./stored-account.ts";
import { TxOutSearch } from "./tx-out-search.ts";

/** The change subaddress of the network's first wallets. */
const FORMER_CHANGE_SUBADDRESS = 1n;

/** How many are asked about at once: as many as servers answer, for each request costs a round trip. */
const MAX_KEY_IMAGES = 2000;
const MAX_BLOCKS = 100n;

export interface FogAccountOptions {
  readonly account: AccountKey;
  /** `Query` of Fog view. */
  readonly queryView: EnclaveCall;
  readonly ledger: Pick<LedgerClient, "blocks" | "checkKeyImages">;
  /** Those whose outputs are the account's; what comes into the table later counts from the next `sync`. */
  readonly subaddresses?: SubaddressTable;
  /** What `store` gave. */
  readonly stored?: Uint8Array;
  /** Resets the stored `recoveredBlockCount` to 0, because the scan starts over. Adopted outputs are kept. */
  readonly restartsRecovery?: boolean;
  /**
   * Told which subaddresses were ever paid, before a balance is. Gives whether it has asked to `searchFor` others because of that:
   * what was paid to them is then found first.
   */
  readonly onPaid?: (subaddressIndices: ReadonlySet<bigint>) => boolean;
  /** Selects outputs that are not money. They are reported as `markers`, and their key images are never queried. */
  readonly isMarker?: MarkerTest;
  /** Returns true for outputs that the caller has kept since `prune`, so that they are not added a second time. */
  readonly isPruned?: (publicKey: Uint8Array) => boolean;
  /** Told of what is wrong with servers or records, and does not end a call. */
  readonly onProblem?: (problem: FogError) => void;
}

/** The result of scanning blocks with the view key. */
export interface RecoveredOutputs {
  readonly records: readonly TxOutRecord[];
  /** The indices of the subaddresses that received them. */
  readonly subaddresses: Iterable<bigint>;
  /** The block count that the scan reached. */
  readonly blockCount: BlockCount;
}

/** What an account has, true at one number of blocks. */
export interface FogSnapshot {
  readonly blockCount: BlockCount;
  /**
   * All that it received in these blocks, oldest first. What is `spent` in a later block already still belongs to the balance, and
   * cannot be paid with.
   */
  readonly txOuts: readonly ReceivedTxOut[];
  /** The outputs in these blocks that `isMarker` selected. */
  readonly markers: readonly Pick<ReceivedTxOut, "publicKey" | "blockIndex">[];
  /** The outputs in these blocks that the view key opens and that belong to no known subaddress. */
  readonly unclaimed: readonly UnclaimedTxOut[];
  /** The block count of the last scan whose outputs are included; 0 if none was passed to `adopt`. */
  readonly recoveredBlockCount: BlockCount;
  /** How many blocks any server was heard to have: where these are many more, one of them does not keep up. */
  readonly knownBlockCount: BlockCount;
  /** How far each service is, as of its last answer. */
  readonly heights: FogHeights;
}

/** Numbers of blocks. */
interface FogHeights {
  /** Without those that Fog view has missed and the ledger was not read for yet. */
  readonly view: BlockCount;
  readonly ledger: BlockCount;
}

/** Sums of what is unspent at the snapshot's blocks, by token id, in smallest units. */
export function balancesOf({
  blockCount,
  txOuts,
}: Pick<FogSnapshot, "blockCount" | "txOuts">): ReadonlyMap<bigint, bigint> {
  const sums = new Map<bigint, bigint>();
  for (const { amount, spent } of txOuts) {
    if (spent !== undefined && spent.blockIndex < blockCount) continue;
    sums.set(amount.tokenId, (sums.get(amount.tokenId) ?? 0n) + amount.value);
  }
  return sums;
}

/**
 * An account as Fog knows it (07 section 2.14): its outputs come from Fog view, whether they are spent from Fog ledger, and
 * what is told is true at one number of blocks, whichever of the two is behind.
 */
export class FogAccount {
  readonly #options: FogAccountOptions;
  readonly #view: ViewAccountKey;
  readonly #search: TxOutSearch;
  readonly #txOuts: ReceivedTxOuts;
  readonly #subaddresses: SubaddressTable;
  readonly #recognised = new Set<bigint>();
  readonly #syncs = new TaskQueue();
  /** The subaddresses of pruned and adopted outputs. */
  readonly #paid: Set<bigint>;
  #recoveredBlockCount: BlockCount;
  #knownBlockCount = 0n;
  #ledgerBlockCount = 0n;
  #snapshot: FogSnapshot = {
    blockCount: 0n,
    txOuts: [],
    markers: [],
    unclaimed: [],
    recoveredBlockCount: 0n,
    knownBlockCount: 0n,
    heights: { view: 0n, ledger: 0n },
  };

  /** @throws FogError `StoredState` */
  constructor(options: FogAccountOptions) {
    const { account, queryView, stored, onProblem = () => {} } = options;
    const known = stored === undefined ? undefined : decodeStoredAccount(account, stored);
    this.#options = options;
    this.#view = account.viewAccountKey();
    this.#subaddresses =
      options.subaddresses ??
      SubaddressTable.ofAccount(this.#view, [...USUAL_SUBADDRESSES, FORMER_CHANGE_SUBADDRESS]);
    this.#search = new TxOutSearch({ account, queryView, onProblem }, known?.search);
    this.#paid = new Set(known?.paid);
    this.#recoveredBlockCount = options.restartsRecovery === true ? 0n : (known?.recoveredBlockCount ?? 0n);
    for (const index of [...(known?.search.subaddresses ?? []), ...this.#paid]) this.#recognise(index);
    this.#txOuts = new ReceivedTxOuts(
      account,
      this.#subaddresses,
      onProblem,
      known?.txOuts,
      options.isMarker,
    );
    this.#settle();
  }

  /** What was known at the end of the last `sync`. */
  get snapshot(): FogSnapshot {
    return this.#snapshot;
  }

  /** The indices of the subaddresses that Fog view is queried for. */
  get searchedSubaddresses(): readonly bigint[] {
    return this.#search.state.subaddresses;
  }

  /**
   * Searches for what is paid to a subaddress's own address too, from the next `sync` on. Unasked that is the default one, to
   * which change is addressed as well. Each costs two search keys whenever there are new blocks.
   */
  searchFor(subaddressIndex: bigint): void {
    this.#recognise(subaddressIndex);
    this.#search.searchFor(subaddressIndex);
  }

  /**
   * Adds outputs that Fog has no records of. Snapshots include them once `sync` has learned which of them are spent.
   * Their subaddresses are recognized from now on, but not searched for.
   */
  adopt({ records, subaddresses, blockCount }: RecoveredOutputs): void {
    for (const index of subaddresses) {
      this.#paid.add(index);
      this.#recognise(index);
    }
    this.#txOuts.claim();
    for (const record of records) this.#add(record);
    this.#recoveredBlockCount = blockCount;
  }

  /**
   * Removes the current snapshot's spent outputs and markers from the snapshot and from the stored state. The caller
   * keeps them instead, and must provide `isPruned`.
   */
  prune(): void {
    const { blockCount, txOuts, markers } = this.#snapshot;
    const isSpent = ({ spent }: ReceivedTxOut) => spent !== undefined && spent.blockIndex < blockCount;
    const spent = txOuts.filter(isSpent);
    for (const { subaddressIndex } of spent) this.#paid.add(subaddressIndex);
    for (const { publicKey } of [...spent, ...markers]) this.#txOuts.remove(publicKey);
    this.#snapshot = { ...this.#snapshot, txOuts: txOuts.filter((txOut) => !isSpent(txOut)), markers: [] };
  }

  #add(record: TxOutRecord): void {
    if (this.#options.isPruned?.(record.publicKey) !== true) this.#txOuts.add(record);
  }

  #recognise(subaddressIndex: bigint): void {
    if (this.#recognised.has(subaddressIndex)) return;
    this.#recognised.add(subaddressIndex);
    const spendPublicKey = this.#view.subaddressSpendPublicKey(subaddressIndex).encode();
    this.#subaddresses.add(spendPublicKey, subaddressIndex);
  }

  /**
   * Asks Fog for what is new. When it fails, the snapshot stays, and what was found counts the next time.
   *
   * @throws FogError `BadAnswer`; what the calls throw
   */
  sync(options: CallOptions = {}): Promise<FogSnapshot> {
    return this.#syncs.run(() => this.#askForNews(options));
  }

  async #askForNews(options: CallOptions): Promise<FogSnapshot> {
    do {
      this.#txOuts.claim();
      for await (const records of this.#search.poll(options)) {
        for (const record of records) this.#add(record);
      }
      await this.#readMissedBlocks(options);
    } while (this.#options.onPaid?.(new Set([...this.#paid, ...this.#txOuts.paidSubaddresses])) === true);
    await this.#checkKeyImages(options);
    this.#settle();
    return this.#snapshot;
  }

  /** All that is known, to go on from in another process. It holds no key, but tells what the account received: keep it safe. */
  store(): Uint8Array {
    const stored = {
      search: this.#search.state,
      txOuts: this.#txOuts.records,
      paid: [...this.#paid],
      recoveredBlockCount: this.#recoveredBlockCount,
    };
    return encodeStoredAccount(this.#options.account, stored);
  }

  /** Looks for outputs in the blocks that Fog has no records of. Without them the snapshot ends before. */
  async #readMissedBlocks(options: CallOptions): Promise<void> {
    const missed = this.#search.missedBlocks;
    for (let count = MAX_BLOCKS; missed.first !== undefined; ) {
      try {
        const blocks = await this.#options.ledger.blocks(missed.lowest(count), options);
        const read = blocks.filter(({ index }) => missed.has(index));
        // The others are still to come to the server's ledger.
        if (read.length === 0) return;
        for (const block of read) {
          this.#scan(block);
          missed.delete(block.index);
        }
      } catch (error) {
        options.signal?.throwIfAborted();
        const isTooMuch = error instanceof ConnectError && error.code === Code.ResourceExhausted;
        if (!isTooMuch || count === 1n) {
          return this.#options.onProblem?.(new FogError("Behind", "missed blocks cannot be read yet", error));
        }
        count /= 2n;
      }
    }
  }

  #scan({ index: blockIndex, firstTxOutIndex, outputs, timestamp }: BlockOutputs): void {
    for (const { position } of scanTxOuts(this.#view, outputs, this.#subaddresses, { orphans: true })) {
      const globalIndex = firstTxOutIndex + BigInt(position);
      this.#add(recordOfTxOut(outputs[position]!, { globalIndex, blockIndex, timestamp }));
    }
  }

  async #checkKeyImages(options: CallOptions): Promise<void> {
    const keyImages = this.#txOuts.keyImagesToCheck();
    // Without any too: it tells how far the ledger is.
    for (let start = 0; start === 0 || start < keyImages.length; start += MAX_KEY_IMAGES) {
      const some = keyImages.slice(start, start + MAX_KEY_IMAGES);
      const answer = await this.#options.ledger.checkKeyImages(some, options);
      this.#txOuts.note(answer);
      this.#knownBlockCount = greater(this.#knownBlockCount, answer.blockCount);
      this.#ledgerBlockCount = answer.blockCount;
    }
  }

  /**
   * The number of blocks at which outputs and spends are both known (07 section 2.14.4). A block that is missing still is not
   * counted in, as the reference does.
   */
  #settle(): void {
    const bounds = [this.#search.missedBlocks.first, this.#txOuts.completeBlockCount];
    const blockCount = bounds.reduce<bigint>(
      (least, bound) => (bound === undefined ? least : lesser(least, bound)),
      this.#search.blockCount,
    );
    const standing = {
      knownBlockCount: greater(this.#knownBlockCount, this.#search.knownBlockCount),
      heights: {
        view: lesser(this.#search.missedBlocks.first ?? this.#search.blockCount, this.#search.blockCount),
        ledger: this.#ledgerBlockCount,
      },
    };
    this.#snapshot =
      blockCount < this.#snapshot.blockCount
        ? { ...this.#snapshot, ...standing }
        : {
            blockCount,
            recoveredBlockCount: this.#recoveredBlockCount,
            txOuts: this.#txOuts.before(blockCount),
            ...this.#txOuts.othersBefore(blockCount),
            ...standing,
          };
  }
}

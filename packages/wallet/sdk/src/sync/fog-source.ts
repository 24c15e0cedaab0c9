import type { ViewAccountKey } from "@mobilecoin-ts/account";
import { FogAccount, type FogAccountOptions, type FogServices } from "@mobilecoin-ts/fog/client";
import { type BlockCount, decryptMemo } from "@mobilecoin-ts/transaction";
import { fogUnavailable } from "../network/call-failure.ts";
import type { ContentPiece } from "../store/content-pieces.ts";
import type { AccountSource, AccountSourceOptions, ServiceHeights, SyncOptions } from "./account-source.ts";
import { FogOutputs } from "./fog-outputs.ts";
import { isLockOutput } from "./lock-output.ts";
import { unusableState } from "./output-record.ts";
import { type BlockOutputs, readFogBlock } from "./read-block.ts";
import { findingsOf, recoveryIsBehind, scanFogBlocks } from "./recovery-scan.ts";
import { decodeStoredState, EMPTY_STATE, joinPieces, StateEncoder } from "./stored-state.ts";
import { GAP_LIMIT, SubaddressBook, type Subaddresses } from "./subaddress-book.ts";
import { WalletState } from "./wallet-state.ts";

/** The most subaddresses that one `lookAt` call can add. Each costs two search keys whenever there are new blocks. */
const MAX_SUBADDRESSES = 1000n;

/** A recovery scan counts as complete if the server lacks no more than this many of the newest blocks. */
const MAX_RECOVERY_LAG = 10n;

/** Queries Fog for an account's outputs. */
export class FogSource implements AccountSource {
  readonly outputs: FogOutputs;
  readonly pollInterval = 500;
  readonly #view: ViewAccountKey;
  readonly #ledger: FogServices["fogLedger"];
  readonly #fog: FogAccount;
  readonly #subaddresses: SubaddressBook;
  readonly #encoder: StateEncoder;
  /** Undefined for the default of a ledger scan, which a smaller limit for Fog does not reduce. */
  readonly #recoveryGapLimit: bigint | undefined;
  /** The state of the recovery scan. Its findings are not used or queried until the scan completes. */
  #scan: WalletState | undefined;
  #isScanComplete = false;

  /** @throws SdkError or FogError `StoredState`; RangeError as `lookAt` */
  constructor(
    { queryView, fogLedger, onProblem }: FogServices & Pick<FogAccountOptions, "onProblem">,
    options: AccountSourceOptions,
  ) {
    const { account, subaddresses, gapLimit = 0n, stored, firstBlock = 0n } = options;
    this.#view = account.viewAccountKey();
    const known = stored === undefined ? EMPTY_STATE : decodeStoredState(this.#view, stored);
    if (stored !== undefined && known.fog === undefined) throw unusableState("it was not synced over Fog");
    this.outputs = new FogOutputs(this.#view, known, known.firstBlock ?? firstBlock);
    this.#ledger = fogLedger;
    this.#encoder = new StateEncoder(this.#view, known);
    this.#subaddresses = new SubaddressBook(this.#view, gapLimit);
    this.#recoveryGapLimit = gapLimit > GAP_LIMIT ? options.gapLimit : undefined;
    if (known.recovery.length > 0) this.#scan = this.#openScan(joinPieces(known.recovery));
    this.#fog = new FogAccount({
      account,
      queryView,
      ledger: fogLedger,
      isMarker: ({ amount, eMemo, sharedSecret }, subaddressIndex) =>
        amount.value === 0n &&
        isLockOutput({ amount, subaddressIndex, memoPayload: decryptMemo(eMemo, sharedSecret) }),
      isPruned: (publicKey) => this.outputs.has(publicKey),
      onPaid: (indices) => this.#bringIntoView(indices),
      ...(known.fog === undefined ? {} : { stored: known.fog }),
      ...(onProblem === undefined ? {} : { onProblem }),
    });
    for (const one of subaddresses) this.lookAt(one);
    this.#takeSnapshot();
  }

  get heights(): ServiceHeights {
    const { heights, knownBlockCount } = this.#fog.snapshot;
    return { ...heights, known: knownBlockCount };
  }

  async sync({ signal, onProgress }: SyncOptions): Promise<void> {
    this.#adoptFindings();
    try {
      this.#searchForAll();
      await this.#fog.sync({ signal });
    } catch (error) {
      signal?.throwIfAborted();
      throw fogUnavailable(error);
    }
    this.#takeSnapshot();
    onProgress?.({ blocks: this.outputs.blockCount, of: this.heights.known });
  }

  async recover(options: SyncOptions): Promise<BlockCount> {
    const { signal } = options;
    this.#isScanComplete = false;
    const scan = this.#scan ?? this.#openScan();
    this.#scan = scan;
    for (const range of this.#subaddresses.ranges) scan.lookAt(range);
    let end: BlockCount;
    try {
      const { blockCount } = await this.#ledger.checkKeyImages([], { signal });
      end = blockCount;
      for (const seen of [this.heights.known, this.outputs.blockCount]) if (seen > end) end = seen;
      await scanFogBlocks(this.#ledger, this.#view, scan, end, options);
    } catch (error) {
      signal?.throwIfAborted();
      throw fogUnavailable(error);
    }
    if (scan.blockCount + MAX_RECOVERY_LAG < end) throw recoveryIsBehind();
    this.#isScanComplete = true;
    return scan.blockCount;
  }

  #openScan(stored?: Uint8Array): WalletState {
    return new WalletState(this.#view, [], this.#recoveryGapLimit, stored, this.outputs.firstBlock);
  }

  /** Passes the findings of a completed scan to the Fog client, which reports them once it knows which are spent. */
  #adoptFindings(): void {
    if (!this.#isScanComplete || this.#scan === undefined) return;
    const findings = findingsOf(this.#view, this.#scan);
    this.#fog.adopt(findings);
    this.outputs.takeLocks(findings.locks);
    this.#scan = this.#openScan(findings.remainder);
    this.#isScanComplete = false;
  }

  /** Moves spent outputs and locks from the Fog client to `outputs`, so that later syncs do not process them. */
  #takeSnapshot(): void {
    if (this.outputs.take(this.#fog.snapshot)) this.#fog.prune();
  }

  #searchForAll(): void {
    for (const { from, to } of this.#subaddresses.ranges) {
      for (let index = from; index < to; index++) this.#fog.searchFor(index);
    }
  }

  /** Tracks the subaddresses within the gap limit of the paid ones. Returns whether any were added. */
  #bringIntoView(paid: ReadonlySet<bigint>): boolean {
    const isGrown = [...paid].filter((index) => this.#subaddresses.noteUse(index)).length > 0;
    if (isGrown) this.#searchForAll();
    return isGrown;
  }

  readBlock(index: bigint): Promise<BlockOutputs> {
    return readFogBlock(this.#ledger, index);
  }

  lookAt(subaddresses: Subaddresses): void {
    if (typeof subaddresses !== "bigint" && subaddresses.to - subaddresses.from > MAX_SUBADDRESSES) {
      throw new RangeError(
        `Fog is not asked for more than ${MAX_SUBADDRESSES} subaddresses; scan the ledger`,
      );
    }
    this.#subaddresses.add(subaddresses);
  }

  store(): Uint8Array {
    return joinPieces(this.storedPieces());
  }

  storedPieces(): readonly ContentPiece[] {
    return this.#encoder.piecesOf({
      ...this.outputs.state,
      fog: this.#fog.store(),
      firstBlock: this.#scan && this.outputs.firstBlock,
      recovery: this.#scan?.storedPieces() ?? [],
    });
  }
}

import { hexToBytes } from "@mobilecoin-ts/crypto";
import { KeyImagePoller, type KeyImageReply, type LedgerClient } from "@mobilecoin-ts/fog/client";
import { abortable } from "@mobilecoin-ts/runtime";
import type { BlockCount } from "@mobilecoin-ts/transaction";
import type { SyncedTxo } from "@mobilecoin-ts/transaction/offline";
import type {
  AccountSource,
  RecoverOptions,
  RecoveryContext,
  ServiceHeights,
  SourceSyncOptions,
} from "../../account/account-source.ts";
import type { Spending } from "../../account/state/key-image-log.ts";
import { joinPieces } from "../../account/state/stored-state.ts";
import { WalletState } from "../../account/state/wallet-state.ts";
import { fogUnavailable, missingBlock } from "../../network/call-failure.ts";
import { checkedBlocks } from "../../scan/checked-blocks.ts";
import type { BlockOutputs } from "../../scan/scanned-block.ts";
import { fogBlocks } from "./fog-blocks.ts";
import type { FogSourceServices } from "./fog-source.ts";
import { readFogBlock } from "./read-block.ts";
import { findFirstScanned, recoveryIsBehind, scanFogBlocks } from "./recovery-scan.ts";
import { replaceWatchedOutputs } from "./watch-recovery.ts";

/**
 * Syncs a view-only account on a network with Fog. It scans all blocks from Fog ledger, and queries the Fog ledger
 * enclave for spends.
 *
 * Such an account cannot use Fog view. Fog view's search keys are derived from the subaddress view private keys, and
 * sharing those keys would reveal the spend key.
 */
export class WatchSource implements AccountSource {
  readonly outputs: WalletState;
  readonly pollInterval = 500;
  readonly awaitsLedgerCheck = true;
  readonly #ledger: Pick<LedgerClient, "blocks" | "checkKeyImages">;
  readonly #keyImages: KeyImagePoller;
  readonly #currentBlockCount: FogSourceServices["currentBlockCount"];
  #blockCount: BlockCount = 0n;

  constructor(
    ledger: Pick<LedgerClient, "blocks" | "checkKeyImages">,
    outputs: WalletState,
    currentBlockCount: FogSourceServices["currentBlockCount"],
  ) {
    this.#currentBlockCount = currentBlockCount;
    this.#ledger = ledger;
    this.#keyImages = new KeyImagePoller(ledger);
    this.outputs = outputs;
    outputs.isWatchedOverFog = true;
  }

  get heights(): ServiceHeights {
    return { ledger: this.#blockCount, known: this.#blockCount };
  }

  async sync(
    { signal, onProgress, throttle }: SourceSyncOptions,
    ledgerCheck?: Promise<void>,
  ): Promise<void> {
    try {
      const spent = await this.#querySpends(signal, ledgerCheck);
      const of = this.#blockCount;
      if (this.outputs.blockCount >= of && !this.outputs.hasUnchecked) return;
      // With a spend key, the scan finds key images that the query did not include. The query is repeated after every
      // scan, even an interrupted one, so that it does not reveal whether the account was paid.
      const { derivesKeyImages } = this.outputs;
      if (derivesKeyImages) this.#keyImages.invalidateFrom(this.outputs.blockCount);
      const checker = this.outputs.createChecker();
      for await (const blocks of fogBlocks(this.#ledger, this.outputs.blockCount, of, signal)) {
        for await (const batch of checkedBlocks(blocks, checker)) {
          signal?.throwIfAborted();
          for (const { block, checked } of batch) {
            if (checked.opened.length > 0) await this.outputs.prepare(checked, signal);
            const keyImages = [...spent].flatMap(([keyImage, { spentIn }]) =>
              spentIn === block.index ? [hexToBytes(keyImage)] : [],
            );
            this.outputs.applyFromFog({ ...block, keyImages }, checked);
          }
          onProgress?.({ blocks: this.outputs.blockCount, of });
          if (throttle !== undefined) await abortable(throttle(), signal);
        }
      }
      if (!derivesKeyImages) return;
      const unchecked = this.outputs.listUnchecked();
      const late = unchecked.map(({ keyImage }) => keyImage);
      await this.outputs.load(late);
      const result = await collectSpends(
        this.#keyImages.query([...this.#listUnspent(), ...late], { signal }),
      );
      this.#noteEarlier(result.spent);
      if (result.blockCount >= this.outputs.blockCount)
        this.outputs.verifyWithSpends(unchecked, result.spent);
    } catch (error) {
      signal?.throwIfAborted();
      throw fogUnavailable(error);
    }
  }

  async prepareRepair(
    options: RecoverOptions,
  ): Promise<(context: RecoveryContext | undefined) => Promise<void>> {
    const { outputs } = this;
    const { signal } = options;
    const scan = this.#openScan(options.firstBlock);
    const fail = (error: unknown) => {
      signal?.throwIfAborted();
      throw fogUnavailable(error);
    };
    const catchUp = async () =>
      scanFogBlocks(this.#ledger, scan, await this.#currentBlockCount({ signal }), options, () => {
        outputs.recovery = { ...outputs.recovery, scan: () => [] };
      });
    const querySpends = async (keyImages: readonly Uint8Array[]) => {
      const poller = new KeyImagePoller(this.#ledger);
      const { spent } = await collectSpends(poller.query(keyImages, { signal }));
      // An omitted result or a lagging response does not mean that an output is unspent.
      if (poller.checkedBlockCount < scan.blockCount) throw recoveryIsBehind();
      return spent;
    };

    await catchUp().catch(fail);
    return async (context) => {
      // Syncs may have read further blocks during the scan.
      if (scan.blockCount < outputs.blockCount) await catchUp().catch(fail);
      await replaceWatchedOutputs(outputs, scan, querySpends, context).catch(fail);
      this.#keyImages.invalidateFrom(0n);
    };
  }

  /** Resumes or starts a recovery scan, which is saved with the wallet's state from now on. */
  #openScan(requestedBlock: bigint | undefined): WalletState {
    const { outputs } = this;
    const firstBlock = findFirstScanned(outputs);
    const restarts = requestedBlock !== undefined && requestedBlock <= firstBlock;
    const continuesAt = restarts ? undefined : outputs.recovery.continuesAt;
    const pieces = outputs.recovery.scan?.() ?? [];
    const stored = pieces.length > 0 ? joinPieces(pieces) : undefined;
    const { view, subaddresses } = outputs.scanScope;
    const scan = new WalletState(view, [], undefined, stored, continuesAt ?? firstBlock);
    scan.track(subaddresses);
    outputs.recovery = { ...outputs.recovery, continuesAt, scan: () => scan.storedPieces() };
    return scan;
  }

  async learnSpent(): Promise<void> {
    this.#keyImages.invalidateFrom(0n);
    try {
      await this.#querySpends(undefined);
    } catch (error) {
      throw fogUnavailable(error);
    }
  }

  async verify(txos: readonly SyncedTxo[], signal: AbortSignal | undefined): Promise<void> {
    const keyImages = txos.map(({ keyImage }) => keyImage);
    // Use a separate poller, because these are not the key images of all unspent outputs.
    const replies = new KeyImagePoller(this.#ledger).query(keyImages, { signal });
    const { blockCount, spent } = await collectSpends(replies).catch((error: unknown) => {
      signal?.throwIfAborted();
      throw fogUnavailable(error);
    });
    if (blockCount < this.outputs.blockCount) throw missingBlock("FogUnavailable", blockCount);
    await this.outputs.load(keyImages);
    this.outputs.verifyWithSpends(txos, spent);
    this.#noteEarlier(spent);
  }

  /**
   * Checks whether any of the unspent outputs have been spent, and returns all spends that it finds. Spends in blocks
   * that the wallet has already read are also recorded.
   */
  async #querySpends(
    signal: AbortSignal | undefined,
    ledgerCheck?: Promise<void>,
  ): Promise<ReadonlyMap<string, Spending>> {
    // Spends in blocks that the wallet has not read yet were not recorded.
    this.#keyImages.invalidateFrom(this.outputs.blockCount);
    const unspent = () => this.#listUnspent();
    const { blockCount, spent } = await collectSpends(this.#keyImages.poll(unspent, { signal }), ledgerCheck);
    this.#blockCount = blockCount;
    this.#noteEarlier(spent);
    return spent;
  }

  #listUnspent(): Uint8Array[] {
    return this.outputs.unspent().map(({ keyImage }) => keyImage);
  }

  #noteEarlier(spent: ReadonlyMap<string, Spending>): void {
    for (const [keyImage, spending] of spent) {
      if (spending.spentIn < this.outputs.blockCount) this.outputs.noteSpent(hexToBytes(keyImage), spending);
    }
  }

  readBlock(index: bigint): Promise<BlockOutputs> {
    return readFogBlock(this.#ledger, index);
  }

  lookAt(subaddresses: Parameters<AccountSource["lookAt"]>[0]): void {
    this.outputs.lookAt(subaddresses);
  }

  isTracked(index: bigint): boolean {
    return this.outputs.isTracked(index);
  }

  storedPieces(): ReturnType<WalletState["storedPieces"]> {
    return this.outputs.storedPieces();
  }
}

/** Returns the spends in the responses, keyed by hex key image, and the block count that all of the responses cover. */
async function collectSpends(replies: AsyncIterable<KeyImageReply>, ledgerCheck?: Promise<void>) {
  const spent = new Map<string, Spending>();
  let covered: BlockCount | undefined;
  for await (const { blockCount, spendings } of replies) {
    // The first query of a poll has no key images, and the poll does not continue until the check has passed.
    await ledgerCheck;
    if (covered === undefined || blockCount < covered) covered = blockCount;
    for (const [keyImage, spending] of spendings) {
      if (spending !== undefined)
        spent.set(keyImage, { spentIn: spending.blockIndex, spentAt: spending.time });
    }
  }
  return { blockCount: covered ?? 0n, spent };
}

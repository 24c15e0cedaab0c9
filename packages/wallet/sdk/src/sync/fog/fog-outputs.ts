import type { ViewAccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { FogSnapshot, ReceivedTxOut } from "@mobilecoin-ts/fog/client";
import {
  type BlockCount,
  type BlockIndex,
  decryptMemo,
  ENCRYPTED_FOG_HINT_LENGTH,
} from "@mobilecoin-ts/transaction";
import type { RecoveryContext } from "../../account/account-source.ts";
import { type Lock, readLockTerms } from "../../account/outputs/lock-output.ts";
import { type FoundTxOut, readTxOut, type WalletTxOut } from "../../account/outputs/wallet-tx-out.ts";
import type { Coverage } from "../../account/state/coverage.ts";
import { OwnedOutputs } from "../../account/state/owned-outputs.ts";
import { EMPTY_STATE, type StoredState } from "../../account/state/stored-state.ts";
import { isSameOutput, type KnownTxOut, selectReplaceable } from "./recovery-rules.ts";

/**
 * A placeholder for an output's Fog hint, which Fog does not store. The placeholder never appears in a ring, because
 * rings use the ledger's copy of the output.
 */
const NO_HINT = new Uint8Array(ENCRYPTED_FOG_HINT_LENGTH);

/** An account's outputs, as Fog and recovery scans report them. */
export class FogOutputs extends OwnedOutputs {
  /** The block at which recovery scans start. */
  firstBlock: BlockIndex;
  #blockCount: BlockCount;
  #recoveredBlockCount: BlockCount;
  #recordGaps: FogSnapshot["recordGaps"] = [];
  #hasMoved = false;
  #unqueried: readonly bigint[] = [];
  /** The key images, in hex, of outputs that were spent after the synced `blockCount`. */
  #spentSince: ReadonlySet<string> = new Set();
  /** The list that `take` has last applied completely, and the resulting revision. */
  #taken: { readonly txOuts: FogSnapshot["txOuts"]; readonly revision: number } | undefined;

  constructor(view: ViewAccountKey, stored: StoredState, firstBlock: BlockIndex) {
    super(view, stored);
    this.firstBlock = firstBlock;
    this.#blockCount = stored.blockCount;
    this.#recoveredBlockCount = stored.recoveredBlockCount;
    for (const output of stored.unclaimed) this.putUnclaimed(output);
  }

  override get blockCount(): BlockCount {
    return this.#blockCount;
  }

  override get coverage(): Coverage {
    const blockCount = this.#recoveredBlockCount;
    const { firstBlock } = this;
    const scanned: Coverage =
      blockCount === 0n ? { kind: "fogOnly" } : { kind: "recovered", firstBlock, blockCount };
    const isComplete = this.#recordGaps.every(
      (gap) => firstBlock <= gap.startBlock && gap.endBlock <= blockCount,
    );
    return isComplete && !this.#hasMoved ? scanned : { ...scanned, hasMissingRecords: true };
  }

  get state(): StoredState {
    return {
      ...EMPTY_STATE,
      ...this.storedOutputs,
      blockCount: this.#blockCount,
      recoveredBlockCount: this.#recoveredBlockCount,
    };
  }

  override isSpentSince({ keyImage }: WalletTxOut): boolean {
    return this.#spentSince.size > 0 && this.#spentSince.has(bytesToHex(keyImage));
  }

  /** Resets the coverage for a scan that starts over. Outputs that were already recovered are kept. */
  restartRecovery(firstBlock: BlockIndex): void {
    this.firstBlock = firstBlock;
    this.#recoveredBlockCount = 0n;
    this.revise();
  }

  /** @param hasMoved Whether the store has moved to another Fog since the last recovery. */
  takeRecordGaps({ recordGaps }: FogSnapshot, hasMoved: boolean): void {
    const { hasMissingRecords } = this.coverage;
    this.#recordGaps = recordGaps;
    this.#hasMoved = hasMoved;
    if (this.coverage.hasMissingRecords !== hasMissingRecords) this.revise();
  }

  override get unqueried(): readonly bigint[] {
    return this.#unqueried;
  }

  takeUnqueried(indices: readonly bigint[]): void {
    if (indices.length !== this.#unqueried.length) this.revise();
    this.#unqueried = indices;
  }

  takeLocks(locks: readonly Lock[]): void {
    for (const lock of locks) if (this.history.findLock(lock.publicKey) === undefined) this.putLock(lock);
  }

  /** Returns the public keys of the snapshot's outputs that are new, unless they are in the archived history. */
  listUnknownKeys({ txOuts, markers, unclaimed }: FogSnapshot): Uint8Array[] {
    if (!this.history.isPaged) return [];
    const newUnclaimed = unclaimed.filter(({ publicKey }) => !this.hasInMemory(publicKey));
    const newOwned = this.#omitTaken(txOuts).filter(
      ({ publicKey }) => this.findUnspentByPublicKey(publicKey) === undefined,
    );
    return [...newOwned, ...markers, ...newUnclaimed].map(({ publicKey }) => publicKey);
  }

  /**
   * Compares this state with a snapshot that lists all of the account's outputs, including spent ones. Returns a function
   * that removes everything that the snapshot contradicts, and which must be followed immediately by `take`.
   * That function returns whether it removed an output for its contents, and not only for its spend.
   * Throws the store's errors.
   */
  async prepareReplacement(
    snapshot: FogSnapshot,
    context: RecoveryContext | undefined,
  ): Promise<() => boolean> {
    const listed = [...snapshot.txOuts, ...snapshot.unclaimed];
    const byPublicKey = new Map(listed.map((txOut) => [bytesToHex(txOut.publicKey), txOut]));
    const find = ({ txOut }: KnownTxOut) => byPublicKey.get(bytesToHex(txOut.publicKey));
    const isWrong = (known: KnownTxOut) => {
      const found = find(known);
      return !isSameOutput(known, found && foundTxOut(found));
    };
    const hasWrongSpend = (known: WalletTxOut) => {
      const found = find(known);
      const spentIn = found && "spent" in found ? found.spent?.blockIndex : undefined;
      return spentIn !== known.spentIn || known.spentIn! >= snapshot.blockCount;
    };

    const history = await this.history.readAll();
    const locks = [...history.flatMap((part) => part.locks), ...snapshot.markers];
    const disputed = history
      .flatMap(({ spent }) => spent)
      .filter((one) => isWrong(one) || hasWrongSpend(one));
    const replaceable = await selectReplaceable(disputed, locks, context);
    const { outputs, unclaimed } = this.storedOutputs;
    const removed = [...replaceable, ...[...outputs, ...unclaimed].filter(isWrong)];

    await this.load([...listed, ...snapshot.markers].map(({ publicKey }) => publicKey));
    return () => {
      this.remove(new Set(removed.map(({ txOut }) => bytesToHex(txOut.publicKey))), history);
      this.#blockCount = snapshot.blockCount;
      this.revise();
      return removed.some(isWrong);
    };
  }

  /**
   * Applies a snapshot and returns true. If the snapshot is older than this state, ignores it and returns false. Load
   * the result of `listUnknownKeys` first.
   */
  take({ blockCount, recoveredBlockCount, txOuts, markers, unclaimed }: FogSnapshot): boolean {
    if (blockCount < this.#blockCount) return false;
    this.takeLocks(markers.map(toLock));
    for (const txOut of unclaimed) {
      if (!this.hasInMemory(txOut.publicKey) && !this.has(txOut.publicKey))
        this.putUnclaimed({ ...foundTxOut(txOut), spendPublicKey: txOut.spendPublicKey });
    }
    const spentSince = new Set<string>();
    for (const txOut of this.#omitTaken(txOuts)) {
      const { keyImage, spent, subaddressIndex } = txOut;
      const isSpent = spent !== undefined && spent.blockIndex < blockCount;
      if (spent !== undefined && !isSpent) spentSince.add(bytesToHex(keyImage));
      const known = this.findByPublicKey(txOut.publicKey);
      if (known !== undefined && (known.spentIn !== undefined || !isSpent)) continue;
      const output = known ?? readTxOut(foundTxOut(txOut), { subaddressIndex, keyImage });
      this.put(isSpent ? { ...output, spentIn: spent.blockIndex, spentAt: spent.time } : output);
    }
    if (recoveredBlockCount !== this.#recoveredBlockCount) this.revise();
    this.#spentSince = spentSince;
    this.#blockCount = blockCount;
    this.#recoveredBlockCount = recoveredBlockCount;
    this.#taken = spentSince.size === 0 ? { txOuts, revision: this.revision } : undefined;
    return true;
  }

  /** Returns no outputs if neither the list nor this state has changed, as after most blocks, and otherwise all. */
  #omitTaken(txOuts: FogSnapshot["txOuts"]): FogSnapshot["txOuts"] {
    return this.#taken?.txOuts === txOuts && this.#taken.revision === this.revision ? [] : txOuts;
  }
}

function foundTxOut(txOut: Omit<ReceivedTxOut, "subaddressIndex" | "keyImage" | "spent">): FoundTxOut {
  const { maskedAmount, targetKey, publicKey, eMemo, globalIndex, blockIndex, time, amount, sharedSecret } =
    txOut;
  return {
    txOut: { maskedAmount, targetKey, publicKey, eFogHint: NO_HINT, eMemo },
    ...{ globalIndex, blockIndex, receivedAt: time, amount, sharedSecret },
  };
}

function toLock({ publicKey, blockIndex, recovered }: FogSnapshot["markers"][number]): Lock {
  const terms =
    recovered &&
    readLockTerms(recovered.amount.tokenId, decryptMemo(recovered.eMemo, recovered.sharedSecret));
  return { publicKey, blockIndex, terms };
}

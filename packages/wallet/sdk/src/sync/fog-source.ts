import { bytesToHex } from "@mobilecoin-ts/crypto";
import {
  FogAccount,
  type FogAccountOptions,
  type FogServices,
  type FogSnapshot,
  type ReceivedTxOut,
} from "@mobilecoin-ts/fog/client";
import { type BlockCount, decryptMemo, ENCRYPTED_FOG_HINT_LENGTH } from "@mobilecoin-ts/transaction";
import { fogUnavailable } from "../network/call-failure.ts";
import type { AccountSource, AccountSourceOptions, ServiceHeights, SyncOptions } from "./account-source.ts";
import { isLockOutput } from "./lock-output.ts";
import { OwnedOutputs } from "./owned-outputs.ts";
import { SubaddressBook, type Subaddresses } from "./subaddress-book.ts";
import { type FoundTxOut, readTxOut, type WalletTxOut } from "./wallet-tx-out.ts";

/** Subaddresses that can be asked for together: each costs two search keys whenever there are new blocks. */
const MAX_SUBADDRESSES = 1000n;

/** Fog keeps no hints; rings take the ledger's copy of an output. */
const NO_HINT = new Uint8Array(ENCRYPTED_FOG_HINT_LENGTH);

/** What an account owns, as Fog tells it. */
class FogOutputs extends OwnedOutputs {
  #blockCount = 0n;
  /** Key images, in hex, of what is unspent at `blockCount` and was spent since. */
  #spentSince: ReadonlySet<string> = new Set();

  override get blockCount(): BlockCount {
    return this.#blockCount;
  }

  override spendable(tokenId?: bigint): WalletTxOut[] {
    return this.unspent(tokenId).filter(({ keyImage }) => !this.#spentSince.has(bytesToHex(keyImage)));
  }

  take({ blockCount, txOuts, markers, unclaimed }: FogSnapshot): void {
    for (const { publicKey, blockIndex } of markers) this.putLock(publicKey, blockIndex);
    for (const txOut of unclaimed) {
      if (this.blockOf(txOut.publicKey) === undefined)
        this.putUnclaimed(foundTxOut(txOut), txOut.spendPublicKey);
    }
    const spentSince = new Set<string>();
    for (const txOut of txOuts) {
      const { keyImage, spent, subaddressIndex } = txOut;
      const isSpent = spent !== undefined && spent.blockIndex < blockCount;
      if (spent !== undefined && !isSpent) spentSince.add(bytesToHex(keyImage));
      const known = this.find(keyImage);
      if (known !== undefined && (known.spentIn !== undefined || !isSpent)) continue;
      const output = known ?? readTxOut(foundTxOut(txOut), { subaddressIndex, keyImage });
      this.put(isSpent ? { ...output, spentIn: spent.blockIndex, spentAt: spent.time } : output);
    }
    this.#spentSince = spentSince;
    this.#blockCount = blockCount;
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

/** Asks Fog for what an account owns. */
export class FogSource implements AccountSource {
  readonly outputs: FogOutputs;
  readonly pollInterval = 500;
  readonly #fog: FogAccount;
  readonly #subaddresses: SubaddressBook;

  /** @throws FogError `StoredState`; RangeError as `lookAt` */
  constructor(
    { queryView, fogLedger, onProblem }: FogServices & Pick<FogAccountOptions, "onProblem">,
    options: AccountSourceOptions,
  ) {
    const { account, subaddresses, gapLimit = 0n, stored } = options;
    this.outputs = new FogOutputs(account.viewAccountKey());
    this.#subaddresses = new SubaddressBook(account.viewAccountKey(), gapLimit);
    this.#fog = new FogAccount({
      account,
      queryView,
      ledger: fogLedger,
      isMarker: ({ amount, eMemo, sharedSecret }, subaddressIndex) =>
        amount.value === 0n &&
        isLockOutput({ amount, subaddressIndex, memoPayload: decryptMemo(eMemo, sharedSecret) }),
      onPaid: (indices) => this.#bringIntoView(indices),
      ...(stored === undefined ? {} : { stored }),
      ...(onProblem === undefined ? {} : { onProblem }),
    });
    for (const one of subaddresses) this.lookAt(one);
    this.outputs.take(this.#fog.snapshot);
  }

  get heights(): ServiceHeights {
    const { heights, knownBlockCount } = this.#fog.snapshot;
    return { ...heights, known: knownBlockCount };
  }

  async sync({ signal, onProgress }: SyncOptions): Promise<void> {
    try {
      this.#searchForAll();
      await this.#fog.sync({ signal });
    } catch (error) {
      signal?.throwIfAborted();
      throw fogUnavailable(error);
    }
    const { snapshot } = this.#fog;
    this.outputs.take(snapshot);
    onProgress?.({ blocks: snapshot.blockCount, of: snapshot.knownBlockCount });
  }

  #searchForAll(): void {
    for (const { from, to } of this.#subaddresses.ranges) {
      for (let index = from; index < to; index++) this.#fog.searchFor(index);
    }
  }

  /** Looks at those behind the ones that were paid, too; gives whether any was new. */
  #bringIntoView(paid: ReadonlySet<bigint>): boolean {
    const isGrown = [...paid].filter((index) => this.#subaddresses.noteUse(index)).length > 0;
    if (isGrown) this.#searchForAll();
    return isGrown;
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
    return this.#fog.store();
  }
}

import type { AccountKey } from "@mobilecoin-ts/account";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import type { Tx } from "@mobilecoin-ts/transaction";
import {
  type DeviceMemo,
  LocalRingSigner,
  signUnsignedTx,
  type UnsignedTx,
  type UnsyncedTxo,
} from "@mobilecoin-ts/transaction/offline";

export interface SignerCallOptions {
  readonly signal?: AbortSignal | undefined;
}

/**
 * Signs transactions where the spend key is: in this process, in another one, on a device. A wallet that has view keys only needs
 * more of it: without `keyImages` it cannot know what is spent, and without `memoMac` it does not tell recipients who paid.
 * Each call must eventually resolve or reject. The wallet sets no deadline, because a signer may be waiting for its user.
 */
export interface TransactionSigner {
  /** A transaction whose fee map digest is empty, as `signUnsignedTx` gives it. */
  sign(unsigned: UnsignedTx, options?: SignerCallOptions): Promise<Tx>;
  /**
   * Key images of outputs, 32 bytes each, in the order asked. Wallets ask for those of new outputs whenever they have found some, and
   * at first for all that the account ever received.
   */
  keyImages?(outputs: readonly UnsyncedTxo[], options?: SignerCallOptions): Promise<readonly Uint8Array[]>;
  /** 16 bytes, as `deviceMemoMac` gives them: prove to a recipient who paid. */
  memoMac?(memo: DeviceMemo, options?: SignerCallOptions): Promise<Uint8Array>;
}

const localSigners = new WeakSet<TransactionSigner>();

/** Declares that a signer keeps no copy of the transactions that it signs. Returns the signer. */
export function markLocal(signer: TransactionSigner): TransactionSigner {
  localSigners.add(signer);
  return signer;
}

/** Returns whether a transaction stays private to the wallet when this signer signs it. */
export function isLocal(signer: TransactionSigner | undefined): boolean {
  return signer !== undefined && localSigners.has(signer);
}

/** Signs with the keys of an account in this process. */
export function localSigner(account: AccountKey, random: RandomBytes): TransactionSigner {
  const signer = new LocalRingSigner(account);
  return markLocal({ sign: async (unsigned) => signUnsignedTx(unsigned, { signer, random }) });
}

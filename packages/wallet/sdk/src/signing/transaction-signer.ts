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
import { bindToCopy } from "../package-copy.ts";
import { type AccountKeys, viewKeyOf } from "./account-keys.ts";

export interface SignerCallOptions {
  readonly signal?: AbortSignal | undefined;
  /**
   * The root spend public key of the calling wallet's account. A signer that holds a different account should reject
   * the call, because the wallet cannot verify key images or memo MACs.
   */
  readonly spendPublicKey?: Uint8Array | undefined;
}

/**
 * A transaction signer. Its spend key may be in this process, in another process or on a device.
 *
 * The optional methods are for view-only wallets. Without `keyImages`, such a wallet cannot detect spends. Without
 * `memoMac`, recipients cannot identify the sender.
 *
 * Each call must eventually resolve or reject. The wallet sets no deadline, because a signer may be waiting for its
 * user.
 */
export interface TransactionSigner {
  /**
   * Signs a transaction. The signed transaction must have an empty fee map digest, like the transactions that
   * `signUnsignedTx` returns.
   */
  sign(unsigned: UnsignedTx, options?: SignerCallOptions): Promise<Tx>;
  /**
   * Returns the 32-byte key image of each output, in the requested order. The first request covers every output that
   * the account has received, and later ones cover newly found outputs.
   */
  keyImages?(outputs: readonly UnsyncedTxo[], options?: SignerCallOptions): Promise<readonly Uint8Array[]>;
  /** Returns the 16-byte MAC that authenticates the sender to a recipient, as `deviceMemoMac` computes it. */
  memoMac?(memo: DeviceMemo, options?: SignerCallOptions): Promise<Uint8Array>;
}

/** Returns the options for a signer call on behalf of an account. */
export function signerCall(account: AccountKeys, signal: AbortSignal | undefined): SignerCallOptions {
  return { signal, spendPublicKey: viewKeyOf(account).spendPublicKey.encode() };
}

const localSigners = new WeakSet<TransactionSigner>();

/**
 * Marks a signer as local, meaning that it keeps no copy of the transactions that it signs. Returns the same signer.
 */
export function markLocal(signer: TransactionSigner): TransactionSigner {
  localSigners.add(signer);
  return bindToCopy(signer);
}

/** Returns whether a signer is local, meaning that the transactions it signs do not leave the wallet. */
export function isLocal(signer: TransactionSigner | undefined): boolean {
  return signer !== undefined && localSigners.has(signer);
}

/** Returns a signer that uses an account's keys in this process. */
export function localSigner(account: AccountKey, random: RandomBytes): TransactionSigner {
  const signer = new LocalRingSigner(account);
  return markLocal({ sign: async (unsigned) => signUnsignedTx(unsigned, { signer, random }) });
}

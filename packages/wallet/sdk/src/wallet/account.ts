import { AccountKey, mnemonicFromEntropy, ViewAccountKey } from "@mobilecoin-ts/account";
import type { FogOfAddresses } from "../network/network.ts";
import type { AccountKeys } from "../signing/account-keys.ts";
import { type ViewKeys, viewAccountKeyOf } from "../signing/view-keys.ts";

/** The account that a wallet opens. */
export type WalletAccount =
  /** A recovery phrase. */
  | string
  | {
      /** The recovery phrase, which usually has 24 English words. */
      readonly mnemonic: string;
      /** The index of the account to derive from the phrase. Defaults to 0. */
      readonly accountIndex?: number;
    }
  /** The 16 to 32 bytes of entropy that a recovery phrase encodes. */
  | {
      readonly entropy: Uint8Array;
      /** The index of the account to derive. Defaults to 0. */
      readonly accountIndex?: number;
    }
  /** The 32-byte root entropy of a legacy account, which predates recovery phrases. */
  | { readonly rootEntropy: Uint8Array }
  | AccountKey
  /** The keys of a view-only account. The wallet scans all blocks for its outputs, even on a network with Fog. */
  | ViewKeys
  | ViewAccountKey;

/**
 * Derives an account's keys. Addresses that are derived from a recovery phrase or entropy use the network's Fog
 * service.
 *
 * @throws AccountError `InvalidMnemonic`, `IndexOutOfRange`, `Key` or `LengthMismatch`.
 */
export async function accountKeysOf(account: WalletAccount, fog?: FogOfAddresses): Promise<AccountKeys> {
  if (account instanceof AccountKey || account instanceof ViewAccountKey) return account;
  if (typeof account === "string") return AccountKey.derive(account, 0, fog);
  if ("viewPrivate" in account) return viewAccountKeyOf(account);
  if ("rootEntropy" in account) return AccountKey.fromRootEntropy(account.rootEntropy, fog);
  if (!("mnemonic" in account || "entropy" in account))
    throw new TypeError(
      "expected the account to be a recovery phrase, or keys from the same package and thread",
    );
  const mnemonic = "mnemonic" in account ? account.mnemonic : mnemonicFromEntropy(account.entropy);
  return AccountKey.derive(mnemonic, account.accountIndex ?? 0, fog);
}

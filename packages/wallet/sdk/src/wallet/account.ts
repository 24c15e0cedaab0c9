import { AccountKey, mnemonicFromEntropy, ViewAccountKey } from "@mobilecoin-ts/account";
import type { FogOfAddresses } from "../network/network.ts";
import type { AccountKeys } from "../signing/account-keys.ts";
import { type ViewKeys, viewAccountKeyOf } from "../signing/view-keys.ts";

/** Whose wallet it is. */
export type WalletAccount =
  /** The words of its phrase, as people write them. */
  | string
  | { readonly mnemonic: string; readonly accountIndex?: number }
  /** 16 to 32 bytes, from which the words come. */
  | { readonly entropy: Uint8Array; readonly accountIndex?: number }
  /** 32 bytes, from which the keys of accounts came before there were phrases. */
  | { readonly rootEntropy: Uint8Array }
  | AccountKey
  /** Of an account whose spend key is elsewhere: they find what it receives in a whole ledger, that of a network with Fog, too. */
  | ViewKeys
  | ViewAccountKey;

/**
 * The keys that a wallet has of its account; addresses of one from words have the network's Fog.
 *
 * @throws AccountError `InvalidMnemonic`, `IndexOutOfRange`, `Key`, `LengthMismatch`
 */
export async function accountKeysOf(account: WalletAccount, fog?: FogOfAddresses): Promise<AccountKeys> {
  if (account instanceof AccountKey || account instanceof ViewAccountKey) return account;
  if (typeof account === "string") return AccountKey.derive(account, 0, fog);
  if ("viewPrivate" in account) return viewAccountKeyOf(account);
  if ("rootEntropy" in account) return AccountKey.fromRootEntropy(account.rootEntropy, fog);
  const mnemonic = "mnemonic" in account ? account.mnemonic : mnemonicFromEntropy(account.entropy);
  return AccountKey.derive(mnemonic, account.accountIndex ?? 0, fog);
}

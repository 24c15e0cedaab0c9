import { AccountKey, mnemonicFromEntropy, ViewAccountKey } from "@mobilecoin-ts/account";
import { checkOptions, type OptionTypes } from "../check-options.ts";
import { readField } from "../known-fields.ts";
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

/** Returns the keys that `accountKeysOf(account, fog)` would return, given its result without `fog`. It derives nothing again. */
export function addFog(
  keys: AccountKeys,
  account: WalletAccount,
  fog: FogOfAddresses | undefined,
): AccountKeys {
  return keys instanceof AccountKey && keys !== account ? keys.withFog(fog) : keys;
}

/**
 * Derives an account's keys. Addresses that are derived from a recovery phrase or entropy use the network's Fog
 * service.
 *
 * @throws AccountError `InvalidMnemonic`, `IndexOutOfRange`, `Key` or `LengthMismatch`. TypeError if a field is
 * unknown or has the wrong type.
 */
export async function accountKeysOf(account: WalletAccount, fog?: FogOfAddresses): Promise<AccountKeys> {
  if (account instanceof AccountKey || account instanceof ViewAccountKey) return account;
  if (typeof account === "string") return AccountKey.derive(account, 0, fog);
  const check = <Keys extends object>(keys: Keys, types: OptionTypes<NoInfer<Keys>>) =>
    checkOptions("openWallet", keys, types, "`account`");
  if (hasField(account, "viewPrivate"))
    return viewAccountKeyOf(
      check(account, { viewPrivate: "bytes", spendPublic: "bytes", address: "object", firstBlock: "bigint" }),
    );
  if (hasField(account, "rootEntropy"))
    return AccountKey.fromRootEntropy(check(account, { rootEntropy: "bytes" }).rootEntropy, fog);
  if (hasField(account, "mnemonic")) {
    const { mnemonic, accountIndex = 0 } = check(account, { mnemonic: "string", accountIndex: "number" });
    return AccountKey.derive(mnemonic, accountIndex, fog);
  }
  if (hasField(account, "entropy")) {
    const { entropy, accountIndex = 0 } = check(account, { entropy: "bytes", accountIndex: "number" });
    return AccountKey.derive(mnemonicFromEntropy(entropy), accountIndex, fog);
  }
  throw new TypeError(
    "expected the account to be a recovery phrase, an object such as { mnemonic, accountIndex }, or keys from the same package and thread",
  );
}

function hasField<Keys extends object, Name extends string>(
  keys: Keys,
  name: Name,
): keys is Extract<Keys, Record<Name, unknown>> {
  return readField(keys, name) !== undefined;
}

import { AccountKey } from "@mobilecoin-ts/account";
import { SdkError } from "../error.ts";
import type { FogAccess, LedgerAccess } from "../network/ledger-access.ts";
import type { AccountKeys } from "../signing/account-keys.ts";
import type { AccountSource, AccountSourceOptions } from "./account-source.ts";
import { LedgerSource } from "./ledger-source.ts";
import { WalletState } from "./wallet-state.ts";

export interface SourceOptions extends Omit<AccountSourceOptions, "account"> {
  readonly account: AccountKeys;
}

/**
 * Looks for what an account owns, in the ledger itself or by the Fog of a network.
 *
 * @throws RangeError as `AccountSource.lookAt`; SdkError or, over Fog, FogError `StoredState`; SdkError `SpendKeyNeeded` for view keys
 * where the network lets nobody read its blocks
 */
export function openSource(network: LedgerAccess | FogAccess, options: SourceOptions): AccountSource {
  const { account, subaddresses, gapLimit, stored, firstBlock, issued } = options;
  const isFog = "openAccount" in network;
  if (isFog && account instanceof AccountKey) return network.openAccount({ ...options, account });
  const outputs = new WalletState(account, subaddresses, gapLimit, stored, firstBlock);
  if (issued !== undefined) outputs.track([...issued.overFog, ...issued.overLedger]);
  if (!isFog) return new LedgerSource(network, outputs, account.viewPrivateKey);
  if (network.watchAccount !== undefined) return network.watchAccount(outputs);
  throw new SdkError(
    "SpendKeyNeeded",
    "Fog files outputs under the view private keys of subaddresses, from which the account's spend key follows: with view keys only, " +
      "read the whole ledger instead",
  );
}

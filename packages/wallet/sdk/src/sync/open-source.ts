import { AccountKey } from "@mobilecoin-ts/account";
import type { AccountSource, AccountSourceOptions } from "../account/account-source.ts";
import { WalletState } from "../account/state/wallet-state.ts";
import { SdkError } from "../error.ts";
import { type FogAccess, type LedgerAccess, requireCompleteWrapper } from "../network/ledger-access.ts";
import type { AccountKeys } from "../signing/account-keys.ts";
import type { WalletRecords } from "../store/wallet-records.ts";
import { LedgerSource } from "./ledger/ledger-source.ts";

export interface SourceOptions extends Omit<AccountSourceOptions, "account"> {
  readonly account: AccountKeys;
  /** The records to which the key image log is paged out. Without them, its older part is dropped. */
  readonly logRecords?: WalletRecords | undefined;
  /** See `OpenWalletOptions.earlierSubaddresses`. */
  readonly earlierSubaddresses?: SourceOptions["subaddresses"] | undefined;
  /** See `OpenWalletOptions.scansInBackground`. */
  readonly scansInBackground?: boolean | undefined;
}

/**
 * Opens the source that finds an account's outputs. It either scans the ledger or queries Fog.
 *
 * @throws The same RangeError as `AccountSource.lookAt`.
 * @throws TypeError or RangeError if `gapLimit` is invalid.
 * @throws SdkError `StoredState`. With Fog, this can also be a FogError.
 * @throws SdkError `SpendKeyNeeded` if the account is view-only and the network does not serve blocks.
 */
export function openSource(network: LedgerAccess | FogAccess, options: SourceOptions): AccountSource {
  const { account, subaddresses, stored, firstBlock, issued, external } = options;
  // JavaScript callers may omit an option with `null`.
  const gapLimit = options.gapLimit ?? undefined;
  requireCompleteWrapper(network);
  const isFog = "openAccount" in network;
  if (isFog && account instanceof AccountKey) return network.openAccount({ ...options, account, gapLimit });
  const outputs = new WalletState(
    account,
    subaddresses,
    gapLimit,
    stored,
    firstBlock,
    external,
    isFog
      ? undefined
      : {
          localLedger: network.localLedger,
          scansInBackground: options.scansInBackground === true && network.verifiesBlocks === true,
        },
  );
  if (issued !== undefined) outputs.track([...issued.overFog, ...issued.overLedger]);
  if (!isFog) {
    const { earlierSubaddresses: earlier, logRecords } = options;
    const openFog =
      earlier !== undefined && account instanceof AccountKey
        ? () => network.openFogAccount?.({ account, subaddresses: earlier, gapLimit, stored: undefined })
        : undefined;
    return new LedgerSource(network, outputs, account.viewPrivateKey, logRecords, openFog);
  }
  outputs.isWatchedOverFog = true;
  if (network.watchAccount !== undefined) return network.watchAccount(outputs);
  throw new SdkError(
    "SpendKeyNeeded",
    "a view-only wallet cannot query Fog, because Fog queries require subaddress view private keys, " +
      "and sharing those keys with a view-only wallet would reveal the spend key; " +
      "use a connection that serves the full ledger instead",
  );
}

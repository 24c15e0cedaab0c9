import { AccountKey } from "@mobilecoin-ts/account";
import type { AccountSource, AccountSourceOptions } from "../account/account-source.ts";
import { WalletState } from "../account/state/wallet-state.ts";
import type { IndexRange } from "../account/subaddresses/index-ranges.ts";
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
  /** Whether Fog can lower `firstBlock` by naming an output of the default subaddress or an issued one. */
  readonly findsEarlierOutputs?: boolean | undefined;
  /** See `OpenWalletOptions.scansInBackground`. */
  readonly scansInBackground?: boolean | undefined;
}

/** The number of subaddresses for which Fog is queried before a scan. Each one makes the query larger. */
const MAX_EARLIER_SUBADDRESSES = 1000n;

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
    const { logRecords } = options;
    const mayStartLate = options.findsEarlierOutputs && outputs.firstBlock > 0n;
    const earlier = mayStartLate ? limitToFog(outputs.issued.list) : options.earlierSubaddresses;
    const openFog =
      earlier !== undefined && account instanceof AccountKey
        ? () =>
            network.openFogAccount?.({
              account,
              subaddresses: earlier,
              gapLimit: mayStartLate ? 0n : gapLimit,
              stored: undefined,
            })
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

/** Returns the first `MAX_EARLIER_SUBADDRESSES` indexes of the ranges. */
function limitToFog(ranges: readonly IndexRange[]): IndexRange[] {
  let left = MAX_EARLIER_SUBADDRESSES;
  return ranges.flatMap(({ from, to }) => {
    const count = to - from < left ? to - from : left;
    left -= count;
    return count > 0n ? [{ from, to: from + count }] : [];
  });
}

import { AccountKey } from "@mobilecoin-ts/account";
import type { AccountSource } from "../account/account-source.ts";
import { HistoryArchive } from "../account/archive/history-archive.ts";
import { ACCOUNT_STATE, loadIssued, recordIdOf, VERIFIED_START } from "../account/state/account-records.ts";
import { isDamagedState } from "../account/state/stored-state.ts";
import { readFormerFogState } from "../migrations/account-state.ts";
import type { FogAccess, LedgerAccess } from "../network/ledger-access.ts";
import { bindFog, type FogBindingOptions } from "../sync/binding/fog-binding.ts";
import { FoundOutputLog } from "../sync/fog/found-output-log.ts";
import { openSource, type SourceOptions } from "../sync/open-source.ts";
import { OpenWallet } from "./opened-wallet.ts";
import type { OpenedWalletOptions } from "./wallet-core.ts";

export interface RestoreOptions
  extends Omit<OpenedWalletOptions, "access" | "source" | "foundLog" | "issued" | "damaged">,
    Omit<SourceOptions, "stored" | "issued" | "neededRecovery">,
    Pick<FogBindingOptions, "hasDescription" | "moveToFog"> {
  readonly access: FogAccess | LedgerAccess;
  /** The kinds of records that were found damaged. Restoring adds to this set. */
  readonly damaged: Set<string>;
  /** Whether spent outputs stay in the store, and the number of entries per chunk. See `OpenWalletOptions.history`. */
  readonly paging?: { readonly chunkSize: number | undefined } | undefined;
}

/**
 * Restores a wallet and its pending payments from its stored records. If the stored account state is unusable, the
 * wallet rebuilds it from the network.
 */
export async function restoreWallet(options: RestoreOptions): Promise<OpenWallet> {
  const { records, access, account, external } = options;
  const neededRecovery = await bindFog(options);
  const isOverFog = "openAccount" in access && account instanceof AccountKey;
  // A view-only wallet adds Fog's unverified blocks to the state that a scan of verified blocks would continue.
  if ("openAccount" in access && !isOverFog && (await records.get(VERIFIED_START, "")) !== undefined)
    await records.update(VERIFIED_START, "", () => undefined);
  // Read the state even if it will be discarded, so that the next save overwrites it regardless of how many blocks it
  // covers.
  const [own, overFog, overLedger] = await Promise.all([
    records.get(ACCOUNT_STATE, recordIdOf(isOverFog)),
    loadIssued(records, recordIdOf(true), external),
    loadIssued(records, recordIdOf(false), external),
  ]);
  const stored = options.rescan
    ? undefined
    : (own ?? (isOverFog ? await readFormerFogState(records) : undefined));
  const issued = { overFog, overLedger };
  const source = await openStored({ ...options, issued, neededRecovery }, stored);
  const foundLog = source.found && new FoundOutputLog(records, source.found);
  await (options.rescan ? foundLog?.discard() : foundLog?.restore());
  const wallet = new OpenWallet({ ...options, source, foundLog, issued });
  await wallet.resume();
  return wallet;
}

async function openStored(
  options: RestoreOptions & Pick<SourceOptions, "issued" | "neededRecovery">,
  stored: Uint8Array | undefined,
): Promise<AccountSource> {
  const { access, damaged, records, paging } = options;
  try {
    const source = openSource(access, { ...options, stored });
    const archive = new HistoryArchive(records);
    if (paging === undefined) await source.outputs.history.pageIn(archive);
    else source.outputs.history.startPaging(archive, paging.chunkSize);
    return source;
  } catch (error) {
    if (stored === undefined || !isDamagedState(error)) throw error;
    damaged.add(ACCOUNT_STATE);
    return openStored(options, undefined);
  }
}

import { CodedError } from "@mobilecoin-ts/runtime";
import type { FogAccess, LedgerAccess } from "../network/ledger-access.ts";
import type { AccountSource } from "../sync/account-source.ts";
import { ACCOUNT_STATE } from "../sync/account-sync.ts";
import { openSource, type SourceOptions } from "../sync/open-source.ts";
import { type OpenedWalletOptions, OpenWallet } from "./opened-wallet.ts";

export interface RestoreOptions
  extends Omit<OpenedWalletOptions, "access" | "source" | "damaged">,
    Omit<SourceOptions, "stored"> {
  readonly access: FogAccess | LedgerAccess;
  /** Whether what is stored of the account, but for its payments, is left aside. */
  readonly readsAnew?: boolean | undefined;
  /** Kinds of records that were found damaged; what is found here is added. */
  readonly damaged: Set<string>;
}

/**
 * A wallet as its records tell, with its payments under way. What is stored of the account and cannot be used is read from the
 * network anew.
 */
export async function restoreWallet(options: RestoreOptions): Promise<OpenWallet> {
  const stored = options.readsAnew ? undefined : await options.records.get(ACCOUNT_STATE, "");
  const wallet = new OpenWallet({ ...options, source: openStored(options, stored) });
  await wallet.resume();
  return wallet;
}

function openStored(options: RestoreOptions, stored: Uint8Array | undefined): AccountSource {
  const { access, damaged } = options;
  try {
    return openSource(access, { ...options, stored });
  } catch (error) {
    const isDamaged = error instanceof CodedError && error.code === "StoredState";
    if (stored === undefined || !isDamaged) throw error;
    damaged.add(ACCOUNT_STATE);
    return openSource(access, { ...options, stored: undefined });
  }
}

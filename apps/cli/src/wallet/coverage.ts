import { abortable, reasonOf, systemClock, withTimeLimit } from "@mobilecoin-ts/runtime";
import { type FogAccess, type LedgerAccess, type OpenWallet, SdkError } from "@mobilecoin-ts/sdk";
import type { WalletOptions } from "../options/wallet-options.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { formatWalletFlags } from "./suggested-flags.ts";

const NODE_TIMEOUT_MS = 10_000;

/** The advice that accompanies every warning about an unknown subaddress. */
export const INVOICE_NOTE =
  "note: a search cannot find the subaddresses of invoices; if a wallet service created invoices for this account, " +
  'see "Recovery from the phrase" in docs/wallet-service/invoices.md\n';

/** Returns the first block that a wallet or its recovery scan has scanned, or undefined if it skips no blocks. */
export function findFirstBlock({ snapshot: { coverage } }: OpenWallet): bigint | undefined {
  return "firstBlock" in coverage && coverage.firstBlock > 0n ? coverage.firstBlock : undefined;
}

/**
 * Returns whether a wallet's snapshot shows that its balance may lack funds.
 *
 * @param isNewAccount Whether the account is known not to have existed before the wallet's first block.
 */
export function hasGaps(wallet: OpenWallet, isNewAccount: boolean): boolean {
  const { coverage, untrackedSubaddresses, unverified } = wallet.snapshot;
  if (coverage.hasMissingRecords || untrackedSubaddresses.length > 0 || unverified.length > 0) return true;
  return !isNewAccount && findFirstBlock(wallet) !== undefined;
}

/** Prints a warning if the account has funds at a subaddress whose index the wallet does not know. */
export function reportUnknownSubaddresses(
  { snapshot }: OpenWallet,
  options: WalletOptions & { readonly account: string },
  { err }: Terminal,
): void {
  if (snapshot.untrackedSubaddresses.length === 0) return;
  err.write(
    "warning: the account was paid at an unknown subaddress, so the balance may be too low; " +
      `to search the first million, use "mobilecoin account balance ${options.account} --search-subaddresses 1000000${formatWalletFlags(options)}"\n` +
      INVOICE_NOTE,
  );
}

/**
 * Prints a note if the wallet has skipped blocks that may contain its payments, and a warning if Fog has skipped a payment.
 *
 * @param isNewAccount Whether the account is known not to have existed before the wallet's first block.
 */
export function reportSkippedBlocks(wallet: OpenWallet, isNewAccount: boolean, { err }: Terminal): void {
  if (wallet.snapshot.coverage.hasMissingRecords) {
    err.write(
      "warning: Fog is missing a payment to this account, so the balance may be too low; to include it, use --ledger-db\n",
    );
  }
  const firstBlock = findFirstBlock(wallet);
  if (firstBlock === undefined || isNewAccount) return;
  const kind = wallet.coverage.kind === "recovered" ? " without Fog" : "";
  err.write(
    `note: any funds and payments${kind} from before block ${firstBlock} are not included; to include them, use --since all\n`,
  );
}

/** Warns unless the nodes confirm that a local ledger is current. @throws SdkError `LedgerMismatch`. */
export async function reportStaleLedger(
  { blockCount }: OpenWallet,
  access: LedgerAccess | FogAccess,
  { err }: Terminal,
  signal: AbortSignal,
): Promise<void> {
  try {
    const network = await withTimeLimit(
      systemClock,
      NODE_TIMEOUT_MS,
      signal,
      "no node responded",
      (limited) => abortable(access.networkState({ signal: limited }), limited),
    );
    if (network.blockCount <= blockCount) return;
    err.write(
      `warning: --ledger-db has ${blockCount} of the network's ${network.blockCount} blocks, so newer payments are missing; check that ledger-sync is running\n`,
    );
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof SdkError && error.code === "LedgerMismatch") throw error;
    err.write(
      `warning: cannot check whether --ledger-db is current, so payments from block ${blockCount} on may be missing: ${reasonOf(error)}\n`,
    );
  }
}

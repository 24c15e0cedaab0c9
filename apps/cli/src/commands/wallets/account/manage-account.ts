/** Implements the `mobilecoin account` subcommands that reveal, re-encrypt or delete an account's keys. */

import type { PublicAddress } from "@mobilecoin-ts/account";
import { UserError } from "@mobilecoin-ts/operations";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { INTERRUPTED } from "../../../core/interruptible.ts";
import type { WalletOptions } from "../../../options/wallet-options.ts";
import { ask, confirm, isInteractive } from "../../../terminal/confirm.ts";
import { printLine } from "../../../terminal/terminal.ts";
import { readNewAccountPassphrase } from "../../../wallet/account-passphrase.ts";
import { findFirstBlock } from "../../../wallet/coverage.ts";
import { saveRemovedAddress } from "../../../wallet/removed-addresses.ts";
import { formatWalletFlags } from "../../../wallet/suggested-flags.ts";
import type { WalletScope } from "../../../wallet/wallet-scope.ts";
import { syncWallet, withWallet } from "../../../wallet/wallet-session.ts";
import { listStoredChains } from "../../../wallet/wallet-stores.ts";
import { textOf, totals, unspent } from "./subaddress-rows.ts";

export interface ShowPhraseOptions extends WalletOptions {
  readonly reveal?: boolean;
}

export interface ChangePassphraseOptions extends WalletOptions {
  readonly newPassphraseFile?: string;
}

export interface RemoveOptions extends WalletOptions {
  readonly yes?: boolean;
  readonly force?: boolean;
  readonly offline?: boolean;
}

/** Prints an account's recovery phrase. @throws UserError if it has none, or the user does not confirm. */
export async function showPhrase(
  scope: WalletScope,
  name: string,
  options: ShowPhraseOptions,
): Promise<void> {
  const { accounts, terminal } = scope;
  accounts.requireKeyFile(name);
  if (!options.reveal && !(canPrompt(scope) && terminal.out.isTTY === true)) {
    throw new UserError("the recovery phrase is shown only on a terminal, after a confirmation", {
      advice: "run this command in a terminal, or add --reveal to print the phrase without a confirmation",
      exitCode: 2,
    });
  }
  const keyFile = await accounts.openKeyFile(name);
  if (keyFile?.kind !== "mnemonic") {
    throw new UserError(`this computer has no recovery phrase for the account "${name}"`, {
      advice:
        keyFile === undefined
          ? "its keys are on a Ledger device; use the phrase that you wrote down when you set up the device"
          : `it was imported from keys without a phrase; back up ${accounts.requireKeyFile(name)} instead`,
    });
  }
  terminal.err.write(
    "warning: anyone who has the recovery phrase can spend your funds; make sure no one can see your screen\n",
  );
  if (!options.reveal && !(await confirm(terminal, `Show the recovery phrase of "${name}"?`)))
    throw new UserError("the recovery phrase was not shown");
  printLine(terminal, keyFile.mnemonic);
  if (keyFile.accountIndex !== 0)
    terminal.err.write(
      `note: to restore this account, import the phrase with --index ${keyFile.accountIndex}\n`,
    );
  if (keyFile.fog === undefined)
    terminal.err.write("note: this account does not use Fog, so import the phrase with --no-fog\n");
}

/** Encrypts an account's key file with a new passphrase. @throws UserError if the current one is wrong. */
export async function changePassphrase(
  scope: WalletScope,
  name: string,
  options: ChangePassphraseOptions,
): Promise<void> {
  const { accounts, terminal } = scope;
  using _lock = accounts.lockForChange(name);
  const keyFile = await accounts.openKeyFile(name);
  if (keyFile === undefined) {
    throw new UserError(`the account "${name}" has no passphrase, because its keys are on a Ledger device`, {
      advice: "change the PIN on the device instead",
    });
  }
  accounts.encrypt(name, keyFile, await readNewAccountPassphrase(scope, options.newPassphraseFile, name));
  printLine(
    terminal,
    `Changed the passphrase of "${name}". Earlier copies of its key file are not affected.`,
  );
}

/** Deletes an account's keys. @throws UserError if the account is in use, or the user does not confirm. */
export async function removeAccount(scope: WalletScope, name: string, options: RemoveOptions): Promise<void> {
  const { accounts, terminal } = scope;
  using _lock = accounts.lockForChange(name);
  const isConfirmed = options.yes === true || options.force === true;
  if (!isConfirmed && !canPrompt(scope)) {
    throw new UserError("removing an account requires a confirmation", {
      advice: "run this command in a terminal, or add --yes; nothing was changed",
      exitCode: 2,
    });
  }
  const risks = await findRisks(scope, name, options);
  for (const risk of risks) terminal.err.write(`warning: ${risk}\n`);
  terminal.err.write(
    `Removing "${name}" permanently deletes its key file and subaddress names. ` +
      "To use it again, you need its recovery phrase, its Ledger device or a copy of the key file.\n",
  );
  if (!isConfirmed && (await ask(terminal, "Type the account's name to remove it: ")) !== name)
    throw new UserError("the account was not removed", { advice: "the name that you typed does not match" });
  if (options.yes && !options.force && risks.length > 0) {
    throw new UserError("the account was not removed, because of the warnings above", {
      advice: "resolve them, or add --force to remove it anyway",
    });
  }
  recordAddress(scope, name);
  accounts.remove(name);
  printLine(terminal, `Removed the account "${name}".`);
  terminal.err.write(
    "note: its payment records stay in the data directory, so that no payment is repeated if you import it again\n",
  );
}

/** Records an account's address for a later import, on each chain on which the account was used. */
function recordAddress({ accounts, dataDir, terminal }: WalletScope, name: string): void {
  try {
    const { address } = accounts.describe(name);
    for (const chainId of new Set([accounts.findChainId(name), ...listStoredChains(dataDir, address)]))
      saveRemovedAddress(dataDir, chainId, address);
  } catch (error) {
    terminal.err.write(
      `note: a later import cannot check that it gets the same address: ${reasonOf(error)}\n`,
    );
  }
}

/** Returns the ways in which removing an account could lose funds. Reads the passphrase of an encrypted account. */
async function findRisks(scope: WalletScope, name: string, options: RemoveOptions): Promise<string[]> {
  const { accounts } = scope;
  let address: PublicAddress;
  try {
    address = accounts.describe(name).address;
  } catch (error) {
    return [`${reasonOf(error)}; the file may still contain keys to funds`];
  }
  // This lets a user who has forgotten the passphrase import the recovery phrase under the same name.
  const keyFile = options.force && options.offline ? undefined : await accounts.openKeyFile(name);
  const risks = await describeFunds(scope, name, options);
  // An account that is not bound to a network would otherwise look empty if --network is omitted.
  for (const chainId of listStoredChains(scope.dataDir, address)) {
    if (chainId !== scope.chainId)
      risks.push(
        `the account was also used on the network with chain id "${chainId}", which was not checked`,
      );
  }
  if (keyFile !== undefined && keyFile.kind !== "mnemonic")
    risks.push(
      `the account has no recovery phrase; only a copy of ${accounts.requireKeyFile(name)} can restore it`,
    );
  return risks;
}

/** Syncs an account, and describes its funds and pending payments, or the reason why they are unknown. */
async function describeFunds(scope: WalletScope, name: string, options: RemoveOptions): Promise<string[]> {
  const unchecked = "the account may have funds or pending payments, which were not checked";
  if (options.offline) return [unchecked];
  try {
    return await withWallet(
      scope,
      { ...options, account: name, recoveryScan: "current" },
      async (session) => {
        const { wallet, access, signal } = session;
        const { blockCount } = await access.networkState({ signal });
        if (wallet.blockCount < blockCount) await syncWallet(wallet, { signal });
        const { snapshot, openPayments } = wallet;
        const risks: string[] = [];
        // A sweep leaves a change output without value.
        const funds = omitZero(unspent(snapshot));
        const unverified = omitZero(totals(snapshot.unverified));
        if (funds.size > 0) risks.push(`the account still holds ${textOf(funds, scope.network)}`);
        if (unverified.size > 0)
          risks.push(`the account received ${textOf(unverified, scope.network)} that may be unspent`);
        if (snapshot.untrackedSubaddresses.length > 0)
          risks.push("the account may have funds at subaddresses that it does not track");
        if (session.needsRecovery)
          risks.push("the account may have funds that only a recovery scan can find");
        const firstBlock = findFirstBlock(wallet);
        if (firstBlock !== undefined)
          risks.push(
            `the blocks before ${firstBlock} were not scanned; to check them, use "mobilecoin account balance ${name} --since all${formatWalletFlags(options)}"`,
          );
        if (wallet.blockCount < blockCount)
          risks.push(
            `only ${wallet.blockCount} of the network's ${blockCount} blocks were scanned, so the account may have newer funds`,
          );
        if (snapshot.coverage.hasMissingRecords) risks.push("Fog is missing a payment to the account");
        if (openPayments.length > 0)
          risks.push(
            `the account has pending payments (${openPayments.length}), which you can no longer finish or cancel without it`,
          );
        return risks;
      },
    );
  } catch (error) {
    if (error instanceof UserError && error.exitCode === INTERRUPTED) throw error;
    return [`${unchecked}: ${reasonOf(error)}`];
  }
}

/** Returns whether a command may prompt. At the devnet prompt it may not, because that prompt owns the terminal. */
function canPrompt({ running, terminal }: WalletScope): boolean {
  return running === undefined && isInteractive(terminal);
}

function omitZero(balances: ReadonlyMap<bigint, bigint>): ReadonlyMap<bigint, bigint> {
  return new Map([...balances].filter(([, value]) => value > 0n));
}

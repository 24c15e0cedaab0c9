import type { AccountOptions, WalletOptions } from "../options/wallet-options.ts";

/** Returns the flags, each after a space, that make a suggested command use the same accounts, network and proxy. */
export function formatAccountFlags({ network, dataDir, passphraseFile, proxy }: AccountOptions): string {
  return (
    formatFlags({ network, "data-dir": dataDir, "passphrase-file": passphraseFile }) + formatProxy(proxy)
  );
}

/** Returns the result of `formatAccountFlags`, and the flags that make a suggested command sync in the same way. */
export function formatWalletFlags(options: WalletOptions): string {
  const { ledgerDb, fogView, fogLedger, fog } = options;
  return (
    formatAccountFlags(options) +
    formatFlags({ "ledger-db": ledgerDb, "fog-view": fogView, "fog-ledger": fogLedger }) +
    (fog === false ? " --no-fog" : "")
  );
}

/** Returns the `--idempotency-key` flag for a key, quoted for a shell if necessary. */
export function idempotencyKeyFlag(key: string): string {
  return `--idempotency-key ${quote(key)}`;
}

/** Returns the command that cancels a payment. */
export function formatCancelCommand(account: string, key: string, options: WalletOptions): string {
  return `mobilecoin cancel --from ${account}${formatWalletFlags(options)} ${idempotencyKeyFlag(key)}`;
}

function formatProxy(proxy: string | undefined): string {
  // In a shell without the variable, the empty value is an error, so the command cannot connect directly.
  return proxy !== undefined && proxy === process.env.MC_PROXY
    ? ' --proxy "$MC_PROXY"'
    : formatFlags({ proxy });
}

/** Formats the flags that have a value. A URL with credentials is replaced with a placeholder. */
function formatFlags(flags: Readonly<Record<string, string | undefined>>): string {
  return Object.entries(flags)
    .map(([name, value]) =>
      value === undefined ? "" : ` --${name} ${/:.*@/s.test(value) ? "<url>" : quote(value)}`,
    )
    .join("");
}

function quote(word: string): string {
  return /^[\w.:/@+-]+$/.test(word) ? word : `'${word.replaceAll("'", `'"'"'`)}'`;
}

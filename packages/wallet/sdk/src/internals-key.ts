/**
 * The key of a wallet's private interface, `WalletInternals`. It is a registered symbol, so that one package's hooks work
 * with the other package's wallets.
 */
export const INTERNALS = Symbol.for("mobilecoin-ts.internals");

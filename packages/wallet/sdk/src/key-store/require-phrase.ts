// The key stores load this module on demand, so that a page's first download has neither the word list nor a hash function.
import { readPhrase } from "@mobilecoin-ts/account/internal/phrase";

/** @throws AccountError `InvalidMnemonic` if `openWallet` would reject the phrase. */
export function requirePhrase(phrase: string): void {
  readPhrase(phrase);
}

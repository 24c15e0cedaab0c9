/**
 * The wallet's `localStorage` keys, for values needed before the vault is unlocked. All pages on an origin share this
 * storage.
 */
export const STORAGE_KEYS = {
  /** The selected network. */
  network: "mobilecoin-wallet network",
  /** The last accepted `network.json` from the page's own server. Empty if that server has no such file. */
  servedNetwork: "mobilecoin-wallet served-network",
  /** The Fog provider to which the user has agreed to switch, until the vault has recorded it. */
  acceptedFog: "mobilecoin-wallet accepted-fog",
  /** The servers that the page may connect to in addition to the network's. */
  servers: "mobilecoin-wallet servers",
  /** The exchange rate source. */
  rates: "mobilecoin-wallet rates",
  /** The most recently selected account. Each tab also has its own value in `sessionStorage`. */
  account: "mobilecoin-wallet account",
  /** Whether the user has turned on system notifications in this browser. */
  notifications: "mobilecoin-wallet notifications",
  /** Set once the user has dismissed the suggestion to install the wallet. */
  installHint: "mobilecoin-wallet install-hint",
  /** The time of the last user input in any unlocked tab, in Unix milliseconds. */
  activity: "mobilecoin-wallet activity",
} as const;

/** The prefix of the keys that mark confirmed payments until the journal has them. */
export const CONFIRMED_PREFIX = "mobilecoin-wallet confirmed ";

export type LocalValues = ReadonlyMap<string, string>;

/** Returns the wallet's values, or undefined if they have been cleared. Startup always stores one of the network keys. */
export function readLocalStorage(): LocalValues | undefined {
  const values = new Map<string, string>();
  for (const name of Object.values(STORAGE_KEYS)) {
    const value = globalThis.localStorage?.getItem(name);
    if (typeof value === "string") values.set(name, value);
  }
  return values.has(STORAGE_KEYS.network) || values.has(STORAGE_KEYS.servedNetwork) ? values : undefined;
}

/** Restores cleared values, but keeps the choices that the user has made since. */
export function restoreLocalStorage(values: LocalValues): void {
  for (const [name, value] of values) {
    // A tab that starts with empty storage accepts the served network without asking the user.
    if (name === STORAGE_KEYS.servedNetwork || localStorage.getItem(name) === null)
      localStorage.setItem(name, value);
  }
}

/** Removes the wallet's keys from `localStorage`. Language and theme are shared with other pages, so they remain. */
export function clearLocalStorage(): void {
  const markers = Object.keys(localStorage).filter((name) => name.startsWith(CONFIRMED_PREFIX));
  for (const name of [...Object.values(STORAGE_KEYS), ...markers]) localStorage.removeItem(name);
  globalThis.sessionStorage?.removeItem(STORAGE_KEYS.account);
}

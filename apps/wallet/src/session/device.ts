import { STORAGE_KEYS } from "../browser/local-storage.ts";

/** The browser environment that a session runs in. */
export interface Device {
  /** Returns whether the page is visible. */
  readonly isWatched: () => boolean;
  /**
   * Calls `listener` when the page becomes visible or the device comes back online. Returns an unsubscribe function.
   */
  readonly onReturn: (listener: () => void) => () => void;
  /**
   * Calls `listener` when the page is hidden, after which the browser may close it without notice. Returns an
   * unsubscribe function.
   */
  readonly onLeave: (listener: () => void) => () => void;
  /** The id of this tab's account, which survives a reload. A new tab gets the account that any tab selected last. */
  lastAccount: string | undefined;
}

export const thisDevice: Device = {
  isWatched: () => document.visibilityState === "visible",
  onReturn: (listener) => {
    const onVisible = () => {
      if (document.visibilityState === "visible") listener();
    };
    window.addEventListener("online", listener);
    document.addEventListener("visibilitychange", onVisible);
    return () => {
      window.removeEventListener("online", listener);
      document.removeEventListener("visibilitychange", onVisible);
    };
  },
  onLeave: (listener) => {
    const onHidden = () => {
      if (document.visibilityState === "hidden") listener();
    };
    document.addEventListener("visibilitychange", onHidden);
    return () => document.removeEventListener("visibilitychange", onHidden);
  },
  get lastAccount() {
    return (
      withStorage(
        () => sessionStorage.getItem(STORAGE_KEYS.account) ?? localStorage.getItem(STORAGE_KEYS.account),
      ) ?? undefined
    );
  },
  set lastAccount(id) {
    withStorage(() => {
      for (const storage of [sessionStorage, localStorage]) {
        if (id === undefined) storage.removeItem(STORAGE_KEYS.account);
        else storage.setItem(STORAGE_KEYS.account, id);
      }
    });
  },
};

function withStorage<T>(access: () => T): T | undefined {
  try {
    return access();
  } catch {
    // Full or blocked storage must not prevent unlocking. The next session then starts with another account.
    return undefined;
  }
}

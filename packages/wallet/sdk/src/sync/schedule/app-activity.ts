/** The app's side of the sync schedule. It runs in the page, because a worker or a WebView cannot see the app's state. */

export const POLL_INTERVAL_MS = 5_000;
const HIDDEN_INTERVAL_MS = 60_000;

interface Pace {
  /** The pause between polls, in milliseconds. */
  readonly interval: number;
  /** Whether the wallet may occupy connections with held requests. */
  readonly mayHold: boolean;
}

/** Provides the scheduler with the sync interval that suits the app's visibility. Calls may cross a worker boundary. */
export interface AppActivity {
  readonly readPace: () => Pace | Promise<Pace>;
  /** Sets the function that starts a sync immediately. A restarted engine replaces the previous function. */
  readonly setWake: (wake: () => Promise<void>) => unknown;
}

export interface Visibility {
  isHidden(): boolean;
  mayHold(): boolean;
  /** Calls `listener` when the app may have been hidden or shown. Returns an unsubscribe function. */
  subscribe(listener: () => void): () => void;
}

/** The visibility of the current page. A process without a document is always visible. */
export const pageVisibility: Visibility = {
  isHidden: () => globalThis.document?.visibilityState === "hidden",
  mayHold: () => true,
  subscribe(listener) {
    const { document } = globalThis;
    document?.addEventListener?.("visibilitychange", listener);
    return () => document?.removeEventListener?.("visibilitychange", listener);
  },
};

/** Returns an activity that slows down while the app is hidden and syncs when it returns or reconnects, until `stop` is called. */
export function followVisibility(visibility: Visibility): { activity: AppActivity; stop: () => void } {
  let wake: (() => Promise<void>) | undefined;
  let wasHidden = visibility.isHidden();
  const wakeIfVisible = () => {
    // The call fails only if the engine has stopped, and the next engine starts with a sync.
    if (!visibility.isHidden()) wake?.().catch(() => {});
  };
  const unsubscribe = visibility.subscribe(() => {
    if (wasHidden) wakeIfVisible();
    wasHidden = visibility.isHidden();
  });
  const page = globalThis.document?.defaultView;
  page?.addEventListener("online", wakeIfVisible);
  const stop = () => {
    unsubscribe();
    page?.removeEventListener("online", wakeIfVisible);
  };
  const activity: AppActivity = {
    readPace: () =>
      visibility.isHidden()
        ? { interval: HIDDEN_INTERVAL_MS, mayHold: false }
        : { interval: POLL_INTERVAL_MS, mayHold: visibility.mayHold() },
    setWake(next) {
      wake = next;
    },
  };
  return { activity, stop };
}

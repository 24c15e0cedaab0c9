/** A node's own view of whether it is synced with the network (04 section 2.11, step 2). */
export type SyncState =
  | { readonly kind: "inSync" }
  /** The node has been behind for less than the grace period, and may be about to externalize the slot itself. */
  | { readonly kind: "maybeBehind"; readonly since: number }
  /** The node is catching up instead of participating. The next attempt is due at `attemptAt`. */
  | { readonly kind: "behind"; readonly attemptAt: number; readonly failures: number };

/** The maximum backoff between catch-up attempts, in milliseconds. */
const MAX_BACK_OFF_MS = 60_000;

/** Returns the next state, given whether the node is behind the network at `now` (milliseconds). */
export function nextSyncState(state: SyncState, behind: boolean, now: number, graceMs: number): SyncState {
  if (!behind) return { kind: "inSync" };
  switch (state.kind) {
    case "inSync":
      return { kind: "maybeBehind", since: now };
    case "maybeBehind":
      return now - state.since > graceMs ? { kind: "behind", attemptAt: now, failures: 0 } : state;
    case "behind":
      return state;
  }
}

/** Returns the state after a catch-up attempt that finished at `now`. */
export function afterSyncAttempt(failures: number, succeeded: boolean, now: number): SyncState {
  if (succeeded) return { kind: "behind", attemptAt: now, failures: 0 };
  const delay = Math.min((failures + 1) * 1000, MAX_BACK_OFF_MS);
  return { kind: "behind", attemptAt: now + delay, failures: failures + 1 };
}

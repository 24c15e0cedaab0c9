import { STORAGE_KEYS } from "../browser/local-storage.ts";

/** The events that indicate user activity. */
const ACTIVITY_EVENTS = ["pointerdown", "keydown", "wheel", "touchstart"] as const;

export interface IdleLockOptions {
  /** Returns the idle limit, or undefined to never lock. Called on every check. */
  readonly limitMs: () => number | undefined;
  readonly lock: () => void;
  readonly target?: Pick<EventTarget, "addEventListener" | "removeEventListener">;
  readonly now?: () => number;
}

/** The interval between clock checks. Timers pause while a device sleeps, but the clock keeps running. */
const CHECK_INTERVAL_MS = 5_000;

/** The minimum interval between reports of activity to other tabs. */
const SHARE_INTERVAL_MS = 1_000;

/**
 * Locks the wallet after a period of inactivity in all tabs, including time spent asleep. Locking also stops
 * notifications and a running scan. Returns a function that stops monitoring.
 */
export function lockWhenIdle({
  limitMs,
  lock,
  target = window,
  now = Date.now,
}: IdleLockOptions): () => void {
  let lastActivity = now();
  const sharedActivity = () => {
    const time = Number(localStorage.getItem(STORAGE_KEYS.activity));
    // A time in the future, left by a clock change, must not suspend auto-lock.
    return time <= now() ? time : 0;
  };
  const check = () => {
    const limit = limitMs();
    if (limit !== undefined && now() - Math.max(lastActivity, sharedActivity()) >= limit) lock();
  };
  const recordActivity = () => {
    lastActivity = now();
    if (lastActivity - sharedActivity() < SHARE_INTERVAL_MS) return;
    try {
      localStorage.setItem(STORAGE_KEYS.activity, String(lastActivity));
    } catch {
      // If storage is full, other tabs lock early.
    }
  };
  const onActivity = () => {
    // Check first, so that the input that wakes a device after hours does not reset the timer.
    check();
    recordActivity();
  };
  recordActivity();
  for (const type of ACTIVITY_EVENTS)
    target.addEventListener(type, onActivity, { capture: true, passive: true });
  const timer = setInterval(check, CHECK_INTERVAL_MS);
  return () => {
    clearInterval(timer);
    for (const type of ACTIVITY_EVENTS) target.removeEventListener(type, onActivity, { capture: true });
  };
}

/** The events that indicate user activity. */
const SIGNS = ["pointerdown", "keydown", "wheel", "touchstart"] as const;

export interface IdleLockOptions {
  /** Returns the idle limit, or undefined to never lock. Called on every check. */
  readonly limitMs: () => number | undefined;
  readonly lock: () => void;
  readonly target?: Pick<EventTarget, "addEventListener" | "removeEventListener">;
  readonly now?: () => number;
}

/** The interval between clock checks. Timers pause while a device sleeps, but the clock keeps running. */
const LOOK_MS = 5_000;

/**
 * Locks the wallet after a period of inactivity, including time spent asleep. Returns a function that stops monitoring.
 */
export function lockWhenIdle({
  limitMs,
  lock,
  target = window,
  now = Date.now,
}: IdleLockOptions): () => void {
  let touched = now();
  const look = () => {
    const limit = limitMs();
    if (limit !== undefined && now() - touched >= limit) lock();
  };
  const touch = () => {
    // Check first, so that the input that wakes a device after hours does not reset the timer.
    look();
    touched = now();
  };
  for (const sign of SIGNS) target.addEventListener(sign, touch, { capture: true, passive: true });
  const timer = setInterval(look, LOOK_MS);
  return () => {
    clearInterval(timer);
    for (const sign of SIGNS) target.removeEventListener(sign, touch, { capture: true });
  };
}

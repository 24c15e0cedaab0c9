type StopSignal = "SIGINT" | "SIGTERM";

/** The subset of `process` that is used to listen for signals. */
export interface SignalSource {
  on(signal: StopSignal, listener: () => void): unknown;
  off(signal: StopSignal, listener: () => void): unknown;
}

/**
 * The period in which a repeated signal counts as a duplicate. npm forwards the Ctrl-C that the terminal has already
 * sent to every process, so one key press causes several signals.
 */
const DUPLICATE_SIGNAL_MS = 1_000;

/**
 * Calls `stop` on SIGINT or SIGTERM until disposed. `again` is true for every request after the first. A repeat of the
 * same signal within one second counts as the same key press and is ignored, even after disposal.
 */
export function onStopSignal(
  stop: (again: boolean, signal: StopSignal) => void,
  signals: SignalSource = process,
): Disposable {
  let presses = 0;
  let last: { readonly signal: StopSignal; readonly at: number } | undefined;
  let isDisposed = false;
  const listeners = (["SIGINT", "SIGTERM"] as const).map((signal) => {
    const listener = (): void => {
      const at = performance.now();
      if (isDisposed || (last?.signal === signal && at - last.at < DUPLICATE_SIGNAL_MS)) return;
      last = { signal, at };
      presses += 1;
      stop(presses > 1, signal);
    };
    signals.on(signal, listener);
    return { signal, listener };
  });
  return {
    [Symbol.dispose]() {
      isDisposed = true;
      for (const { signal, listener } of listeners) {
        const remove = () => signals.off(signal, listener);
        if (presses === 1 && last?.signal === signal) setTimeout(remove, DUPLICATE_SIGNAL_MS).unref();
        else remove();
      }
    },
  };
}

import { mkdtempSync, rmSync } from "node:fs";
import { constants } from "node:os";

/** Returns a resource that runs `cleanUp` when it is disposed or when the process exits, whichever happens first. */
export function cleanUpOnExit(cleanUp: () => void): Disposable {
  // Prepending the listener releases resources in reverse order, as `using` does.
  process.prependListener("exit", cleanUp);
  return {
    [Symbol.dispose]() {
      process.off("exit", cleanUp);
      cleanUp();
    },
  };
}

/** Creates a directory that is removed when it is disposed or when the process exits. */
export function temporaryDirectory(prefix: string): Disposable & { readonly path: string } {
  const path = mkdtempSync(prefix);
  return { path, ...cleanUpOnExit(() => rmSync(path, { recursive: true, force: true, maxRetries: 3 })) };
}

/** Makes Ctrl-C and similar signals exit through `process.exit`, so that cleanup runs. */
export function exitOnSignals(): void {
  process.setMaxListeners(0);
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) {
    process.on(signal, () => process.exit(128 + constants.signals[signal]));
  }
}

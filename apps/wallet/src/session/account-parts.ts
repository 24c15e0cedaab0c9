import { type ReadonlySignal, signal } from "@preact/signals";
import { VaultError } from "../vault/error.ts";

/** The parts of an account that are opened only when a page needs them. */
export type AccountPart = "gifts" | "requests" | "archive" | "scans";

export interface PartFailure {
  readonly part: AccountPart;
  readonly error: unknown;
  readonly retry: () => void;
}

const failures = signal<readonly PartFailure[]>([]);

/** The parts that the current page needs, but that could not be opened. A part appears once for each of its users. */
export const partFailures: ReadonlySignal<readonly PartFailure[]> = failures;

/**
 * Opens a part, and passes it to `onOpen` or adds its failure to `partFailures`. Returns a function that removes the failure
 * and ignores any later result.
 */
export function loadPart<T>(
  part: AccountPart,
  open: () => Promise<T>,
  onOpen: (value: T) => void,
): () => void {
  let isStopped = false;
  const removeFailure = () => {
    if (failures.peek().some(({ retry }) => retry === load))
      failures.value = failures.peek().filter(({ retry }) => retry !== load);
  };
  const load = () => {
    removeFailure();
    open().then(
      (value) => isStopped || onOpen(value),
      (error: unknown) => {
        // Locking the vault ends the session, which shows the unlock page.
        if (isStopped || (error instanceof VaultError && error.is("Locked"))) return;
        failures.value = [...failures.peek(), { part, error, retry: load }];
      },
    );
  };
  load();
  return () => {
    isStopped = true;
    removeFailure();
  };
}

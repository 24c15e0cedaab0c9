import { useState } from "preact/hooks";
import { explainError } from "./explain-error.ts";

/**
 * Runs a form's action, one call at a time, and provides its busy state and error message.
 * Call `clearError` when the input that caused the error changes.
 */
export function useTask(explain = explainError) {
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState<unknown>(undefined);
  const run = async (work: () => Promise<unknown>): Promise<void> => {
    if (isBusy) return;
    setBusy(true);
    setError(undefined);
    try {
      await work();
    } catch (failure) {
      setError(failure ?? "unknown");
    } finally {
      setBusy(false);
    }
  };
  const clearError = () => setError(undefined);
  return { isBusy, run, clearError, error: error === undefined ? undefined : explain(error) };
}

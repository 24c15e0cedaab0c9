import { useEffect } from "preact/hooks";
import { useAccount } from "./context.ts";
import type { AccountView } from "./session.ts";

/** Returns the current account's view, and loads its older history if `isNeeded`. Check `historyState` before summing it. */
export function useWholeHistory(isNeeded = true): AccountView {
  const { view, loadHistory } = useAccount();
  const { historyState, blockIndex } = view.value;
  // After a failure, the next successful sync makes the history partial again.
  const shouldLoad = isNeeded && historyState === "partial" && blockIndex !== undefined;
  useEffect(() => {
    if (shouldLoad) void loadHistory();
  }, [view, shouldLoad]);
  return view.value;
}

import { useEffect } from "preact/hooks";
import type { ChainWatch } from "../source/chain-watch.ts";

const CHECK_INTERVAL_MS = 3_000;

/** Checks the chain regularly while the tab is visible. Polling leaves the origin's few connections to other tabs. */
export function useChainChecks(chain: ChainWatch): void {
  useEffect(() => {
    const check = () => {
      if (!document.hidden) void chain.check();
    };
    const timer = setInterval(check, CHECK_INTERVAL_MS);
    document.addEventListener("visibilitychange", check);
    return () => {
      clearInterval(timer);
      document.removeEventListener("visibilitychange", check);
    };
  }, [chain]);
}

import type { WalletEngine } from "../../model/engine.ts";
import type { LedgerView } from "./ledger-tracker.ts";

/**
 * Returns a ledger view with the type that the APIs' handlers take. Reading any member that needs a wallet throws, so a
 * handler that is wrongly allowed in a ledger-only service fails instead of reporting an empty wallet.
 */
export function restrictToLedger(view: LedgerView): WalletEngine {
  // The cast is safe because the proxy never returns a member that the view lacks.
  return new Proxy(view as WalletEngine, {
    get(target, name) {
      // Resolving a promise with the engine reads `then`.
      if (name === "then") return undefined;
      if (!(name in target)) throw new TypeError(`a ledger-only service has no ${String(name)}`);
      const value: unknown = Reflect.get(target, name, target);
      return typeof value === "function" ? value.bind(target) : value;
    },
  });
}

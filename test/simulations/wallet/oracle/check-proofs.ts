import type { Ledger } from "../world/ledger.ts";
import type { Violation } from "./history.ts";

/** Checks that no wallet proposed a transaction that fails the full consensus validation. */
export function* checkProofs({ proofs }: Ledger): Iterable<Violation> {
  for (const error of proofs?.results.values() ?? []) {
    if (error === undefined) continue;
    yield { property: "invalidTransaction", message: `a node returned ${error.code}: ${error.message}` };
  }
}

import type { Target } from "./target.ts";
import { accountTargets } from "./targets/account.ts";
import { consensusTargets } from "./targets/consensus.ts";
import { fogTargets } from "./targets/fog.ts";
import { ledgerTargets } from "./targets/ledger.ts";
import { primitiveTargets } from "./targets/primitives.ts";
import { transactionTargets } from "./targets/transaction.ts";

/** Returns a fuzz target for every decoder that handles untrusted input. */
export function allTargets(): Target[] {
  return [
    ...primitiveTargets(),
    ...accountTargets(),
    ...transactionTargets(),
    ...ledgerTargets(),
    ...consensusTargets(),
    ...fogTargets(),
  ];
}

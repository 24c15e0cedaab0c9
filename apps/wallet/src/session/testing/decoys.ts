import { AccountKey } from "@mobilecoin-ts/account";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";

const stranger = AccountKey.random().defaultSubaddress;
const source = new MemoryLedger();
const outputs = Array.from({ length: 200 }, (_, i) => {
  source.fund(stranger, [1n], BigInt(i % 2));
  return source.newest;
});

/** Returns a new ledger with 200 outputs to use as ring members. The outputs are slow to create, so all ledgers share them. */
export function ledgerWithDecoys(): MemoryLedger {
  const ledger = new MemoryLedger();
  ledger.append(outputs);
  return ledger;
}

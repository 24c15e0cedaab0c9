import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { LedgerAccess } from "@mobilecoin-ts/sdk";
import { txHash } from "@mobilecoin-ts/transaction";

/**
 * Returns a view of a ledger that accepts the first transaction but never forwards it, even if it is proposed again. Its
 * payment stays pending, so that it can be cancelled.
 */
export function loseFirstTransaction(ledger: LedgerAccess): LedgerAccess {
  let lost: string | undefined;
  return {
    networkState: () => ledger.networkState(),
    blocks: (from, to) => ledger.blocks(from, to),
    provenTxOuts: (indices) => ledger.provenTxOuts(indices),
    async propose(tx) {
      const hash = bytesToHex(txHash(tx));
      lost ??= hash;
      if (hash !== lost) return ledger.propose(tx);
      return { accepted: true, blockCount: (await ledger.networkState()).blockCount };
    },
  };
}

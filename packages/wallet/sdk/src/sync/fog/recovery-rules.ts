import { equalBytes } from "@mobilecoin-ts/crypto";
import { maskedAmountEquals } from "@mobilecoin-ts/transaction";
import type { RecoveryContext } from "../../account/account-source.ts";
import type { Lock } from "../../account/outputs/lock-output.ts";
import type { FoundTxOut, WalletTxOut } from "../../account/outputs/wallet-tx-out.ts";

const NO_MEMO = new Uint8Array(0);

export type KnownTxOut = Omit<FoundTxOut, "sharedSecret"> & Partial<Pick<WalletTxOut, "spentIn">>;

/** Returns whether the output that a recovery found for a public key has the known output's contents and position. */
export function isSameOutput(
  { txOut, amount, globalIndex, blockIndex }: KnownTxOut,
  found: FoundTxOut | undefined,
): boolean {
  if (found === undefined) return false;
  if (globalIndex !== found.globalIndex || blockIndex !== found.blockIndex) return false;
  if (amount.value !== found.amount.value || amount.tokenId !== found.amount.tokenId) return false;
  if (!maskedAmountEquals(txOut.maskedAmount, found.txOut.maskedAmount)) return false;
  if (!equalBytes(txOut.targetKey, found.txOut.targetKey)) return false;
  return equalBytes(txOut.eMemo ?? NO_MEMO, found.txOut.eMemo ?? NO_MEMO);
}

/**
 * Returns the spent outputs that a recovery may change. The spends in a lock's block and the spends of paid payments are
 * excluded, because losing them could cause a second payment. Throws the store's errors.
 */
export async function selectReplaceable(
  spent: readonly WalletTxOut[],
  locks: readonly Lock[],
  context: RecoveryContext | undefined,
): Promise<WalletTxOut[]> {
  const lockBlocks = new Set(locks.map(({ blockIndex }) => blockIndex));
  const unlocked = spent.filter(({ spentIn }) => !lockBlocks.has(spentIn!));
  const isPaid = await context?.arePaid(unlocked.map(({ keyImage }) => keyImage));
  return unlocked.filter((_, i) => !isPaid?.[i]);
}

import type { Amount, RestorableOutputs } from "@mobilecoin-ts/sdk";

/** The consensus limit on a transaction's inputs. */
const MAX_INPUTS = 16;
/** Moving an output of this subaddress would cancel a gift. The account package is too large to import in the page. */
const GIFT_CODE_SUBADDRESS = 2n ** 64n - 3n;

interface Output {
  readonly amount: Amount;
  readonly blockIndex: bigint;
  readonly subaddressIndex: bigint;
  readonly txOut: { readonly publicKey: Uint8Array };
}

/** A payment to the account's own address. Its value is that of its inputs, less the fee. */
export interface Move extends Amount {
  readonly inputs: readonly Uint8Array[];
}

export interface MovePlan {
  readonly moves: readonly Move[];
  /** Whether some funds stay behind because they do not cover the fee. */
  readonly leavesDust: boolean;
}

/** Returns the payments after which a restore finds the spendable part of `unspent` without a scan. */
export async function planMoves(
  unspent: readonly Output[],
  restorable: RestorableOutputs,
  fetchFee: (tokenId: bigint) => Promise<bigint>,
): Promise<MovePlan> {
  const found = new Set(restorable.publicKeys.map(String));
  const missing = unspent
    .filter(({ amount, blockIndex }) => amount.value > 0n && blockIndex < restorable.blockCount)
    .filter(({ subaddressIndex }) => subaddressIndex !== GIFT_CODE_SUBADDRESS)
    .filter(({ txOut }) => !found.has(String(txOut.publicKey)))
    .sort((a, b) => Number(b.amount.value - a.amount.value));
  const moves: Move[] = [];
  let leavesDust = false;
  for (const tokenId of new Set(missing.map(({ amount }) => amount.tokenId))) {
    const fee = await fetchFee(tokenId);
    const outputs = missing.filter(({ amount }) => amount.tokenId === tokenId);
    while (outputs.length > 0) {
      const batch = outputs.splice(0, MAX_INPUTS);
      const value = batch.reduce((sum, { amount }) => sum + amount.value, -fee);
      if (value > 0n) moves.push({ value, tokenId, inputs: batch.map(({ txOut }) => txOut.publicKey) });
      else leavesDust = true;
    }
  }
  return { moves, leavesDust };
}

import { CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { systemRandom } from "@mobilecoin-ts/curve";
import { SpentHistory, type StoredHistory } from "../account/archive/spent-history.ts";
import type { Lock } from "../account/outputs/lock-output.ts";
import type { WalletTxOut } from "../account/outputs/wallet-tx-out.ts";

/**
 * The offset added to synthetic payments' block and output indexes. It keeps them from colliding with real payments.
 */
const OFFSET = 1_000_000n;

/**
 * Returns a synthetic history of `count` payments, without the cost of real cryptography. Each payment has a lock and a
 * spent change output. The change output is a copy of `template` with random keys.
 */
export function syntheticHistory(template: WalletTxOut, count: number) {
  const history = new SpentHistory([]);
  const spent: WalletTxOut[] = [];
  const locks: Lock[] = [];
  for (let index = OFFSET; index < OFFSET + BigInt(count); index++) {
    const keys = systemRandom(96);
    const output = {
      ...template,
      txOut: { ...template.txOut, publicKey: keys.slice(0, 32) },
      keyImage: keys.slice(32, 64),
      ...{ subaddressIndex: CHANGE_SUBADDRESS, globalIndex: index, blockIndex: index, spentIn: index + 1n },
    };
    const lock = { publicKey: keys.slice(64), blockIndex: index };
    history.addSpent(output, output.spentIn);
    history.addLock(lock);
    spent.push(output);
    locks.push(lock);
  }
  const stored: StoredHistory = history.stored;
  return { stored, spent, locks };
}

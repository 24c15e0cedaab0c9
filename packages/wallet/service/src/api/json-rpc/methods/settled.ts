import type { ServiceAccount, WalletEngine } from "../../../model/engine.ts";
import { RpcError } from "../error.ts";
import { plainText } from "../full-service-errors.ts";

/**
 * Returns an account for a status method, which reports the progress of a rescan. That needs the ledger's height: if it
 * is still 0 after a start, the rescan would appear to be complete.
 *
 * @throws RpcError `Resyncing`; WalletServiceError `AccountNotFound`
 */
export function findForStatus(engine: WalletEngine, accountId: string): ServiceAccount {
  const { local, network } = engine.heights;
  // Over Fog, the local height is the accounts' own progress.
  const height = engine.ledger.isOverFog ? network : local;
  return height > 0n ? engine.account(accountId) : settled(engine, accountId);
}

/**
 * Returns an account after checking that it is not being rescanned.
 *
 * @throws RpcError `Resyncing`; WalletServiceError `AccountNotFound`
 */
export function settled(engine: WalletEngine, accountId: string): ServiceAccount {
  const account = engine.account(accountId);
  if (!account.isResyncing) return account;
  const { local } = engine.heights;
  const percent = local === 0n ? 0n : (account.nextBlockIndex * 100n) / local;
  const message = `Resync in progress, please wait until it is completed to perform API calls... (${percent}% complete)`;
  throw new RpcError("Resyncing", message, { retryable: true, fullService: plainText(message) });
}

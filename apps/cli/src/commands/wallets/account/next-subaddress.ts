/**
 * The data directory may lack subaddresses that were handed out before a restore, or on another computer. The ledger shows
 * those that were paid, so a new subaddress follows the highest of them.
 */
import { FIRST_RESERVED_SUBADDRESS } from "@mobilecoin-ts/account";
import { UserError } from "@mobilecoin-ts/operations";
import { sleep } from "@mobilecoin-ts/runtime";
import type { Snapshot } from "@mobilecoin-ts/sdk";
import { isInvoiceIndex } from "@mobilecoin-ts/sdk/internal";
import { findSubaddressLimit, USE_SERVICE } from "../../../wallet/subaddress-limit.ts";
import type { SubaddressStore } from "../../../wallet/subaddress-store.ts";
import { syncWallet, type WalletSession } from "../../../wallet/wallet-session.ts";

/** The number of subaddresses to search if the account was paid at an unknown one. It takes less than a second. */
const SEARCHED_SUBADDRESSES = 10_000n;
/** The delays between syncs while the wallet's source catches up with the network, in milliseconds. */
const LAG_DELAYS_MS = [0, 250, 500, 1000, 2000, 4000];

const NOT_CREATED = "no subaddress was created";

/**
 * Records the first unused subaddress above the highest one that was paid, and returns its index.
 *
 * @throws UserError if the wallet may lack payments, a Fog account has no subaddress left, or the name is invalid or in use.
 */
export async function createNextSubaddress(
  session: WalletSession,
  subaddresses: SubaddressStore,
  name: string | undefined,
): Promise<bigint> {
  const { wallet, account, signal } = session;
  await requireAllPayments(session);
  if (wallet.snapshot.untrackedSubaddresses.length > 0) {
    const found = await wallet.searchSubaddresses({ count: SEARCHED_SUBADDRESSES, signal });
    for (const index of found) subaddresses.note(index);
  }

  const limit = findSubaddressLimit(account);
  for (;;) {
    const index = subaddresses.findUnused(findHighestPaid(wallet.snapshot));
    if (index >= (limit ?? FIRST_RESERVED_SUBADDRESS)) {
      throw new UserError(
        `the account "${account.name}" has no subaddress left that a restore would find: the next one is ${index}, but the last is ${(limit ?? FIRST_RESERVED_SUBADDRESS) - 1n}`,
        { advice: `${USE_SERVICE}; ${NOT_CREATED}` },
      );
    }
    // The payment at an unknown subaddress may be at this one.
    if (wallet.snapshot.untrackedSubaddresses.length > 0) {
      wallet.trackSubaddresses(index);
      await syncWallet(wallet, { signal });
    }
    if (index > findHighestPaid(wallet.snapshot) && subaddresses.create(index, name)) return index;
  }
}

/** Waits briefly for the network's latest block. @throws UserError if the wallet may lack a payment. */
async function requireAllPayments({ wallet, access, needsRecovery, signal }: WalletSession): Promise<void> {
  const reject = (reason: string, advice: string) =>
    new UserError(`cannot determine which subaddresses were paid, because ${reason}`, {
      advice: `${advice}; ${NOT_CREATED}`,
    });
  if (needsRecovery) throw reject("the recovery scan has not finished", "follow the warning above");

  const { blockCount } = await access.networkState({ signal });
  for (const delay of LAG_DELAYS_MS) {
    if (wallet.blockCount >= blockCount) break;
    await sleep(delay, signal);
    await syncWallet(wallet, { signal });
  }
  if (wallet.blockCount < blockCount)
    throw reject(
      `only ${wallet.blockCount} of the network's ${blockCount} blocks were synced`,
      "retry later",
    );
  if (wallet.coverage.hasMissingRecords)
    throw reject(
      "Fog is missing a payment to the account",
      "repeat the command with --no-fog or --ledger-db",
    );
}

/** Returns the highest ordinary subaddress that has ever been paid, or 0. */
function findHighestPaid({ outputs, unverified }: Snapshot): bigint {
  let highest = 0n;
  for (const { subaddressIndex: index } of [...outputs, ...unverified]) {
    if (index > highest && index < FIRST_RESERVED_SUBADDRESS && !isInvoiceIndex(index)) highest = index;
  }
  return highest;
}

import { UserError } from "@mobilecoin-ts/operations";
import { abortable, type Clock, systemClock } from "@mobilecoin-ts/runtime";
import { syncWallet, type WalletSession } from "../../../wallet/wallet-session.ts";

/** On a busy network, a healthy Fog service needs a few seconds to serve the latest block. */
const MAX_WAIT_MS = 5_000;
const POLL_INTERVAL_MS = 500;

type Session = Pick<WalletSession, "wallet" | "access" | "signal">;

/**
 * Waits until the wallet has every block that the network has for a statement's period, which ends with `to`.
 *
 * @throws UserError if Fog stays behind. Also throws the same errors as the network's reads.
 */
export async function syncPeriod(
  session: Session,
  to: string | undefined,
  clock: Clock = systemClock,
): Promise<void> {
  const { wallet, access, signal } = session;
  // The statement itself rejects a block index that is not synced.
  if (to !== undefined && /^\d+$/.test(to)) return;
  if (to !== undefined && (await isAfterDate(session, wallet.blockCount - 1n, to))) return;
  const { blockCount } = await abortable(access.networkState({ signal }), signal);
  if (wallet.blockCount >= blockCount) return;
  if (to !== undefined && (await isAfterDate(session, wallet.blockCount, to))) return;
  const deadline = clock.now() + MAX_WAIT_MS;
  while (clock.now() < deadline) {
    await clock.sleep(POLL_INTERVAL_MS, signal);
    await syncWallet(wallet, { signal });
    if (wallet.blockCount >= blockCount) return;
  }
  throw new UserError(
    `Fog is behind, with ${wallet.blockCount} of the network's ${blockCount} blocks, so the statement could lack payments`,
    { advice: "retry later, or end the statement at an earlier date or block with --to" },
  );
}

/** Returns whether Fog ledger shows that a block is from a later UTC date. */
async function isAfterDate({ access, signal }: Session, index: bigint, date: string): Promise<boolean> {
  if (!("readBlock" in access) || access.readBlock === undefined) return false;
  // Fog ledger may lack the block too. The period then counts as incomplete.
  const block = await abortable(
    access.readBlock(index).catch(() => undefined),
    signal,
  );
  return block?.signedAt !== undefined && block.signedAt > Date.parse(`${date}T23:59:59Z`) / 1000;
}

import { join } from "node:path";
import { sleep } from "@mobilecoin-ts/runtime";
import { FileLock } from "@mobilecoin-ts/runtime/files";
import type { Terminal } from "../../../terminal/terminal.ts";
import type { WalletSession } from "../../../wallet/wallet-session.ts";

const POLL_MS = 200;

/**
 * Waits until no other payout of the account uses this store, and keeps others waiting until the result is disposed
 * of. The check for repeats cannot see the rows that another run has yet to start.
 */
export async function lockPayouts(
  { wallet, storeDirectory, signal }: WalletSession,
  terminal: Terminal,
): Promise<Disposable | undefined> {
  if (storeDirectory === undefined) return undefined;
  using cleanup = new DisposableStack();
  const lock = cleanup.adopt(new FileLock(join(storeDirectory, "payout.lock")), (opened) => opened.close());
  if (!lock.take()) {
    terminal.err.write("note: waiting for another payout from this account to finish\n");
    while (!lock.take()) await sleep(POLL_MS, signal);
  }
  // The other payout may have ended since the last sync.
  await wallet.sync({ signal });
  return cleanup.move();
}

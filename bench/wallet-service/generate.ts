/** Creates the service directories that the benchmark measures. A directory that is already complete is reused. */
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CUSTOMERS, EXCHANGE, MOB, STRANGER, startService, waitUntilSynced } from "./bench-service.ts";
import { writePastHistory } from "./past-history.ts";
import { PAST_BLOCKS, StoredLedger } from "./stored-ledger.ts";

/** Returns the directory of an exchange with `count` past deposits and withdrawals, and `unspent` real outputs. */
export function prepareExchange(root: string, count: number, unspent: number): Promise<string> {
  return prepare(join(root, `history-${count}-unspent-${unspent}`), async (directory, ledger) => {
    {
      await using service = await startService(directory, ledger);
      const options = { firstBlockIndex: PAST_BLOCKS, nextSubaddressIndex: BigInt(CUSTOMERS) };
      await service.engine.importAccount({ accountKey: EXCHANGE }, options);
      await waitUntilSynced(service.engine, ledger);
    }
    await writePastHistory(directory, count);
    for (let i = 0; i < unspent; i++) ledger.fund(EXCHANGE.subaddress(BigInt(i % CUSTOMERS)), [10n * MOB]);
    await using service = await startService(directory, ledger);
    await waitUntilSynced(service.engine, ledger);
  });
}

/** Returns the directory of a service with `count` empty accounts. */
export function prepareAccounts(root: string, count: number): Promise<string> {
  return prepare(join(root, `accounts-${count}`), async (directory, ledger) => {
    await using service = await startService(directory, ledger);
    for (let i = 0; i < count; i++) await service.engine.createAccount();
    await waitUntilSynced(service.engine, ledger);
  });
}

async function prepare(
  directory: string,
  fill: (directory: string, ledger: StoredLedger) => Promise<void>,
): Promise<string> {
  const marker = join(directory, "complete");
  if (existsSync(marker)) return directory;
  process.stderr.write(`generating ${directory} ...\n`);
  rmSync(directory, { recursive: true, force: true });
  mkdirSync(directory, { recursive: true });
  const ledger = new StoredLedger(directory);
  ledger.fund(STRANGER, Array<bigint>(30).fill(MOB));
  await fill(directory, ledger);
  writeFileSync(marker, "");
  return directory;
}

import { setImmediate } from "node:timers/promises";
import { FIRST_RESERVED_SUBADDRESS } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { type Logger, silentLogger } from "@mobilecoin-ts/service";
import { GiftStore } from "../../api/json-rpc/v1/gift-store.ts";
import { monitorIdOf } from "../../api/mobilecoind/monitor.ts";
import { Monitors } from "../../api/mobilecoind/monitors.ts";
import { SpendAttempts } from "../../api/shared/proposals/spend-attempts.ts";
import type { ServiceAccount, WalletEngine } from "../../model/engine.ts";
import { WalletServiceError } from "../../model/error.ts";
import { Progress } from "../../model/progress.ts";
import type { ForeignAccount, ForeignMonitor, ForeignWallet } from "./source-wallet.ts";

/**
 * The record kind that marks an account, gift code or monitor as migrated. Such a record outlives its item, so that the
 * item stays removed. The record of an account holds the id that the account has in this service.
 */
const MIGRATED = "migrated";

/** The number of rows that a dry run reads before it lets other tasks run. */
const ROWS_PER_TURN = 40;

export interface MigrationOptions {
  /** Receives the progress, and the items that are skipped. */
  readonly logger?: Logger | undefined;
}

/**
 * Reads the rest of a source wallet as `takeOver` would, and changes nothing. Returns the number of each account's
 * transactions whose outcome the ledger has yet to decide, by account id.
 *
 * @throws WalletServiceError `SourceDamaged`
 */
export async function checkMigration(
  { accounts }: Pick<ForeignWallet, "accounts">,
  { logger = silentLogger }: MigrationOptions = {},
): Promise<ReadonlyMap<string, number>> {
  const openCounts = new Map<string, number>();
  for (const { id, keyImages = [], transactions } of accounts) {
    const progress = new Progress(logger, `checking the key images and transaction logs of account ${id}`);
    let [count, openCount] = [0, 0];
    for (const rows of [keyImages, transactions]) {
      // Reading a caller's iterator would leave nothing to migrate.
      if ("next" in rows) continue;
      for (const row of rows) {
        if ("log" in row && row.log.status === "pending") openCount++;
        progress.add(1);
        if (++count % ROWS_PER_TURN === 0) await setImmediate();
      }
    }
    openCounts.set(id, openCount);
  }
  return openCounts;
}

/**
 * Migrates a full-service or mobilecoind wallet into an engine, which then scans its accounts, tracks its pending
 * payments until they are final, and logs whether each balance matches the source. The old software must not make any
 * more payments. The deposit feed omits the deposits that the old software has found.
 *
 * The call is safe to repeat. It resumes an interrupted migration, leaves existing data unchanged, and does not restore
 * an account, gift code or monitor that was removed after it was migrated.
 *
 * @returns The accounts that have not been removed, in their original order.
 * @throws WalletServiceError `SourceDamaged`, or `InvalidArgument` if the old software has scanned more blocks since the
 * first call, before anything is changed; any error from `WalletEngine.takeOver`.
 */
export async function takeOver(
  engine: WalletEngine,
  wallet: ForeignWallet,
  { logger = silentLogger }: MigrationOptions = {},
): Promise<readonly ServiceAccount[]> {
  const marks = new Marks(engine);
  const unmigrated: ForeignAccount[] = [];
  for (const source of wallet.accounts)
    if ((await marks.get(`account ${source.id}`)) === undefined) unmigrated.push(source);
  await checkMigration({ accounts: unmigrated }, { logger });
  await recordHeights(marks, wallet);
  await omitEarlierDeposits(engine, marks, unmigrated, wallet.monitors);

  const accounts = new Set<ServiceAccount>();
  for (const source of wallet.accounts) {
    const mark = `account ${source.id}`;
    const migratedId = await marks.get(mark);
    if (migratedId !== undefined && !engine.accounts.some(({ id }) => id === migratedId)) {
      logger.warn(`skipped account ${source.id}, which was removed after its migration`);
      continue;
    }
    const account = await engine.takeOver(source);
    if (account.id !== source.id)
      logger.warn(`account ${source.id} already exists with the id ${account.id}`);
    if (migratedId === undefined) await marks.set(mark, account.id);
    accounts.add(account);
  }

  const gifts = new GiftStore(engine);
  for (const gift of wallet.gifts) await marks.runOnce(`gift ${gift.code}`, () => gifts.add(gift));

  if (wallet.monitors.length === 0) return [...accounts];
  await (await SpendAttempts.load(engine)).add(wallet.attempts);
  const monitors = await Monitors.load(engine);
  for (const source of wallet.monitors) {
    const account = await migrateMonitor(engine, monitors, marks, source);
    if (account !== undefined) accounts.add(account);
  }
  return [...accounts];
}

/**
 * Stores how far the old software has scanned each item that has yet to be migrated. If it has scanned a migrated one
 * further, both programs may report the same deposits, and only the operator knows which of them were credited.
 */
async function recordHeights(marks: Marks, { accounts, monitors }: ForeignWallet): Promise<void> {
  const items = [
    ...accounts.map(({ id, summary }) => ({ mark: `account ${id}`, blockCount: summary.blockCount })),
    ...monitors.map((monitor) => ({ mark: nameMonitor(monitor).mark, blockCount: monitor.blockCount ?? 0n })),
  ];
  const unmigrated: typeof items = [];
  for (const { mark, blockCount } of items) {
    const recorded = await marks.get(`height of ${mark}`);
    if ((await marks.get(mark)) === undefined) unmigrated.push({ mark, blockCount });
    else if (recorded !== undefined && blockCount > BigInt(recorded)) {
      throw new WalletServiceError(
        "InvalidArgument",
        `${mark} was migrated at ${recorded} blocks, but the old software has now scanned ${blockCount}, so both could report the same deposits: ` +
          "if the first migration was a rehearsal, migrate into a new store; otherwise, start the service without --take-over",
      );
    }
  }
  for (const { mark, blockCount } of unmigrated) await marks.set(`height of ${mark}`, `${blockCount}`);
}

/** Stores which deposits the old software has found, before any account can report them. */
async function omitEarlierDeposits(
  engine: WalletEngine,
  marks: Marks,
  accounts: readonly ForeignAccount[],
  monitors: readonly ForeignMonitor[],
): Promise<void> {
  const scopes = accounts.flatMap(({ keys, options, comments, summary }) => {
    const blocks = { keys, firstBlock: options.firstBlockIndex ?? 0n, blockCount: summary.blockCount };
    // full-service has reported a payment to an unassigned address only as orphaned.
    const next = comments.keys().reduce((end, index) => (index < end ? end : index + 1n), 1n);
    return [
      { ...blocks, firstSubaddress: 0n, lastSubaddress: next - 1n },
      { ...blocks, firstSubaddress: FIRST_RESERVED_SUBADDRESS, lastSubaddress: 2n ** 64n - 1n },
    ];
  });
  for (const monitor of monitors) {
    if ((await marks.get(nameMonitor(monitor).mark)) !== undefined) continue;
    const { accountKey, firstBlock, blockCount = 0n, firstSubaddress, numSubaddresses } = monitor;
    const lastSubaddress = firstSubaddress + numSubaddresses - 1n;
    scopes.push({ keys: { accountKey }, firstBlock, blockCount, firstSubaddress, lastSubaddress });
  }
  if (scopes.length > 0) await engine.omitDeposits(scopes);
}

function nameMonitor(monitor: ForeignMonitor): { readonly id: Uint8Array; readonly mark: string } {
  const id = monitorIdOf({ ...monitor, address: monitor.accountKey.defaultSubaddress });
  return { id, mark: `monitor ${bytesToHex(id)}` };
}

/** Returns the monitor's account, or undefined if the monitor was removed after its migration. */
async function migrateMonitor(
  engine: WalletEngine,
  monitors: Monitors,
  marks: Marks,
  source: ForeignMonitor,
): Promise<ServiceAccount | undefined> {
  const { accountKey, name, snapshot, firstSubaddress, numSubaddresses, firstBlock } = source;
  const range = { firstSubaddress, numSubaddresses, firstBlock };
  const { id, mark } = nameMonitor(source);
  await marks.runOnce(mark, () => monitors.add(accountKey, range, name));
  const monitor = monitors.find(id);
  if (monitor === undefined) return undefined;
  // The account exists now, so this call only schedules the comparison of the monitor's balance.
  const account = { id: monitor.accountId, keys: { accountKey }, options: {}, comments: new Map() };
  return engine.takeOver({ ...account, transactions: [], snapshot });
}

class Marks {
  readonly #records: WalletEngine["records"];

  constructor({ records }: WalletEngine) {
    this.#records = records;
  }

  async get(name: string): Promise<string | undefined> {
    const bytes = await this.#records.get(MIGRATED, name);
    return bytes && new TextDecoder().decode(bytes);
  }

  async set(name: string, value: string): Promise<void> {
    await this.#records.update(MIGRATED, name, () => new TextEncoder().encode(value));
  }

  /** Runs a step that is safe to repeat, unless it has been completed before. */
  async runOnce(name: string, step: () => Promise<unknown>): Promise<void> {
    if ((await this.get(name)) !== undefined) return;
    await step();
    await this.set(name, "done");
  }
}

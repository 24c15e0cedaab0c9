/**
 * Decides which of the SDK's `otherDevice` entries need a warning. No block before the stored checkpoint has such an
 * entry, so unlocking reads only the history after it. The checkpoint stops at the oldest warning, does not move while
 * unverified funds could hide a spend, and is void after a recovery scan, which can reveal spends in any block.
 */
import type { HistoryEntry as LedgerEntry } from "@mobilecoin-ts/sdk";
import type { PageSnapshot } from "@mobilecoin-ts/sdk/worker";
import type { AccountRecord } from "./account-record.ts";
import { measureEffect } from "./history.ts";
import type { VaultData, VaultRecord } from "./vault-record.ts";

/** All of the account's entries in one block. */
type Block = readonly LedgerEntry[];

export interface DeviceReview {
  /** The blocks after the checkpoint, newest first. */
  readonly blocks: readonly Block[];
  /** The ids of the entries that need a warning. */
  readonly alerts: ReadonlySet<string>;
}

export const NO_REVIEW: DeviceReview = { blocks: [], alerts: new Set() };

export class DeviceAlerts {
  readonly #vault: VaultData;
  /** The kind of the record that lists the recognized spends, one per line. It is long, so it is read only on demand. */
  readonly #kind: string;
  readonly #record: VaultRecord<AccountRecord>;

  constructor(vault: VaultData, name: string, record: VaultRecord<AccountRecord>) {
    this.#vault = vault;
    this.#kind = `recognized ${name}`;
    this.#record = record;
  }

  /** Starts reporting payments from other devices, unless that has already happened. */
  async start({ blockCount, freshness }: PageSnapshot): Promise<void> {
    if (this.#record.value.value.alertsFrom !== undefined) return;
    // Blocks that a lagging server has not delivered yet are history too.
    const first = blockCount + freshness.behind;
    await this.#record.change((record) => ({ ...record, alertsFrom: record.alertsFrom ?? first }));
  }

  /** Returns the first block that `review` needs. */
  findCheckpoint(snapshot: PageSnapshot): bigint {
    const { alertsFrom = snapshot.blockCount, checked } = this.#record.value.value;
    const isValid = checked?.coverage === formatCoverage(snapshot) && checked.blockCount > alertsFrom;
    return isValid ? checked.blockCount : alertsFrom;
  }

  /** Finds the entries that need a warning, among all entries from the checkpoint on. */
  async review(entries: readonly LedgerEntry[]): Promise<DeviceReview> {
    const blocks = [...Map.groupBy(entries, ({ blockIndex }) => blockIndex).values()];
    const suspect = blocks.filter((block) => block.some(isFromOtherDevice));
    if (suspect.length === 0) return { blocks, alerts: new Set() };
    const recognized = new Set([
      ...this.#record.value.value.recognized,
      ...splitLines(await this.#vault.read(this.#kind)),
    ]);
    return { blocks, alerts: new Set(suspect.flatMap((block) => listUnrecognized(block, recognized))) };
  }

  /** Records that the user has recognized the review's warnings. */
  accept({ blocks, alerts }: DeviceReview): Promise<void> {
    return this.#recognize(
      blocks.filter((block) => block.some(({ id }) => alerts.has(id))).map(identifyBlock),
    );
  }

  /** Records this browser's own spends, because it can lose the SDK's store, and advances the checkpoint. */
  async save({ blocks, alerts }: DeviceReview, snapshot: PageSnapshot): Promise<void> {
    const isOpen = (block: Block) => block.some(({ id, origin }) => alerts.has(id) || origin === "unsettled");
    const settled = blocks.filter((block) => !isOpen(block));
    if (settled.length === 0) return;
    const own = settled.filter((block) => block.some(({ origin }) => origin === "thisStore"));
    const moved = new Set(this.#record.value.value.recognized);
    await this.#recognize([...moved, ...own.map(identifyBlock)]);
    if ([...snapshot.balances.values()].some(({ unverified }) => unverified > 0n)) return;
    const blockCount = blocks.findLast(isOpen)?.[0]?.blockIndex ?? snapshot.blockCount;
    await this.#record.change((record) => ({
      ...record,
      recognized: record.recognized.filter((key) => !moved.has(key)),
      checked: { blockCount, coverage: formatCoverage(snapshot) },
    }));
  }

  async #recognize(keys: readonly string[]): Promise<void> {
    if (keys.length === 0) return;
    await this.#vault.update(this.#kind, (stored) =>
      [...new Set([...splitLines(stored), ...keys])].join("\n"),
    );
  }
}

/** Returns a string that changes whenever a scan extends the snapshot's coverage. */
export function formatCoverage({ coverage }: PageSnapshot): string {
  return Object.values(coverage).join(" ");
}

function splitLines(stored: unknown): readonly string[] {
  return typeof stored === "string" ? stored.split("\n") : [];
}

function isFromOtherDevice({ origin }: LedgerEntry): boolean {
  return origin === "otherDevice";
}

/**
 * Returns a block's index and its effect on the balance. Unlike the entries' ids, this is the same without the SDK's
 * store, and it changes if the wallet later finds that the block spent more.
 */
function identifyBlock(block: Block): string {
  const sums = new Map<bigint, bigint>();
  for (const { tokenId, value } of block.flatMap(({ balanceChanges }) => balanceChanges))
    sums.set(tokenId, (sums.get(tokenId) ?? 0n) + value);
  return [block[0]?.blockIndex, ...[...sums].map((sum) => sum.join(":")).sort()].join(" ");
}

function listUnrecognized(block: Block, recognized: ReadonlySet<string>): readonly string[] {
  if (recognized.has(identifyBlock(block))) return [];
  // Release 0.3 listed each spend by its amount and numbered equal ones. It also listed the browser's own.
  const counts = new Map<string, number>();
  const isListed = (entry: LedgerEntry) => {
    const spend = `${entry.blockIndex}.${entry.amount.tokenId} ${measureEffect(entry).change}`;
    const ordinal = counts.get(spend) ?? 0;
    counts.set(spend, ordinal + 1);
    return recognized.has(`${spend} ${ordinal}`);
  };
  return [...block.filter(({ origin }) => origin === "thisStore"), ...block.filter(isFromOtherDevice)]
    .filter((entry) => !isListed(entry))
    .filter(isFromOtherDevice)
    .map(({ id }) => id);
}

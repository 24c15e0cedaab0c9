/**
 * Decides which of the SDK's history entries need a warning. No block before the stored checkpoint has such an
 * entry, so unlocking reads only the history after it. The checkpoint stops at the oldest warning, does not move while
 * unverified funds could hide a spend, and is void after a recovery scan, which can reveal spends in any block.
 */
import type { HistoryEntry as LedgerEntry } from "@mobilecoin-ts/sdk";
import type { PageSnapshot } from "@mobilecoin-ts/sdk/worker";
import { mayBeTakenOffer, omitRecognizedByAmount } from "../migrations/history.ts";
import type { AccountRecord } from "../vault/records/account-record.ts";
import type { VaultData, VaultRecord } from "../vault/records/vault-record.ts";
import { measureEffect } from "./history.ts";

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
    const { alertsFrom = snapshot.blockCount, checked, warned } = this.#record.value.value;
    const isValid = checked?.coverage === formatCoverage(snapshot) && checked.blockCount > alertsFrom;
    let first = isValid ? checked.blockCount : alertsFrom;
    for (const blockIndex of warned) if (blockIndex < first) first = blockIndex;
    return first;
  }

  /** Finds the entries that need a warning, among all entries from the checkpoint on. */
  async review(entries: readonly LedgerEntry[]): Promise<DeviceReview> {
    const blocks = [...Map.groupBy(entries, ({ blockIndex }) => blockIndex).values()];
    const record = this.#record.value.value;
    const suspect = blocks.filter((block) => listSuspects(block, record).length > 0);
    if (suspect.length === 0) return { blocks, alerts: new Set() };
    const recognized = new Set([...record.recognized, ...splitLines(await this.#vault.read(this.#kind))]);
    return {
      blocks,
      alerts: new Set(suspect.flatMap((block) => listUnrecognized(block, record, recognized))),
    };
  }

  /** Records that the user has recognized the review's warnings. */
  accept({ blocks, alerts }: DeviceReview): Promise<void> {
    return this.#recognize(
      blocks.filter((block) => block.some(({ id }) => alerts.has(id))).map(identifyBlock),
    );
  }

  /** Records the warnings and this browser's own spends, because it can lose the SDK's store, and advances the checkpoint. */
  async save({ blocks, alerts }: DeviceReview, snapshot: PageSnapshot): Promise<void> {
    const isOpen = (block: Block) => block.some(({ id, origin }) => alerts.has(id) || origin === "unsettled");
    const settled = blocks.filter((block) => !isOpen(block));
    await this.#saveWarnings(
      blocks.flat().filter(({ id }) => alerts.has(id)),
      settled.flat(),
    );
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

  async #saveWarnings(open: readonly LedgerEntry[], settled: readonly LedgerEntry[]): Promise<void> {
    // A restored wallet may need a signer or a recovery scan to find the spend again, so its absence closes nothing.
    const spends = settled.filter(({ origin, kind }) =>
      origin === "unknown" ? kind === "sent" : origin !== "thirdParty",
    );
    const closed = new Set(spends.map(({ blockIndex }) => blockIndex));
    const update = ({ warned }: AccountRecord) =>
      [...new Set([...warned, ...open.map(({ blockIndex }) => blockIndex)])].filter(
        (index) => !closed.has(index),
      );
    const stored = this.#record.value.value;
    if (update(stored).join() !== stored.warned.join())
      await this.#record.change((record) => ({ ...record, warned: update(record) }));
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

/** Returns the spends that this browser did not make, or none if the block is not watched. */
function listSuspects(block: Block, record: AccountRecord): Block {
  const { alertsFrom, warned } = record;
  return block.filter((entry) => {
    const { kind, origin, blockIndex } = entry;
    const isWatched = (alertsFrom !== undefined && blockIndex >= alertsFrom) || warned.includes(blockIndex);
    if (!isWatched) return false;
    if (origin !== "unknown" || kind !== "sent") return origin === "otherDevice";
    return !mayBeTakenOffer(entry, block, record);
  });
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

function listUnrecognized(
  block: Block,
  record: AccountRecord,
  recognized: ReadonlySet<string>,
): readonly string[] {
  if (recognized.has(identifyBlock(block))) return [];
  const suspects = listSuspects(block, record);
  return omitRecognizedByAmount(suspects, block, recognized, measureEffect).map(({ id }) => id);
}

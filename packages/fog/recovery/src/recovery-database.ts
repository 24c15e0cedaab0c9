import type { BlockIndex } from "@mobilecoin-ts/transaction";
import type { BlockRange } from "./block-ranges.ts";
import { durableReads } from "./durable-reads.ts";
import { DurableReports } from "./durable-reports.ts";
import { type EmbeddedOptions, embedded } from "./embedded.ts";
import { HostRows } from "./host-rows.ts";
import { IngestCoordination } from "./ingest-coordination.ts";
import {
  type AddedBlock,
  addBlocks,
  type BlockFacts,
  type BlockRecords,
  blockFacts,
  blocksOfKey,
  type FetchedRecords,
  fetchRecords,
  highestKnownBlock,
  type IngestedBlock,
  invocationOfBlock,
  recordsOfKey,
} from "./ingested-blocks.ts";
import {
  type IngressKeyFilter,
  type IngressKeyRecord,
  type IngressKeyStatus,
  ingressKeyRecords,
  ingressKeyStatus,
  lastScannedBlock,
  missedBlockRanges,
} from "./ingress-keys.ts";
import {
  decommissionIngestInvocation,
  expiredInvocations,
  type IngestableRange,
  ingestableRanges,
  type NewInvocation,
  newIngestInvocation,
} from "./invocations.ts";
import { loseIngressKey, newIngressKey, retireIngressKey } from "./key-changes.ts";
import { migrate } from "./migrations.ts";
import { type PostgresOptions, postgres } from "./postgres.ts";
import {
  allReports,
  type NewReport,
  publishReport,
  type ReportEvidence,
  removeReport,
  renewReport,
  type StoredReport,
} from "./reports.ts";
import { checkScanPosition, type ScanPosition } from "./scan-position.ts";
import type { Sql } from "./sql.ts";
import { type UserEvents, userEvents } from "./user-events.ts";

/** The reads whose results clients remember: records, events, and the keys that determine the processed block count. */
export type DurableReader = Pick<RecoveryDatabase, "ingressKeyRecords" | "recordsOfKey" | "userEvents">;

/**
 * The database that Fog servers share. It holds ingress keys, ingest invocations, each block's records, user events and
 * reports (06 section 2.11). Each method is one transaction and takes effect only once, even if the connection is lost.
 * Any method can throw RecoveryError `Connection`, which is safe to retry.
 */
export class RecoveryDatabase implements AsyncDisposable {
  /** @internal */
  readonly coordination: IngestCoordination;
  /** @internal */
  readonly hosts: HostRows;
  readonly #sql: Sql;
  /** An embedded database has no standbys to wait for. */
  readonly #isEmbedded: boolean;
  readonly #reports: DurableReports;

  private constructor(sql: Sql, { isEmbedded = false } = {}) {
    this.coordination = new IngestCoordination(sql);
    this.hosts = new HostRows(sql);
    this.#sql = sql;
    this.#isEmbedded = isEmbedded;
    this.#reports = new DurableReports(sql);
  }

  /**
   * Returns a database on a PostgreSQL server, connecting on first use. Call `migrate` to create the schema.
   *
   * @throws PostgresError `InvalidUrl`
   */
  static onServer(options: PostgresOptions): RecoveryDatabase {
    return new RecoveryDatabase(postgres(options));
  }

  /** Opens and migrates an in-process database. */
  static async embedded(options: EmbeddedOptions = {}): Promise<RecoveryDatabase> {
    const database = new RecoveryDatabase(await embedded(options), { isEmbedded: true });
    await database.migrate();
    return database;
  }

  /** False from a failure to reach the database until the next success. */
  get isReachable(): boolean {
    return this.#sql.isReachable;
  }

  /**
   * Returns a reader whose results a failover cannot lose. Each read waits until the standbys have its data, or until
   * the signal is aborted. Without standbys, it does not wait.
   */
  durable(signal: AbortSignal): DurableReader {
    if (this.#isEmbedded) return this;
    const queries = durableReads(this.#sql, { signal });
    return {
      ingressKeyRecords: (filter = {}) => ingressKeyRecords(queries, filter),
      recordsOfKey: (key, startBlock, limit) => recordsOfKey(queries, key, startBlock, limit),
      userEvents: (after) => userEvents(queries, after),
    };
  }

  /** Creates or upgrades the schema, and returns the number of migrations applied. @throws RecoveryError `Schema` */
  migrate(): Promise<number> {
    return migrate(this.#sql);
  }

  /**
   * Registers a new 32-byte ingress key and returns its start block: `startBlock` or the first unscanned block,
   * whichever is later.
   *
   * @throws RecoveryError `IngressKeyUnsuccessfulInsert`
   */
  newIngressKey(key: Uint8Array, startBlock: bigint): Promise<bigint> {
    return newIngressKey(this.#sql, key, startBlock);
  }

  /** Retires a key, which stops its reports from being published. Pass `false` to unretire it. */
  retireIngressKey(key: Uint8Array, retired = true): Promise<void> {
    return retireIngressKey(this.#sql, key, retired);
  }

  ingressKeyStatus(key: Uint8Array): Promise<IngressKeyStatus | undefined> {
    return ingressKeyStatus(this.#sql, key);
  }

  lastScannedBlock(key: Uint8Array): Promise<bigint | undefined> {
    return lastScannedBlock(this.#sql, key);
  }

  ingressKeyRecords(filter: IngressKeyFilter = {}): Promise<readonly IngressKeyRecord[]> {
    return ingressKeyRecords(this.#sql, filter);
  }

  /**
   * Marks a key as lost. Wallets are notified that they must scan the key's remaining blocks themselves, up to the
   * key's stored expiry. Prefer `IngestClient.reportLostIngressKey`, which checks that no server uses the key, and which
   * is also correct if the database was restored.
   *
   * @throws RecoveryError `MissingIngressKey`; `UserEventSchemaViolation` if the loss was already reported
   */
  reportLostIngressKey(key: Uint8Array): Promise<void> {
    return loseIngressKey(this.#sql, { kind: "lose", ingressPublicKey: key });
  }

  missedBlockRanges(): Promise<readonly BlockRange[]> {
    return missedBlockRanges(this.#sql);
  }

  newIngestInvocation(invocation: NewInvocation): Promise<bigint> {
    return newIngestInvocation(this.#sql, invocation);
  }

  /**
   * Notifies wallets that an invocation's egress key is no longer used. Returns false if it was already decommissioned.
   */
  decommissionIngestInvocation(invocation: bigint): Promise<boolean> {
    return decommissionIngestInvocation(this.#sql, invocation);
  }

  ingestableRanges(): Promise<readonly IngestableRange[]> {
    return ingestableRanges(this.#sql);
  }

  /** Returns the invocations that are not decommissioned and have been inactive for more than `seconds`. */
  expiredInvocations(seconds: number): Promise<readonly bigint[]> {
    return expiredInvocations(this.#sql, seconds);
  }

  /**
   * Stores a scanned block, together with its new invocation if one is given. If several servers share an ingress key,
   * the first to store a block continues scanning, and the others get `scannedByAnother`.
   */
  addBlock(invocation: bigint | NewInvocation, block: IngestedBlock): Promise<AddedBlock> {
    return addBlocks(this.#sql, invocation, [block]);
  }

  /**
   * Stores one or more consecutive blocks like `addBlock`, either all of them or none. After a failure, retry with the
   * same blocks.
   *
   * @param position If given, the same transaction first performs `checkScanPosition`.
   */
  addBlocks(
    invocation: bigint | NewInvocation,
    blocks: readonly IngestedBlock[],
    position?: ScanPosition,
  ): Promise<AddedBlock> {
    return addBlocks(this.#sql, invocation, blocks, position);
  }

  /**
   * Checks that a server can continue scanning from a position without leaving a gap in the blocks or search keys.
   *
   * @throws RecoveryError `StaleScanPosition`
   */
  checkScanPosition(position: ScanPosition): Promise<void> {
    return checkScanPosition(this.#sql, position);
  }

  /** Returns up to `limit` consecutive blocks scanned with a key, starting at `startBlock`. */
  blocksOfKey(key: Uint8Array, startBlock: bigint, limit: number): Promise<readonly IngestedBlock[]> {
    return blocksOfKey(this.#sql, key, startBlock, limit);
  }

  /**
   * Returns the records of up to `limit` consecutive blocks scanned with a key, starting at `startBlock`. It is faster
   * than `blocksOfKey`, and returns fewer blocks if their records exceed 4 MiB.
   */
  recordsOfKey(key: Uint8Array, startBlock: bigint, limit: number): Promise<BlockRecords> {
    return recordsOfKey(this.#sql, key, startBlock, limit);
  }

  /** @internal Like `recordsOfKey`, but does not decode the records yet. */
  fetchRecords(key: Uint8Array, startBlock: bigint, limit: number): Promise<FetchedRecords> {
    return fetchRecords(this.#sql, key, startBlock, limit);
  }

  invocationOfBlock(key: Uint8Array, blockIndex: BlockIndex): Promise<bigint | undefined> {
    return invocationOfBlock(this.#sql, key, blockIndex);
  }

  /**
   * Returns a block's cumulative output count and timestamp. @throws RecoveryError `IngestedBlockSchemaViolation` if
   * servers stored conflicting counts.
   */
  blockFacts(blockIndex: BlockIndex): Promise<BlockFacts | undefined> {
    return blockFacts(this.#sql, blockIndex);
  }

  highestKnownBlock(): Promise<bigint | undefined> {
    return highestKnownBlock(this.#sql);
  }

  /**
   * Publishes a report unless its key is retired or lost, and returns the key's status.
   *
   * @throws RecoveryError `MissingIngressKey`
   */
  publishReport(report: NewReport): Promise<IngressKeyStatus> {
    return publishReport(this.#sql, report);
  }

  /** Replaces the evidence of a published report, unless another key's report has replaced it. */
  renewReport(report: ReportEvidence): Promise<void> {
    return renewReport(this.#sql, report);
  }

  /** Returns the latest reports that a failover cannot lose, in the order in which their ids were first published. */
  reports(): Promise<readonly StoredReport[]> {
    return this.#isEmbedded ? allReports(this.#sql) : this.#reports.read();
  }

  removeReport(fogReportId: string): Promise<void> {
    return removeReport(this.#sql, fogReportId);
  }

  /** Returns the user events with an id greater than `after`. Pass 0 for all events, or `NO_EVENTS` for none. */
  userEvents(after: bigint): Promise<UserEvents> {
    return userEvents(this.#sql, after);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return Promise.resolve(this.#sql[Symbol.asyncDispose]());
  }
}

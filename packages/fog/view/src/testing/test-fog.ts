import { systemRandom } from "@mobilecoin-ts/curve";
import type { IngestedBlock, RecoveryDatabase } from "@mobilecoin-ts/recovery";

/** The payload length of a current record. */
const PAYLOAD_LENGTH = 237;

/** A fake ingest server that scans blocks on demand and stores random records. */
export class TestIngest {
  readonly ingressPublicKey = systemRandom(32);
  readonly #database: RecoveryDatabase;
  #invocation: bigint | undefined;
  #next: bigint;

  private constructor(database: RecoveryDatabase, next: bigint) {
    this.#database = database;
    this.#next = next;
  }

  /** Starts with a new ingress key at `from` or at the first unscanned block, whichever is later. */
  static async start(database: RecoveryDatabase, from = 0n): Promise<TestIngest> {
    const ingest = new TestIngest(database, from);
    ingest.#next = await database.newIngressKey(ingest.ingressPublicKey, from);
    return ingest;
  }

  /** Scans the next block and returns the search keys of its records. */
  async scan(outputs = 1): Promise<readonly Uint8Array[]> {
    const records = Array.from({ length: outputs }, () => ({
      searchKey: systemRandom(16),
      payload: systemRandom(PAYLOAD_LENGTH),
    }));
    const block: IngestedBlock = {
      blockIndex: this.#next,
      cumulativeTxoCount: (this.#next + 1n) * 10n,
      signatureTimestamp: 1_700_000_000n + this.#next,
      records,
    };
    const invocation = this.#invocation ?? {
      ingressPublicKey: this.ingressPublicKey,
      egressPublicKey: systemRandom(32),
      rngVersion: 0,
      startBlock: this.#next,
    };
    const added = await this.#database.addBlock(invocation, block);
    if (added.kind !== "added") throw new Error(added.kind);
    this.#invocation = added.invocation;
    this.#next += 1n;
    return records.map(({ searchKey }) => searchKey);
  }

  /** Publishes a report, which commits to scanning all blocks below `publicKeyExpiry`. */
  async publish(publicKeyExpiry: bigint): Promise<void> {
    const { ingressPublicKey } = this;
    const report = { fogReportId: "", ingressPublicKey, evidence: new Uint8Array(1), publicKeyExpiry };
    await this.#database.publishReport(report);
  }

  retire(): Promise<void> {
    return this.#database.retireIngressKey(this.ingressPublicKey);
  }

  lose(): Promise<void> {
    return this.#database.reportLostIngressKey(this.ingressPublicKey);
  }
}

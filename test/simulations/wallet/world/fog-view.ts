import { bytesToHex, concat, cryptoBoxEncrypt, KEX_RNG_VERSION, kexRngOutput } from "@mobilecoin-ts/crypto";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import type { ScannedBlock } from "@mobilecoin-ts/sdk";
import { recordOfTxOut, type TxOut, txOutRecordCodec } from "@mobilecoin-ts/transaction";
import { NO_TIMESTAMP } from "../../../../packages/protocol/fog/src/key-image-messages.ts";
import {
  type BlockRange,
  type EndedInvocation,
  type RngRecord,
  SEARCH_CODES,
  SEARCH_RESULT_LENGTH,
  type SearchResult,
  viewAnswerCodec,
  viewQueryAadCodec,
  viewQueryCodec,
} from "../../../../packages/protocol/fog/src/view-messages.ts";
import { fogUserOf } from "./fog-hints.ts";
import type { Holder } from "./parties.ts";

type UserEvent = { readonly rng?: RngRecord; readonly ended?: EndedInvocation; readonly missed?: BlockRange };

interface StoredRecord {
  readonly payload: Uint8Array;
  /** The block count below which the record is withheld. */
  readonly servedFrom: bigint;
  /** The search key of the user's next record, in hex. */
  readonly nextKey: string;
}

const RECORD_LENGTH = 237;

/**
 * Simulates Fog ingest and Fog view. Unlike `MemoryView`, it skips other users' outputs, because processing them would
 * dominate a run's CPU time.
 */
export class FogView {
  readonly #events: UserEvent[] = [];
  /** The records, keyed by hex search key. */
  readonly #records = new Map<string, StoredRecord>();
  readonly #counters = new Map<Holder, bigint>();
  #invocationId = 0n;
  #blockCount = 0n;
  #txOutCount = 0n;

  constructor() {
    this.restart();
  }

  /** Starts a new ingest invocation, which changes all search keys. */
  restart(): void {
    if (this.#invocationId > 0n) {
      this.#events.push({ ended: { invocationId: this.#invocationId, lastBlock: this.#blockCount - 1n } });
    }
    this.#invocationId += 1n;
    this.#counters.clear();
    const egressKey = { publicKey: Point.multiplyBase(this.#egressKey).encode(), version: KEX_RNG_VERSION };
    this.#events.push({ rng: { invocationId: this.#invocationId, egressKey, startBlock: this.#blockCount } });
  }

  /**
   * Processes the next block. If `isMissed` is true, the block is reported to users as missed, and they must download
   * and scan it themselves.
   *
   * @param chooseDelay Returns the number of blocks for which an output's record is withheld.
   */
  append(
    { index, firstTxOutIndex, outputs, signedAt }: ScannedBlock,
    isMissed: boolean,
    chooseDelay: (txOut: TxOut) => bigint,
  ): void {
    this.#blockCount = index + 1n;
    this.#txOutCount = firstTxOutIndex + BigInt(outputs.length);
    if (isMissed) {
      this.#events.push({ missed: { startBlock: index, endBlock: index + 1n } });
      return;
    }
    for (const [i, txOut] of outputs.entries()) {
      const user = fogUserOf(txOut);
      if (user === undefined) continue;
      const position = {
        globalIndex: firstTxOutIndex + BigInt(i),
        blockIndex: index,
        timestamp: signedAt ?? NO_TIMESTAMP,
      };
      const viewKey = Point.decode(user.address.viewPublicKey);
      const counter = this.#counters.get(user) ?? 0n;
      this.#counters.set(user, counter + 1n);
      const secret = viewKey.multiply(this.#egressKey).encode();
      this.#records.set(bytesToHex(kexRngOutput(secret, counter)), {
        payload: cryptoBoxEncrypt(viewKey, txOutRecordCodec.encode(recordOfTxOut(txOut, position))),
        servedFrom: this.#blockCount + chooseDelay(txOut),
        nextKey: bytesToHex(kexRngOutput(secret, counter + 1n)),
      });
    }
  }

  query(plaintext: Uint8Array, aad: Uint8Array = new Uint8Array(0)): Uint8Array {
    const events = this.#events.slice(Number(viewQueryAadCodec.decode(aad).lastEventId));
    const { searchKeys } = viewQueryCodec.decode(plaintext);
    return viewAnswerCodec.encode({
      blockCount: this.#blockCount,
      blockTimestamp: 0n,
      lastEventId: BigInt(this.#events.length),
      missedBlocks: events.flatMap(({ missed }) => missed ?? []),
      rngs: events.flatMap(({ rng }) => rng ?? []),
      endedInvocations: events.flatMap(({ ended }) => ended ?? []),
      formerResults: [],
      knownBlockCount: this.#blockCount,
      knownTxOutCount: this.#txOutCount,
      results: searchKeys.map((searchKey) => this.#find(searchKey, searchKeys)),
    });
  }

  get #egressKey(): Scalar {
    return Scalar.fromBytesWide(new Uint8Array(64).fill(Number(this.#invocationId)));
  }

  /**
   * Returns whether a query does not get a record. A missing record at the end of a query would also hide the user's later
   * ones, which no wallet can detect, so Fog view serves it in that case.
   */
  #isWithheld({ servedFrom, nextKey }: StoredRecord, queried: readonly Uint8Array[]): boolean {
    if (servedFrom <= this.#blockCount) return false;
    return !this.#records.has(nextKey) || queried.some((key) => bytesToHex(key) === nextKey);
  }

  #find(searchKey: Uint8Array, queried: readonly Uint8Array[]): SearchResult {
    const stored = this.#records.get(bytesToHex(searchKey));
    const record = stored === undefined || this.#isWithheld(stored, queried) ? undefined : stored.payload;
    const padding = new Uint8Array(SEARCH_RESULT_LENGTH - (record?.length ?? 0));
    return {
      searchKey,
      code: record === undefined ? SEARCH_CODES.notFound : SEARCH_CODES.found,
      ciphertext: record === undefined ? padding : concat(record, padding),
      payloadLength: record?.length ?? RECORD_LENGTH,
    };
  }
}

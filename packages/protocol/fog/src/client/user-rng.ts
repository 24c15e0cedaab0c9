import { bytesToHex, CryptoError, cryptoBoxOpen, KexRng } from "@mobilecoin-ts/crypto";
import { Point, type Scalar } from "@mobilecoin-ts/curve";
import { type BlockIndex, type TxOutRecord, txOutRecordCodec } from "@mobilecoin-ts/transaction";
import { WireError } from "@mobilecoin-ts/wire";
import { FogError } from "../error.ts";
import type { BlockRange, RngRecord } from "../view-messages.ts";
import { greater } from "./block-ranges.ts";
import type { SearchOutcome, ViewReply } from "./view-client.ts";

/** A subaddress, which Fog treats as a separate user. */
export interface FogUser {
  readonly subaddressIndex: bigint;
  /** The subaddress's view private key. */
  readonly viewPrivateKey: Scalar;
}

/** The search progress of one user. */
export interface RngPosition {
  /** The number of search keys consumed. */
  readonly index: bigint;
  /** The block of the last record found or, initially, the invocation's first block. */
  readonly blockIndex: BlockIndex;
  /** Whether this RNG will produce no more records. */
  readonly isOver: boolean;
}

/** The results for one user in one response. */
interface Taken {
  readonly records: readonly TxOutRecord[];
  /** The block ranges that contain the output of a missing or unreadable record. */
  readonly recordGaps: readonly BlockRange[];
  readonly problems: readonly FogError[];
  /** Whether every queried key had a record, so that there may be more. */
  readonly hasMore: boolean;
  /** Whether the server looked up every key successfully. */
  readonly isComplete: boolean;
}

/**
 * Generates the search keys shared by a user and an egress key, and decrypts the user's records (06 sections 2.3 and
 * 2.4).
 */
export class UserRng {
  readonly #source: RngRecord;
  readonly #user: FogUser;
  readonly #keys: KexRng;
  #blockIndex: BlockIndex;
  #isOver: boolean;

  /** @throws CryptoError `UnknownVersion` if the search key algorithm is not supported, or CurveError. */
  constructor(source: RngRecord, user: FogUser, position?: RngPosition) {
    const { egressKey, startBlock } = source;
    this.#source = source;
    this.#user = user;
    this.#keys = KexRng.fromKeyExchange(
      user.viewPrivateKey,
      Point.decode(egressKey.publicKey),
      egressKey.version,
    );
    this.#keys.advance(position?.index ?? 0n);
    this.#blockIndex = position?.blockIndex ?? startBlock;
    this.#isOver = position?.isOver ?? false;
  }

  get invocationId(): bigint {
    return this.#source.invocationId;
  }

  get subaddressIndex(): bigint {
    return this.#user.subaddressIndex;
  }

  get isOver(): boolean {
    return this.#isOver;
  }

  get position(): RngPosition {
    return { index: this.#keys.index, blockIndex: this.#blockIndex, isOver: this.#isOver };
  }

  /** Returns the next `count` search keys, 16 bytes each. */
  upcoming(count: number): readonly Uint8Array[] {
    return this.#keys.upcoming(count);
  }

  /**
   * Extracts this user's records from a response, skipping any that cannot be decrypted.
   *
   * @param searchKeys The keys returned by `upcoming`.
   * @param lastBlock The invocation's last block, if it has ended.
   */
  take(searchKeys: readonly Uint8Array[], reply: ViewReply, lastBlock: bigint | undefined): Taken {
    const records: TxOutRecord[] = [];
    const recordGaps: BlockRange[] = [];
    const problems: FogError[] = [];
    const outcomes: readonly SearchOutcome[] = searchKeys.map(
      (key) => reply.outcomes.get(bytesToHex(key)) ?? { kind: "failed" },
    );
    let done = 0;
    for (const [i, outcome] of outcomes.entries()) {
      if (outcome.kind === "failed") break;
      if (outcome.kind !== "found") continue;
      const record = this.#open(outcome.payload, problems);
      if (record === undefined) {
        const endBlock = [reply.blockCount, reply.knownBlockCount, this.#blockIndex + 1n].reduce(greater);
        recordGaps.push({ startBlock: this.#blockIndex, endBlock });
      } else if (i > done) {
        // Keys are used in order. If the server is still loading blocks, the missing record will arrive later.
        if (record.blockIndex >= reply.blockCount) break;
        problems.push(new FogError("BadAnswer", "Fog view is missing a record; run a recovery scan"));
        recordGaps.push({ startBlock: this.#blockIndex, endBlock: record.blockIndex + 1n });
      }
      done = i + 1;
      if (record === undefined) continue;
      records.push(record);
      this.#blockIndex = record.blockIndex;
    }
    this.#keys.advance(BigInt(done));
    const rest = outcomes.slice(done);
    const isComplete = rest.every(({ kind }) => kind !== "failed");
    if (!isComplete) problems.push(new FogError("BadAnswer", "Fog view did not look up all search keys"));
    const isEmpty = rest.length > 0 && rest.every(({ kind }) => kind === "notFound");
    // Part of the last block can belong to this invocation even though the server attributes that block to the next
    // invocation.
    const isAfterEnd =
      lastBlock !== undefined && reply.blockCount > greater(lastBlock + 1n, this.#source.startBlock);
    if (isEmpty && isAfterEnd) this.#isOver = true;
    return { records, recordGaps, problems, hasMore: rest.length === 0, isComplete };
  }

  #open(payload: Uint8Array, problems: FogError[]): TxOutRecord | undefined {
    try {
      return txOutRecordCodec.decode(cryptoBoxOpen(this.#user.viewPrivateKey, payload));
    } catch (cause) {
      if (!(cause instanceof CryptoError || cause instanceof WireError)) throw cause;
      problems.push(new FogError("BadAnswer", "cannot decrypt a record from Fog view", cause));
      return undefined;
    }
  }
}

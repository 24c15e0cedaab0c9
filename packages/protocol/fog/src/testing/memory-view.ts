import {
  bytesToHex,
  concat,
  cryptoBoxDecrypt,
  cryptoBoxEncrypt,
  KEX_RNG_VERSION,
  kexRngOutput,
} from "@mobilecoin-ts/crypto";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import { recordOfTxOut, type TxOut, txOutRecordCodec } from "@mobilecoin-ts/transaction";
import type { EnclaveCall } from "../client/enclave-call.ts";
import { NO_TIMESTAMP } from "../key-image-messages.ts";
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
} from "../view-messages.ts";

type UserEvent =
  { readonly rng: RngRecord } | { readonly ended: EndedInvocation } | { readonly missed: BlockRange };

interface Invocation {
  readonly id: bigint;
  readonly egressKey: Scalar;
  /** The number of search keys generated so far, by user key in hex. */
  readonly counters: Map<string, bigint>;
  lastBlock: bigint;
}

/** The length of an encrypted record in current block versions. */
const PAYLOAD_LENGTH = 237;

/**
 * In-memory Fog ingest and view services for client tests. They follow the protocol (06 sections 2.2 to 2.13) but
 * provide no privacy.
 */
export class MemoryView {
  #ingressKey = Scalar.random();
  #invocation: Invocation | undefined;
  #invocations = 0n;
  readonly #events: UserEvent[] = [];
  /** The encrypted records, by search key in hex. */
  readonly #payloads = new Map<string, Uint8Array>();
  #txOutCount = 0n;
  /** The number of blocks appended, whether scanned or not. */
  #knownBlockCount = 0n;
  /** The number of blocks that were scanned or reported as missed. */
  #blockCount = 0n;
  /** The number of search keys in each query received. */
  readonly queries: number[] = [];

  constructor() {
    this.restart();
  }

  /** The key that hints are encrypted to. */
  get ingressPublicKey(): Point {
    return Point.multiplyBase(this.#ingressKey);
  }

  /** Ends the current invocation and starts another with new search keys. */
  restart(): void {
    if (this.#invocation !== undefined) {
      const { id: invocationId, lastBlock } = this.#invocation;
      this.#events.push({ ended: { invocationId, lastBlock } });
    }
    const egressKey = Scalar.random();
    this.#invocations += 1n;
    this.#invocation = { id: this.#invocations, egressKey, counters: new Map(), lastBlock: 0n };
    const publicKey = Point.multiplyBase(egressKey).encode();
    const rng = { invocationId: this.#invocations, egressKey: { publicKey, version: KEX_RNG_VERSION } };
    this.#events.push({ rng: { ...rng, startBlock: this.#knownBlockCount } });
  }

  /** Simulates losing the ingress key. No blocks are scanned until `replace` is called. */
  lose(): void {
    const { id: invocationId, lastBlock } = this.#invocation!;
    this.#events.push({ ended: { invocationId, lastBlock } });
    this.#invocation = undefined;
  }

  /** Resumes with a new ingress key and reports the missed blocks to users. */
  replace(): void {
    this.#ingressKey = Scalar.random();
    this.restart();
    const missed = { startBlock: this.#blockCount, endBlock: this.#knownBlockCount };
    if (missed.startBlock < missed.endBlock) this.#events.push({ missed });
    this.#blockCount = this.#knownBlockCount;
  }

  append(outputs: readonly TxOut[], timestamp: bigint = NO_TIMESTAMP): void {
    const blockIndex = this.#knownBlockCount;
    this.#knownBlockCount += 1n;
    const firstTxOutIndex = this.#txOutCount;
    this.#txOutCount += BigInt(outputs.length);
    if (this.#invocation === undefined) return;
    for (const [i, txOut] of outputs.entries()) {
      const user = this.#userOf(txOut);
      const position = { globalIndex: firstTxOutIndex + BigInt(i), blockIndex, timestamp };
      const record = txOutRecordCodec.encode(recordOfTxOut(txOut, position));
      this.#payloads.set(bytesToHex(this.#nextSearchKey(user)), cryptoBoxEncrypt(user, record));
    }
    this.#invocation.lastBlock = blockIndex;
    this.#blockCount = this.#knownBlockCount;
  }

  /** Returns the user key in an output's hint, or a random key if the hint cannot be decrypted. */
  #userOf({ eFogHint }: TxOut): Point {
    const hint = cryptoBoxDecrypt(this.#ingressKey, eFogHint);
    const user = hint.authentic ? Point.tryDecode(hint.plaintext.subarray(0, 32)) : undefined;
    return user ?? Point.multiplyBase(Scalar.random());
  }

  #nextSearchKey(user: Point): Uint8Array {
    const { egressKey, counters } = this.#invocation!;
    const name = bytesToHex(user.encode());
    const counter = counters.get(name) ?? 0n;
    counters.set(name, counter + 1n);
    return kexRngOutput(user.multiply(egressKey).encode(), counter);
  }

  query: EnclaveCall = async ({ plaintext, aad = new Uint8Array(0) }) => {
    const { searchKeys } = viewQueryCodec.decode(plaintext);
    this.queries.push(searchKeys.length);
    const { lastEventId } = viewQueryAadCodec.decode(aad);
    const events = this.#events.slice(Number(lastEventId));
    const results = searchKeys.map((searchKey) => this.#find(searchKey));
    return viewAnswerCodec.encode({
      blockCount: this.#blockCount,
      blockTimestamp: 0n,
      lastEventId: BigInt(this.#events.length),
      missedBlocks: events.flatMap((event) => ("missed" in event ? event.missed : [])),
      rngs: events.flatMap((event) => ("rng" in event ? event.rng : [])),
      endedInvocations: events.flatMap((event) => ("ended" in event ? event.ended : [])),
      formerResults: results.map(({ searchKey, code, ciphertext, payloadLength }) => ({
        searchKey,
        code,
        ciphertext: ciphertext.subarray(0, payloadLength),
        padding: ciphertext.subarray(payloadLength),
      })),
      knownBlockCount: this.#knownBlockCount,
      knownTxOutCount: this.#txOutCount,
      results,
    });
  };

  #find(searchKey: Uint8Array): SearchResult {
    const payload = this.#payloads.get(bytesToHex(searchKey));
    const padding = new Uint8Array(SEARCH_RESULT_LENGTH - (payload?.length ?? 0));
    return {
      searchKey,
      code: payload === undefined ? SEARCH_CODES.notFound : SEARCH_CODES.found,
      ciphertext: concat(payload ?? new Uint8Array(0), padding),
      payloadLength: payload?.length ?? PAYLOAD_LENGTH,
    };
  }
}

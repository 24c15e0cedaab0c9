import { concat } from "@mobilecoin-ts/crypto";
import { viewAnswerCodec, viewQueryAadCodec, viewQueryCodec } from "@mobilecoin-ts/fog";
import type { ShardedService, ShardPart } from "@mobilecoin-ts/fog-shards/trusted";
import { type Awaitable, mapResult, type PartitionThreads } from "@mobilecoin-ts/oblivious";
import type { PackedRecords, StoreState } from "../enclave-api/index.ts";
import { commonHeight } from "./common-height.ts";
import { RecordError } from "./error.ts";
import { joinFindings, nothingFound } from "./findings.ts";
import { RecordStore } from "./record-store.ts";
import { encodeSearchResults } from "./search-results.ts";
import {
  eventsBehind,
  furthest,
  joinEvents,
  recentInvocations,
  type ViewPart,
  verifiedHeight,
  viewPartCodec,
} from "./view-part.ts";

/**
 * The maximum number of keys per query. The host states it to clients. A response for this many keys has 2.4 MB, which is
 * within gRPC's default size limit.
 */
export const MAX_SEARCH_KEYS = 4096;

/** The encoded size of a valid search key. */
const SEARCH_KEY_BYTES = 18;

/**
 * The number of keys that a query may have beyond what its size accounts for. The host admits queries by size, so a
 * query must not be able to request thousands of lookups with empty keys.
 */
const MAX_UNDERSIZED_KEYS = 16;

/** A client's query. */
export interface ViewRequest {
  /** The event cursor. Only later events are returned. */
  readonly lastEventId: bigint;
  readonly searchKeys: readonly Uint8Array[];
}

const NOTHING_YET: StoreState = {
  blockCount: 0n,
  blockTimestamp: 0n,
  knownBlockCount: 0n,
  knownTxOutCount: 0n,
  events: [],
};

/** The Fog view logic that runs on top of the generic sharded service (06 sections 2.14 to 2.17). */
export class ViewService implements ShardedService<ViewRequest, ViewPart> {
  readonly part = viewPartCodec;
  readonly #threads: PartitionThreads | undefined;
  #records: RecordStore | undefined;
  #state = NOTHING_YET;
  #recentInvocations = recentInvocations(NOTHING_YET);

  /** @param threads The threads among which the map is divided. Without them, loads and queries are synchronous. */
  constructor(threads?: PartitionThreads) {
    this.#threads = threads;
  }

  /** Allocates the record store. @throws RecordError `EnclaveNotInitialized`; ObliviousError `Memory` */
  makeRoom(capacity: number): Awaitable<unknown> {
    if (this.#records !== undefined) {
      throw new RecordError(
        "EnclaveNotInitialized",
        "the store is already initialized; start a new enclave to change its capacity",
      );
    }
    this.#records = new RecordStore(capacity, this.#threads);
    return this.#records.opened;
  }

  /** @throws RecordError; ObliviousError `Argument` */
  addPacked(records: PackedRecords): Awaitable<void> {
    return this.#store.addPacked(records);
  }

  /** @throws ObliviousError */
  remove(searchKeys: readonly Uint8Array[]): Promise<void> {
    return this.#store.remove(searchKeys);
  }

  /** @throws ObliviousError `StashFull` */
  finishLoading(): Awaitable<void> {
    return this.#store.finishLoading();
  }

  publish(state: StoreState): void {
    this.#state = state;
    this.#recentInvocations = recentInvocations(state);
  }

  get #store(): RecordStore {
    if (this.#records !== undefined) return this.#records;
    throw new RecordError("EnclaveNotInitialized", "the store is not initialized; call makeRoom first");
  }

  readQuery(aad: Uint8Array, plaintext: Uint8Array): ViewRequest {
    const cursor = BigInt.asIntN(64, viewQueryAadCodec.decode(aad, { form: "wire" }).lastEventId);
    const maxElements = Math.min(
      MAX_SEARCH_KEYS,
      Math.floor(plaintext.length / SEARCH_KEY_BYTES) + MAX_UNDERSIZED_KEYS,
    );
    const { searchKeys } = viewQueryCodec.decode(plaintext, { form: "wire", maxElements });
    return { lastEventId: cursor < 0n ? 0n : cursor, searchKeys };
  }

  answer({ lastEventId, searchKeys }: ViewRequest): Awaitable<ViewPart> {
    const { events: _events, ...heights } = this.#state;
    // Read the state before the lookup, so that the height never covers a record that the lookup could miss.
    const state = {
      ...heights,
      ...eventsBehind(lastEventId, this.#state),
      recentInvocations: this.#recentInvocations,
    };
    return mapResult(this.#store.find(searchKeys), (findings) => ({ ...state, findings }));
  }

  collate({ searchKeys }: ViewRequest, shards: readonly ShardPart<ViewPart>[]): Uint8Array {
    const parts = shards.flatMap(({ part }) => (part === undefined ? [] : [part]));
    const { knownBlockCount, knownTxOutCount } =
      furthest(parts, (part) => part.knownBlockCount) ?? NOTHING_YET;
    const heights = shards.map(({ blocks, part }) => ({
      blocks,
      blockCount: part === undefined ? 0n : verifiedHeight(part, parts),
      blockTimestamp: part?.blockTimestamp ?? 0n,
    }));
    // Never skip missed ranges: another ingress key may have records there, and a wallet that misses one record
    // cannot find the later ones. Each shard's own height already accounts for lost keys.
    const height = commonHeight(heights, []);
    // Records beyond a missing or lagging shard would leave a gap in a user's search keys, which corrupts the Android
    // SDK's state. Shard heights are public.
    const [findings = nothingFound(searchKeys.length), ...others] = shards.flatMap(({ blocks, part }) =>
      part === undefined || blocks.startBlock > height.blockCount ? [] : [part.findings],
    );
    for (const other of others) joinFindings(findings, other);
    const answer = {
      ...height,
      knownBlockCount,
      knownTxOutCount,
      ...joinEvents(parts),
      results: [],
      formerResults: [],
    };
    // Concatenating two protobuf messages merges their fields.
    return concat(viewAnswerCodec.encode(answer, "wire"), encodeSearchResults(searchKeys, findings));
  }
}

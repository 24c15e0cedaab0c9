import { concat } from "@mobilecoin-ts/crypto";
import { checkKeyImagesResponseCodec, type LedgerStanding } from "@mobilecoin-ts/fog";
import { ShardError, type ShardedService, type ShardPart } from "@mobilecoin-ts/fog-shards/trusted";
import { type Awaitable, mapResult, type PartitionThreads } from "@mobilecoin-ts/oblivious";
import { keyImageCodec, MAX_BLOCK_VERSION } from "@mobilecoin-ts/transaction";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import { KEY_IMAGE_QUERY_BYTES, MAX_KEY_IMAGES, type MapSize, type SpentBlocks } from "../calls/index.ts";
import { encodeResults, FINDING_LENGTH, notSpent, takeOver } from "./findings.ts";
import { KeyImageMap } from "./key-image-map.ts";
import type { OutputHandlers } from "./output-handlers.ts";
import { isOutputsRequest } from "./output-results.ts";
import { mergeStandings, NOTHING_READ, type StoreStanding, storeStandingCodec } from "./store-progress.ts";

type KeyImages = readonly Uint8Array[];

/**
 * The number of entries that a query may have beyond what its size accounts for. As in the reference, an entry that omits
 * its key image queries 32 zero bytes. The host admits queries by size, so it does not count those lookups.
 */
const MAX_EMPTY_ENTRIES = 16;

/**
 * `CheckKeyImagesRequest` without the start block of each query. That hint can reveal the age of an output, so the
 * enclave skips it instead of decoding it into a bigint.
 */
const requestCodec = message<{ readonly queries: readonly { readonly keyImage: Uint8Array }[] }>(
  "CheckKeyImagesRequest",
  {
    queries: f.repeated(
      1,
      message<{ readonly keyImage: Uint8Array }>("KeyImageQuery", { keyImage: f.message(1, keyImageCodec) }),
    ),
  },
);

/** A store's response to a query. */
interface StoreFindings {
  readonly standing: StoreStanding;
  /** A finding for each key image. */
  readonly findings: Uint8Array;
}

const storeFindingsCodec: Codec<StoreFindings> = message<StoreFindings>("StoreFindings", {
  standing: f.message(1, storeStandingCodec),
  findings: f.bytes(2),
});

/** The store and router logic for checking which key images are spent (07 section 2.9). */
export class KeyImageService implements ShardedService<KeyImages, StoreFindings> {
  readonly part = storeFindingsCodec;
  readonly #threads: PartitionThreads | undefined;
  readonly #outputs: Pick<OutputHandlers, "obliviousCount"> | undefined;
  #map: KeyImageMap | undefined;
  #standing = NOTHING_READ;

  /** @param threads The threads among which the map is divided. Without them, every method is synchronous. */
  constructor(threads?: PartitionThreads, outputs?: Pick<OutputHandlers, "obliviousCount">) {
    this.#threads = threads;
    this.#outputs = outputs;
  }

  /** Allocates the key image map. @throws ShardError `InvalidState` if called twice; ObliviousError `Memory` */
  openMap({ capacity }: MapSize): Awaitable<unknown> {
    if (this.#map !== undefined) throw new ShardError("InvalidState", "the key image map is already open");
    this.#map = new KeyImageMap({ capacity }, this.#threads);
    return this.#map.opened;
  }

  /**
   * Adds the key images of the next blocks. The first block can have any index, but later blocks must be consecutive, so
   * that the reported height never covers a missing block.
   *
   * @throws ShardError `InvalidState` if the blocks are out of order; ObliviousError `Full`, in which case the height
   * does not advance
   */
  addBlocks({
    startBlock,
    endBlock,
    txOutCount,
    latestBlockVersion,
    ...spent
  }: SpentBlocks): Awaitable<void> {
    const { start, end } = this.#standing;
    if ((end !== 0n && startBlock !== end) || endBlock <= startBlock) {
      throw new ShardError("InvalidState", `expected blocks from ${end}, got ${startBlock}-${endBlock}`);
    }
    return mapResult(this.#openedMap.add(spent), () => {
      this.#standing = {
        start: end === 0n ? startBlock : start,
        end: endBlock,
        txOutCount,
        latestBlockVersion,
      };
    });
  }

  /** @throws ObliviousError `StashFull` */
  finishLoading(): Awaitable<void> {
    return this.#openedMap.finishLoading();
  }

  get #openedMap(): KeyImageMap {
    if (this.#map === undefined)
      throw new ShardError("InvalidState", "this enclave is not a store; call openMap first");
    return this.#map;
  }

  readQuery(_aad: Uint8Array, plaintext: Uint8Array): KeyImages {
    // Both kinds of request share a session, and parsing indexes as key images would branch on them.
    // An empty first field is an entry without a key image, because encoders omit an empty list of indexes.
    if (this.#outputs?.obliviousCount !== undefined && isOutputsRequest(plaintext) && plaintext[1] !== 0) {
      throw new ShardError("InvalidQuery", "invalid query: it is a request for outputs");
    }
    const { queries } = requestCodec.decode(plaintext);
    if (queries.length > MAX_KEY_IMAGES) {
      throw new ShardError(
        "InvalidQuery",
        `too many key images in query: expected at most ${MAX_KEY_IMAGES}, got ${queries.length}`,
      );
    }
    if (queries.length > Math.floor(plaintext.length / KEY_IMAGE_QUERY_BYTES) + MAX_EMPTY_ENTRIES) {
      throw new ShardError(
        "InvalidQuery",
        `invalid query: more than ${MAX_EMPTY_ENTRIES} entries have no key image`,
      );
    }
    return queries.map(({ keyImage }) => keyImage);
  }

  answer(keyImages: KeyImages): Awaitable<StoreFindings> {
    // Read the height before the lookup, so that it never covers a key image that the lookup could miss.
    const standing = this.#standing;
    return mapResult(this.#openedMap.find(keyImages), (findings) => ({ standing, findings }));
  }

  collate(keyImages: KeyImages, parts: readonly ShardPart<StoreFindings>[]): Uint8Array {
    const findings = notSpent(keyImages.length);
    const answers = parts.flatMap(({ part }) => part ?? []);
    for (const answer of answers) {
      if (answer.findings.length !== keyImages.length * FINDING_LENGTH) {
        throw new ShardError(
          "StoreReply",
          "a store returned a different number of results than the query has key images",
        );
      }
      takeOver(findings, answer.findings);
    }
    let { end, txOutCount, latestBlockVersion } = mergeStandings(answers.map(({ standing }) => standing));
    const maxBlockVersion = Math.max(latestBlockVersion, MAX_BLOCK_VERSION);
    // Wallets must choose no mixin that the enclave cannot return.
    const held = this.#outputs?.obliviousCount;
    if (held !== undefined && held < txOutCount) txOutCount = held;
    // Fields are encoded in tag order, so concatenating the parts is equivalent to encoding one message.
    return concat(
      encodeStanding({ blockCount: end, txOutCount }),
      encodeResults(keyImages, findings),
      encodeStanding({ latestBlockVersion, maxBlockVersion }),
    );
  }
}

function encodeStanding(fields: Partial<LedgerStanding>): Uint8Array {
  return checkKeyImagesResponseCodec.encode({ ...checkKeyImagesResponseCodec.defaultValue(), ...fields });
}

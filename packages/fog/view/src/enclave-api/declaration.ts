import { nothingCodec } from "@mobilecoin-ts/enclave/calls";
import { call, defineEnclave } from "@mobilecoin-ts/enclave/declaration";
import { shardCalls } from "@mobilecoin-ts/fog-shards/calls";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import { storeStateCodec } from "./store-state.ts";

const MIB = 1024 * 1024;

/** The size of a store. */
export interface StoreSize {
  /** The number of records that the store must be able to hold. */
  readonly capacity: number;
}

const storeSizeCodec: Codec<StoreSize> = message<StoreSize>("StoreSize", { capacity: f.uint32(1) });

/** Records in the layout of the map, which cross the enclave boundary without an object per record. */
export interface PackedRecords {
  /** The concatenated search keys. */
  readonly searchKeys: Uint8Array;
  /** The concatenated slots, each of which holds a count of unused bytes and a padded payload. */
  readonly slots: Uint8Array;
}

const packedRecordsCodec: Codec<PackedRecords> = message<PackedRecords>("PackedRecords", {
  searchKeys: f.bytesView(1),
  slots: f.bytesView(2),
});

/** The search keys of records that the recovery database has lost. */
export interface LostRecords {
  readonly searchKeys: readonly Uint8Array[];
}

const lostRecordsCodec: Codec<LostRecords> = message<LostRecords>("LostRecords", {
  searchKeys: f.repeatedBytes(1),
});

/** The declaration of all view enclave calls. */
export const viewEnclave = defineEnclave({
  name: "fog view",
  productId: 3,
  securityVersion: 14,
  calls: {
    ...shardCalls,
    /** Store: allocates the record map. Can be called only once. */
    makeRoom: call(storeSizeCodec, nothingCodec),
    /** Store: adds records. If one is invalid, none is added. */
    addPackedRecords: call(packedRecordsCodec, nothingCodec, { maxInput: 64 * MIB, isTransient: true }),
    /** Store: removes records. Absent keys are ignored. */
    removeRecords: call(lostRecordsCodec, nothingCodec),
    /** Store: completes the bulk load of the records added so far. Later records are added one at a time. */
    finishLoading: call(nothingCodec, nothingCodec),
    /** Store: sets the state that subsequent replies report. */
    publish: call(storeStateCodec, nothingCodec, { maxInput: 64 * MIB }),
  },
});

import { attestedMessageCodec } from "@mobilecoin-ts/attestation";
import { CLIENT_MESSAGE, nothingCodec } from "@mobilecoin-ts/enclave/calls";
import { call, defineEnclave } from "@mobilecoin-ts/enclave/declaration";
import { getOutputsRequestCodec } from "@mobilecoin-ts/fog";
import { shardCalls } from "@mobilecoin-ts/fog-shards/calls";
import { foundOutputsCodec, mapSizeCodec, spentBlocksCodec } from "./messages.ts";
import { newOutputsCodec } from "./output-map.ts";

const MIB = 1024 * 1024;

/** The minimum size of one key image in a query. The host estimates a query's cost from it. */
export const KEY_IMAGE_QUERY_BYTES = 38;

/** Size limits for up to 2000 outputs with their proofs. */
const OUTPUTS = { maxInput: 32 * MIB, maxOutput: 32 * MIB };

const BULK_INPUT = { maxInput: 64 * MIB, maxOutput: 64, isTransient: true };

/** The calls with which a router or a combined server answers requests for outputs. */
export const outputCalls = {
  /**
   * Decrypts a client's request for outputs. The host performs the lookup, so it learns which outputs were
   * requested. It fails once outputs are oblivious, and always if the manifest says so.
   */
  readOutputsRequest: call(attestedMessageCodec, getOutputsRequestCodec, CLIENT_MESSAGE),
  /** Encrypts the response. */
  answerOutputs: call(foundOutputsCodec, attestedMessageCodec, OUTPUTS),
  /** Returns the capacity for outputs that the manifest fixes, or 0 if it fixes none. */
  readSignedCapacity: call(nothingCodec, mapSizeCodec),
  /** Allocates the oblivious map of outputs. Can be called only once. */
  openOutputs: call(mapSizeCodec, nothingCodec),
  /** Adds the outputs of the next blocks. */
  addOutputs: call(newOutputsCodec, nothingCodec, BULK_INPUT),
  /** Completes the bulk load of the outputs added so far. */
  finishOutputs: call(nothingCodec, nothingCodec),
  /** Answers a client's request for outputs from the oblivious map. */
  getOutputs: call(attestedMessageCodec, attestedMessageCodec, {
    ...CLIENT_MESSAGE,
    maxOutput: OUTPUTS.maxOutput,
  }),
};

/** The enclave declaration shared by routers and key image stores (07 sections 2.9 and 2.10.1). */
export const ledgerEnclave = defineEnclave({
  name: "fog-ledger",
  productId: 2,
  securityVersion: 14,
  calls: {
    ...shardCalls,
    /** Store: allocates the key image map. Can be called only once. */
    openMap: call(mapSizeCodec, nothingCodec),
    /** Store: adds the key images of the next blocks. */
    addBlocks: call(spentBlocksCodec, nothingCodec, BULK_INPUT),
    /** Store: completes the bulk load of the key images added so far. Later ones are added one at a time. */
    finishLoading: call(nothingCodec, nothingCodec),
    ...outputCalls,
  },
});

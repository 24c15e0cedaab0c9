/**
 * The limits that hosts and wallets apply before they decode a message. A decoder allocates up to a few hundred bytes for each
 * field, and an empty field takes only two bytes of input, so a size limit alone does not protect the process.
 *
 * Valid messages consist mostly of keys and hashes, so their number of fields follows from their size. A limit therefore allows
 * a fixed number of fields, plus a number that grows with the message. No message then costs much more than a valid one of its size.
 *
 * Enclaves must not import this module: changing a limit would change their measurements.
 */
import type { DescMethod } from "@bufbuild/protobuf";

export interface MessageLimit {
  /** The maximum size after decompression. The code that receives a message enforces it, before buffering the rest. */
  readonly maxBytes: number;
  /** The number of fields, at any depth, that a message of any size may have. */
  readonly baseFields: number;
  /** The number of bytes that allows one more field. */
  readonly bytesPerField: number;
}

const MIB = 1024 * 1024;

/**
 * The limit of all requests and most responses. The size is gRPC's default, which the reference's clients and servers use.
 * Key images and outputs take at least 18 bytes per field. The base covers the messages that take fewer: a page of 2,000 headers
 * has 30,000 fields, the largest transaction has 72,000, and mobilecoind accepts a list of 100,000 block indices.
 */
export const DEFAULT_LIMIT: MessageLimit = { maxBytes: 4 * MIB, baseFields: 131_072, bytesPerField: 16 };

/**
 * The limit of a block. A full one has 5,000 transactions with 16 key images and 16 outputs each, which take 26 MiB. Its mint
 * transactions must fit in a consensus message of 4 MiB, in which each of their fields takes at least 16 bytes.
 */
export const BLOCK_LIMIT: MessageLimit = { maxBytes: 32 * MIB, baseFields: 262_144, bytesPerField: 16 };

/**
 * The limit of an origin block, whose size the protocol does not restrict. It fits the largest block that a ledger can read,
 * which has a million outputs.
 */
export const ORIGIN_LIMIT: MessageLimit = { ...BLOCK_LIMIT, maxBytes: 256 * MIB };

/** The limit of a list that grows with an account or with the ledger. Its items also contain small numbers. */
export const LIST_LIMIT: MessageLimit = {
  ...DEFAULT_LIMIT,
  maxBytes: ORIGIN_LIMIT.maxBytes,
  bytesPerField: 8,
};

/**
 * The limit of 2,000 outputs with their membership proofs, which is the most that Fog ledger serves. A proof has up to 65
 * elements, each of which has 6 fields in 44 to 62 bytes.
 */
export const PROOFS_LIMIT: MessageLimit = { ...DEFAULT_LIMIT, maxBytes: 9 * MIB, bytesPerField: 7 };

/**
 * The limit of a response that consists of one long string, such as a ciphertext. It fits the response to the largest query
 * that a Fog server accepts. A validator splits a request for transactions that exceed it.
 */
const OPAQUE_LIMIT: MessageLimit = { ...DEFAULT_LIMIT, maxBytes: 32 * MIB, bytesPerField: Infinity };

/** The responses that can exceed the default limit, by service and method. */
const RESPONSE_LIMITS: Readonly<Record<string, Readonly<Record<string, MessageLimit>>>> = {
  "admin.AdminAPI": { GetPrometheusMetrics: OPAQUE_LIMIT },
  "consensus_peer.ConsensusPeerAPI": { GetTxs: OPAQUE_LIMIT },
  "fog_ledger.FogBlockAPI": { GetBlocks: BLOCK_LIMIT },
  "fog_ledger.FogKeyImageAPI": { CheckKeyImages: OPAQUE_LIMIT },
  "fog_ledger.FogMerkleProofAPI": { GetOutputs: { ...OPAQUE_LIMIT, maxBytes: PROOFS_LIMIT.maxBytes } },
  "fog_ledger.KeyImageStoreAPI": { MultiKeyImageStoreQuery: OPAQUE_LIMIT },
  "fog_ledger.LedgerAPI": { Request: OPAQUE_LIMIT },
  "fog_view.FogViewAPI": { Query: OPAQUE_LIMIT },
  "fog_view.FogViewRouterAPI": { request: OPAQUE_LIMIT },
  "fog_view.FogViewStoreAPI": { MultiViewStoreQuery: OPAQUE_LIMIT },
  "mobilecoind_api.MobilecoindAPI": {
    GetAllUnspentTxOut: LIST_LIMIT,
    GetBlock: BLOCK_LIMIT,
    GetBlocksData: BLOCK_LIMIT,
    GetLatestBlock: BLOCK_LIMIT,
    GetMembershipProofs: PROOFS_LIMIT,
    GetMixins: PROOFS_LIMIT,
    GetMonitorList: LIST_LIMIT,
    GetProcessedBlock: LIST_LIMIT,
    GetUnspentTxOutList: LIST_LIMIT,
  },
};

/** Returns the limit of a method's responses. `maxBytes` replaces its size. */
export function findResponseLimit({ parent, name }: DescMethod, maxBytes?: number): MessageLimit {
  const limit = RESPONSE_LIMITS[parent.typeName]?.[name] ?? DEFAULT_LIMIT;
  return maxBytes === undefined ? limit : { ...limit, maxBytes };
}

/**
 * Returns a method as its service declares it. A caller can replace a method's message types in order to decode the messages
 * later, and their fields must still be counted.
 */
export function findDeclaredMethod(method: DescMethod): DescMethod {
  return method.parent.method[method.localName] ?? method;
}

/** Returns the number of fields that a message of `length` bytes may have. */
export function countAllowedFields(length: number, limit: MessageLimit): number {
  return limit.baseFields + Math.floor(Math.min(length, limit.maxBytes) / limit.bytesPerField);
}

import { type Client, createClient, type Transport } from "@connectrpc/connect";
import { type CallSettings, callOptions } from "@mobilecoin-ts/connection";
import { bytesToHex, compareBytes } from "@mobilecoin-ts/crypto";
import {
  type BlockCount,
  type BlockIndex,
  TransactionError,
  type TxOut,
  txOutFromApi,
} from "@mobilecoin-ts/transaction";
import {
  type BlockData,
  CheckKeyImagesResponseSchema,
  FogBlockAPI,
  FogUntrustedTxOutApi,
  TxOutResultCode,
} from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { FogError } from "../error.ts";
import {
  checkKeyImagesRequestCodec,
  checkKeyImagesResponseCodec,
  KEY_IMAGE_CODES,
  type KeyImageResult,
  type LedgerStanding,
  NO_TIMESTAMP,
} from "../key-image-messages.ts";
import type { BlockRange } from "../view-messages.ts";
import { decodeResponse } from "./decode-response.ts";
import type { CallOptions, EnclaveCall } from "./enclave-call.ts";
import { type ProvenTxOut, provenTxOuts, type TrustedRoot } from "./proven-tx-outs.ts";

/** The block that spent an output. */
export interface Spending {
  readonly blockIndex: BlockIndex;
  /** The block's time in Unix seconds, if the server knows it. */
  readonly time: bigint | undefined;
}

export interface KeyImageReply extends LedgerStanding {
  /**
   * Maps each key image, in hex, to the block that spent it, or to undefined if it is unspent below `blockCount`. Key
   * images that the server could not look up are omitted.
   */
  readonly spendings: ReadonlyMap<string, Spending | undefined>;
}

/** The outputs of a block. */
export interface BlockOutputs {
  readonly index: bigint;
  /** The global index of the first of `outputs`. */
  readonly firstTxOutIndex: bigint;
  readonly outputs: readonly TxOut[];
  /** The block's time in Unix seconds, or `NO_TIMESTAMP`. */
  readonly timestamp: bigint;
}

export interface TxOutPlaces {
  /** A lower bound on the number of blocks that the server searched. */
  readonly blockCount: BlockCount;
  /** The block index of each output, in request order, or undefined if the output was not found. */
  readonly blockIndices: readonly (bigint | undefined)[];
}

export interface LedgerClientOptions extends CallSettings {
  /** `CheckKeyImages` */
  readonly checkKeyImages: EnclaveCall;
  /** `GetOutputs` */
  readonly getOutputs: EnclaveCall;
  /** The transport for calls that do not involve an enclave. */
  readonly transport: Transport;
}

/**
 * A client for Fog ledger (07 sections 2.8 to 2.10). Every method can throw FogError `BadAnswer` or an error from the
 * underlying call.
 */
export class LedgerClient {
  readonly #options: LedgerClientOptions;
  readonly #blocks: Client<typeof FogBlockAPI>;
  readonly #txOuts: Client<typeof FogUntrustedTxOutApi>;

  constructor(options: LedgerClientOptions) {
    this.#options = options;
    this.#blocks = createClient(FogBlockAPI, options.transport);
    this.#txOuts = createClient(FogUntrustedTxOutApi, options.transport);
  }

  /** Returns whether 32-byte key images are spent. With an empty list, it returns only the ledger's progress. */
  async checkKeyImages(
    keyImages: readonly Uint8Array[],
    options?: CallOptions & {
      /** @internal Returns the key images to send instead, given the server's stated limit. The last result is the one sent. */
      readonly fitBatch?: (limit: number | undefined) => readonly Uint8Array[];
    },
  ): Promise<KeyImageReply> {
    const encode = (batch: readonly Uint8Array[]) => {
      const queries = batch.map((keyImage) => ({ keyImage, startBlock: 0n }));
      return { plaintext: checkKeyImagesRequestCodec.encode({ queries }) };
    };
    const fitBatch = options?.fitBatch;
    const response = await this.#options.checkKeyImages(
      encode(keyImages),
      fitBatch ? { signal: options?.signal, fitRequest: (limit) => encode(fitBatch(limit)) } : options,
    );
    const { results, ...ledgerState } = decodeResponse(
      checkKeyImagesResponseCodec,
      CheckKeyImagesResponseSchema,
      response,
    );
    const isKnown = ({ code }: KeyImageResult) =>
      code === KEY_IMAGE_CODES.spent || code === KEY_IMAGE_CODES.notSpent;
    const spendings = results.filter(isKnown).map(({ keyImage, code, spentAt, timestamp }) => {
      const spending = { blockIndex: spentAt, time: timeOf(timestamp) };
      return [bytesToHex(keyImage), code === KEY_IMAGE_CODES.spent ? spending : undefined] as const;
    });
    return { ...ledgerState, spendings: new Map(spendings) };
  }

  /**
   * Returns outputs in request order, with membership proofs for a single ledger state. The server's host can see the
   * indices.
   *
   * @param options `minTxOutCount` is the number of outputs that the server must have, even if the indices are lower.
   * Without it, a server that holds part of the ledger learns from a failure that some index is in the other part.
   * @throws FogError `Behind` if the server does not have them all yet, or RangeError for more than 2000 outputs.
   */
  provenTxOuts(
    indices: readonly bigint[],
    options?: CallOptions & {
      readonly minTxOutCount?: bigint;
      /** @internal A root that the proofs must agree with. Checking it adds one output to the request. */
      readonly trustedRoot?: TrustedRoot | undefined;
    },
  ): Promise<readonly ProvenTxOut[]> {
    return provenTxOuts(this.#options.getOutputs, indices, options);
  }

  /** Returns the blocks in the given ranges that the server has. */
  async blocks(ranges: readonly BlockRange[], options?: CallOptions): Promise<readonly BlockOutputs[]> {
    const request = { ranges: ranges.map(({ startBlock, endBlock }) => ({ startBlock, endBlock })) };
    const { blocks } = await this.#blocks.getBlocks(request, callOptions(this.#options, options?.signal));
    return blocks.map(outputsOf);
  }

  /**
   * Finds outputs by their 32-byte public keys. Use this only for outputs that the caller created: querying received
   * outputs reveals their owner to the server.
   */
  async findTxOuts(publicKeys: readonly Uint8Array[], options?: CallOptions): Promise<TxOutPlaces> {
    const request = { txOutPubkeys: publicKeys.map((data) => ({ data })) };
    const { results, numBlocks } = await this.#txOuts.getTxOuts(
      request,
      callOptions(this.#options, options?.signal),
    );
    const blockIndices = publicKeys.map((publicKey, i) => {
      const { txOutPubkey, resultCode, blockIndex } = results[i] ?? {};
      const isResponse = txOutPubkey !== undefined && compareBytes(txOutPubkey.data, publicKey) === 0;
      if (isResponse && resultCode === TxOutResultCode.Found) return blockIndex;
      if (isResponse && resultCode === TxOutResultCode.NotFound) return undefined;
      throw new FogError("BadAnswer", "Fog ledger could not look up an output");
    });
    return { blockCount: numBlocks, blockIndices };
  }
}

/**
 * Returns a Fog timestamp in Unix seconds, or undefined if it is unknown. The earliest records use zero for unknown.
 */
export function timeOf(timestamp: bigint): bigint | undefined {
  return timestamp === NO_TIMESTAMP || timestamp === 0n ? undefined : timestamp;
}

function outputsOf({ index, globalTxoCount, outputs, timestamp }: BlockData): BlockOutputs {
  const firstTxOutIndex = globalTxoCount - BigInt(outputs.length);
  if (firstTxOutIndex < 0n) {
    throw new FogError(
      "BadAnswer",
      `Fog ledger's cumulative output count is less than the number of outputs in block ${index}`,
    );
  }
  try {
    const txOuts = outputs.map((output, i) => txOutFromApi(output, `output ${i}`));
    return { index, firstTxOutIndex, outputs: txOuts, timestamp };
  } catch (cause) {
    if (!(cause instanceof TransactionError)) throw cause;
    throw new FogError(
      "BadAnswer",
      `Fog ledger returned a malformed block ${index}: ${cause.message}`,
      cause,
    );
  }
}

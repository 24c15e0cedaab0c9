import { type Client, Code, ConnectError, createClient } from "@connectrpc/connect";
import { type Block, blockDataFromApi, blockFromApi, LedgerError } from "@mobilecoin-ts/ledger";
import { type GrpcTransport, type GrpcTransportOptions, grpcTransport } from "@mobilecoin-ts/service";
import {
  type BlockIndex,
  membershipProofFromApi,
  TransactionError,
  txOutCodec,
  txOutFromApi,
} from "@mobilecoin-ts/transaction";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { type TxOutResult, TxOutResultCode } from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import {
  type BlockDataWithTimestamp,
  MobilecoindAPI,
  type TxOutWithProof,
} from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { TimestampResultCode } from "@mobilecoin-ts/wire/gen/watcher_pb";
import { ORIGIN_LIMIT } from "@mobilecoin-ts/wire/limits";
import type {
  BlockProvider,
  BlockTimestamp,
  ProvenTxOut,
  ProvidedBlock,
  ProvidedBlocks,
  TxOutLocation,
  TxOutLocations,
} from "./block-provider.ts";
import { BlockProviderError } from "./error.ts";
import { noTimestamp } from "./timestamps.ts";

export type MobilecoindBlocksOptions = Pick<GrpcTransportOptions, "timeoutMs">;

/** Returns a provider that fetches blocks from mobilecoind (`mobilecoind://…`). @throws ServiceError `CaBundle` */
export function mobilecoindBlocks(uri: ServiceUri, options: MobilecoindBlocksOptions = {}): BlockProvider {
  return new MobilecoindBlocks(
    grpcTransport(uri, options),
    grpcTransport(uri, { ...options, maxResponseBytes: ORIGIN_LIMIT.maxBytes }),
  );
}

class MobilecoindBlocks implements BlockProvider {
  readonly #transports: readonly GrpcTransport[];
  readonly #client: Client<typeof MobilecoindAPI>;
  /** The client for an origin block that is larger than any other block can be. It connects only if there is one. */
  readonly #originClient: Client<typeof MobilecoindAPI>;

  constructor(transport: GrpcTransport, originTransport: GrpcTransport) {
    this.#transports = [transport, originTransport];
    this.#client = createClient(MobilecoindAPI, transport);
    this.#originClient = createClient(MobilecoindAPI, originTransport);
  }

  blockCount(): Promise<bigint> {
    return answered(async () => (await this.#client.getLedgerInfo({})).blockCount);
  }

  latestBlock(): Promise<Block> {
    return answered(async () => {
      const { block } = await this.#client.getLatestBlock({}).catch(async (error: unknown) => {
        if (!isTooLarge(error) || (await this.#client.getLedgerInfo({})).blockCount !== 1n) throw error;
        return this.#originClient.getLatestBlock({});
      });
      return blockFromApi(block);
    });
  }

  blocks(indices: readonly bigint[]): Promise<ProvidedBlocks> {
    return answered(() => this.#readBlocks(indices, this.#client));
  }

  /** Reads blocks, and splits the request for as long as their total size exceeds the limit of a response. */
  async #readBlocks(
    indices: readonly bigint[],
    client: Client<typeof MobilecoindAPI>,
  ): Promise<ProvidedBlocks> {
    try {
      const { results, latestBlock } = await client.getBlocksData({ blocks: [...indices] });
      requireCount(results, indices.length);
      return { latestBlock: blockFromApi(latestBlock, "latest_block"), blocks: results.map(providedBlock) };
    } catch (error) {
      if (!isTooLarge(error) || client === this.#originClient) throw error;
      if (indices.length === 1 && indices[0] === 0n) return this.#readBlocks(indices, this.#originClient);
      if (indices.length <= 1) throw error;
    }
    const first = await this.#readBlocks(indices.slice(0, indices.length >> 1), client);
    const second = await this.#readBlocks(indices.slice(indices.length >> 1), client);
    // The ledger may have grown in between, so report the header that does not promise a block that was missing.
    const isComplete = first.blocks.every((block) => block !== undefined);
    return {
      latestBlock: (isComplete ? second : first).latestBlock,
      blocks: [...first.blocks, ...second.blocks],
    };
  }

  timestamp(blockIndex: BlockIndex): Promise<BlockTimestamp> {
    return answered(async () => {
      const { timestampResultCode, timestamp } = await this.#client
        .getBlock({ block: blockIndex })
        .catch((error: unknown) => {
          if (!isTooLarge(error) || blockIndex !== 0n) throw error;
          return this.#originClient.getBlock({ block: blockIndex });
        });
      return blockTimestamp(timestampResultCode, timestamp);
    });
  }

  provenTxOuts(indices: readonly bigint[]): Promise<readonly (ProvenTxOut | undefined)[]> {
    return answered(async () => {
      // One unknown index would fail the whole call.
      const { txoCount } = await this.#client.getLedgerInfo({});
      const known = indices.filter((index) => index < txoCount);
      const outputs =
        known.length === 0 ? [] : (await this.#client.getMembershipProofs({ indices: known })).outputList;
      requireCount(outputs, known.length);
      const proven = outputs.map(provenTxOut).values();
      return indices.map((index) => (index < txoCount ? proven.next().value : undefined));
    });
  }

  txOutLocations(publicKeys: readonly Uint8Array[]): Promise<TxOutLocations> {
    return answered(async () => {
      const { results, latestBlock } = await this.#client.getTxOutResultsByPubKey({
        txOutPublicKeys: publicKeys.map((data) => ({ data })),
      });
      requireCount(results, publicKeys.length);
      return {
        latestBlock: blockFromApi(latestBlock, "latest_block"),
        locations: results.map(txOutLocation),
      };
    });
  }

  async close(): Promise<void> {
    for (const transport of this.#transports) transport.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

function isTooLarge(error: unknown): boolean {
  return error instanceof ConnectError && error.code === Code.ResourceExhausted;
}

function providedBlock(result: BlockDataWithTimestamp): ProvidedBlock | undefined {
  if (!result.found) return undefined;
  if (result.blockData === undefined) {
    throw new BlockProviderError(
      "Conversion",
      `mobilecoind reported block ${result.blockIndex} as found but sent no data`,
    );
  }
  const { block, contents } = blockDataFromApi(result.blockData);
  return {
    block,
    txOuts: contents.outputs.map((txOut) => txOutCodec.encode(txOut)),
    keyImages: contents.keyImages,
    timestamp: blockTimestamp(result.timestampResultCode, result.timestamp),
  };
}

/** Converts a timestamp result. `code` is a plain number because some messages do not declare it as an enum. */
function blockTimestamp(code: number, timestamp: bigint): BlockTimestamp {
  if (code === TimestampResultCode.TimestampFound) return { code, timestamp };
  const known = Object.values(TimestampResultCode).find((value) => value === code);
  if (known === undefined) {
    throw new BlockProviderError(
      "Conversion",
      `mobilecoind returned an unknown timestamp result code: ${code}`,
    );
  }
  return noTimestamp(known);
}

function provenTxOut({ output, proof }: TxOutWithProof): ProvenTxOut {
  if (output === undefined || proof === undefined) {
    throw new BlockProviderError(
      "Conversion",
      "mobilecoind returned a result that is missing its output or its proof",
    );
  }
  return { txOut: txOutFromApi(output), proof: membershipProofFromApi(proof) };
}

function txOutLocation(result: TxOutResult): TxOutLocation {
  const { txOutGlobalIndex: globalIndex, blockIndex, timestamp, timestampResultCode } = result;
  switch (result.resultCode) {
    case TxOutResultCode.Found:
      return {
        kind: "found",
        globalIndex,
        blockIndex,
        timestamp: blockTimestamp(timestampResultCode, timestamp),
      };
    case TxOutResultCode.NotFound:
      return { kind: "notFound" };
    case TxOutResultCode.DatabaseError:
      return { kind: "databaseError", globalIndex };
    default:
      throw new BlockProviderError(
        "Conversion",
        `mobilecoind returned an unknown result code: ${result.resultCode}`,
      );
  }
}

function requireCount(results: readonly unknown[], wanted: number): void {
  if (results.length === wanted) return;
  throw new BlockProviderError(
    "UnexpectedNumResults",
    `expected ${wanted} results from mobilecoind, got ${results.length}`,
  );
}

async function answered<T>(ask: () => Promise<T>): Promise<T> {
  try {
    return await ask();
  } catch (cause) {
    if (cause instanceof ConnectError) {
      const code = cause.code === Code.NotFound ? "NotFound" : "Grpc";
      throw new BlockProviderError(code, `request to mobilecoind failed: ${cause.message}`, cause);
    }
    if (cause instanceof LedgerError || cause instanceof TransactionError) {
      throw new BlockProviderError(
        "Conversion",
        `invalid response from mobilecoind: ${cause.message}`,
        cause,
      );
    }
    throw cause;
  }
}

import { Code, ConnectError, createClient } from "@connectrpc/connect";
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
  return new MobilecoindBlocks(grpcTransport(uri, options));
}

class MobilecoindBlocks implements BlockProvider {
  readonly #transport: GrpcTransport;
  readonly #client;

  constructor(transport: GrpcTransport) {
    this.#transport = transport;
    this.#client = createClient(MobilecoindAPI, transport);
  }

  blockCount(): Promise<bigint> {
    return answered(async () => (await this.#client.getLedgerInfo({})).blockCount);
  }

  latestBlock(): Promise<Block> {
    return answered(async () => blockFromApi((await this.#client.getLatestBlock({})).block));
  }

  blocks(indices: readonly bigint[]): Promise<ProvidedBlocks> {
    return answered(async () => {
      const { results, latestBlock } = await this.#client.getBlocksData({ blocks: [...indices] });
      requireCount(results, indices.length);
      return { latestBlock: blockFromApi(latestBlock, "latest_block"), blocks: results.map(providedBlock) };
    });
  }

  timestamp(blockIndex: BlockIndex): Promise<BlockTimestamp> {
    return answered(async () => {
      const { timestampResultCode, timestamp } = await this.#client.getBlock({ block: blockIndex });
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
    this.#transport.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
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

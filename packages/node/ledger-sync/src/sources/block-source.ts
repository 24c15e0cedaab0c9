import { fromBinary } from "@bufbuild/protobuf";
import { BinaryReader, WireType } from "@bufbuild/protobuf/wire";
import { EmptySchema } from "@bufbuild/protobuf/wkt";
import { createClient, type Transport } from "@connectrpc/connect";
import { type LastBlockInfo, lastBlockInfoOf } from "@mobilecoin-ts/connection";
import { type Block, blockFromApi } from "@mobilecoin-ts/ledger";
import { BlockSchema } from "@mobilecoin-ts/wire/gen/blockchain_pb";
import { BlockchainAPI, BlocksResponseSchema } from "@mobilecoin-ts/wire/gen/consensus_common_pb";

/** The maximum number of headers in one response from a node (03 section 2.11). */
export const MAX_BLOCKS_PER_ANSWER = 2_000;

/** A node that serves block headers. Its responses are not trusted and only count as votes. */
export interface BlockSource {
  /** The canonical responder id (`host:port`), as it appears in the quorum set. */
  readonly name: string;
  /** Returns up to `limit` consecutive headers starting at `from`. Returns fewer, or none, at the tip of the chain. */
  fetchBlocks(from: bigint, limit: number, signal: AbortSignal): Promise<readonly Block[]>;
}

/** A node that also reports its latest block. */
export interface PolledBlockSource extends BlockSource {
  lastBlockInfo(signal: AbortSignal): Promise<LastBlockInfo>;
}

/** `GetBlocks` with a response type that has no fields, so that the headers stay encoded, as unknown fields. */
const GET_ENCODED_BLOCKS = { ...BlockchainAPI.method.getBlocks, output: EmptySchema };

/** The headers of the last response from any node. A sync requests the same ones from every peer. */
let recent: readonly { readonly field: Uint8Array; readonly block: Block }[] = [];

/** Decodes length-prefixed headers. A header that the previous response had at the same position is reused. */
function decodeHeaders(fields: readonly Uint8Array[]): readonly Block[] {
  const decoded = fields.map((field, i) => {
    const known = recent[i];
    if (known !== undefined && Buffer.compare(known.field, field) === 0) return known;
    return {
      field,
      block: blockFromApi(fromBinary(BlockSchema, new BinaryReader(field).bytes()), `blocks[${i}]`),
    };
  });
  recent = decoded;
  return decoded.map(({ block }) => block);
}

/**
 * Returns a block source that queries a node over gRPC (`consensus_common.BlockchainAPI`). The caller must close the
 * transport.
 */
export function grpcBlockSource(name: string, transport: Transport): PolledBlockSource {
  const client = createClient(BlockchainAPI, transport);
  return {
    name,
    async fetchBlocks(from, limit, signal) {
      const request = { offset: from, limit };
      const { message } = await transport.unary(GET_ENCODED_BLOCKS, signal, undefined, undefined, request);
      const fields = (message.$unknown ?? []).filter(
        ({ no }) => no === BlocksResponseSchema.field.blocks.number,
      );
      if (fields.some(({ wireType }) => wireType !== WireType.LengthDelimited))
        throw new Error("the response is not a list of headers");
      return decodeHeaders(fields.slice(0, limit).map(({ data }) => data));
    },
    async lastBlockInfo(signal) {
      return lastBlockInfoOf(await client.getLastBlockInfo({}, { signal }));
    },
  };
}

import type { DescMessage } from "@bufbuild/protobuf";
import { createClient, type Transport } from "@connectrpc/connect";
import { decodeConsensusMessage } from "@mobilecoin-ts/consensus";
import { type EnclaveCall, fetchReportList, LedgerClient, queryView } from "@mobilecoin-ts/fog/client";
import { mobilecoindBlocks } from "@mobilecoin-ts/fog-blocks";
import { archiveSource, grpcBlockSource } from "@mobilecoin-ts/ledger-sync";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { ArchiveBlockSchema } from "@mobilecoin-ts/wire/gen/blockchain_pb";
import {
  BlocksResponseSchema,
  LastBlockInfoResponseSchema,
} from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { ConsensusPeerAPI, GetTxsResponseSchema } from "@mobilecoin-ts/wire/gen/consensus_peer_pb";
import {
  BlockResponseSchema,
  CheckKeyImagesResponseSchema,
  FogKeyImageAPI,
  FogMerkleProofAPI,
  GetOutputsResponseSchema,
} from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { FogViewAPI, QueryResponseSchema } from "@mobilecoin-ts/wire/gen/fog_view_pb";
import { GetBlocksDataResponseSchema } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { ReportResponseSchema } from "@mobilecoin-ts/wire/gen/report_pb";

/** The ways to reach the mock servers. */
interface Mocks {
  readonly grpcPort: number;
  readonly httpPort: number;
  readonly grpc: Transport;
  /** A wallet's transport, which is either HTTP or gRPC. */
  readonly wallet: Transport;
}

/** A client's routine request. */
export interface Caller {
  readonly name: string;
  /** The message that the client decodes. */
  readonly schema: DescMessage | "cbor";
  /** The number of the response's bytes field that carries the message, if the message is not the response itself. */
  readonly carrier?: number;
  readonly call: (mocks: Mocks) => Promise<unknown>;
}

const signal = new AbortController().signal;

/** The number of `attest.Message.data`. The mock enclaves do not encrypt, because only the plaintext's cost matters. */
const ENCLAVE_DATA = 3;

function unencrypted(call: (request: object) => Promise<{ readonly data: Uint8Array }>): EnclaveCall {
  return async () => (await call({})).data;
}

function openFogLedger({ wallet }: Mocks): LedgerClient {
  return new LedgerClient({
    transport: wallet,
    checkKeyImages: unencrypted(createClient(FogKeyImageAPI, wallet).checkKeyImages),
    getOutputs: unencrypted(createClient(FogMerkleProofAPI, wallet).getOutputs),
  });
}

export const CALLERS: readonly Caller[] = [
  {
    name: "peer: height",
    schema: LastBlockInfoResponseSchema,
    call: ({ grpc }) => grpcBlockSource("peer", grpc).lastBlockInfo(signal),
  },
  {
    name: "peer: latest message",
    schema: "cbor",
    carrier: 1,
    call: async ({ grpc }) =>
      decodeConsensusMessage((await createClient(ConsensusPeerAPI, grpc).getLatestMsg({})).payload),
  },
  {
    name: "peer: transactions",
    schema: GetTxsResponseSchema,
    call: ({ grpc }) => createClient(ConsensusPeerAPI, grpc).getTxs({}),
  },
  {
    name: "block source: headers",
    schema: BlocksResponseSchema,
    call: ({ grpc }) => grpcBlockSource("peer", grpc).fetchBlocks(1n, 2_000, signal),
  },
  {
    name: "block source: archive",
    schema: ArchiveBlockSchema,
    call: ({ httpPort }) =>
      archiveSource(`http://127.0.0.1:${httpPort}/`, { attempts: 1, mergeBuckets: [] }).fetchBlock(
        1n,
        undefined,
        signal,
      ),
  },
  {
    name: "block source: mobilecoind",
    schema: GetBlocksDataResponseSchema,
    async call({ grpcPort }) {
      await using provider = mobilecoindBlocks(
        new ServiceUri("mobilecoind", `insecure-mobilecoind://127.0.0.1:${grpcPort}/`),
      );
      return await provider.blocks([1n]);
    },
  },
  { name: "report server", schema: ReportResponseSchema, call: ({ wallet }) => fetchReportList(wallet) },
  {
    name: "Fog: blocks",
    schema: BlockResponseSchema,
    call: (mocks) => openFogLedger(mocks).blocks([{ startBlock: 1n, endBlock: 2n }]),
  },
  {
    name: "Fog: key images",
    schema: CheckKeyImagesResponseSchema,
    carrier: ENCLAVE_DATA,
    call: (mocks) => openFogLedger(mocks).checkKeyImages([]),
  },
  {
    name: "Fog: proofs",
    schema: GetOutputsResponseSchema,
    carrier: ENCLAVE_DATA,
    call: (mocks) => openFogLedger(mocks).provenTxOuts([0n]),
  },
  {
    name: "Fog: view",
    schema: QueryResponseSchema,
    carrier: ENCLAVE_DATA,
    call: ({ wallet }) =>
      queryView(unencrypted(createClient(FogViewAPI, wallet).query), {
        searchKeys: [],
        lastEventId: 0n,
        startBlock: 0n,
      }),
  },
];

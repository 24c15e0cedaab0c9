import { fromBinary } from "@bufbuild/protobuf";
import { Code, ConnectError } from "@connectrpc/connect";
import { type Block, blockCodec, encodeArchiveBlock } from "@mobilecoin-ts/ledger";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { type RunningServer, startServer } from "@mobilecoin-ts/service";
import { membershipProofCodec, txOutCodec } from "@mobilecoin-ts/transaction";
import { ArchiveBlockSchema, BlockSchema } from "@mobilecoin-ts/wire/gen/blockchain_pb";
import { TxOutMembershipProofSchema, TxOutSchema } from "@mobilecoin-ts/wire/gen/external_pb";
import { TxOutResultCode } from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { MobilecoindAPI } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import type { TimestampSource } from "../timestamps.ts";

/** Serves the mobilecoind methods that Fog uses (03 section 2.16.5) from a ledger, on a local port. */
export function serveMobilecoind(ledger: LedgerStore, timestamps: TimestampSource): Promise<RunningServer> {
  const api = (block: Block) => fromBinary(BlockSchema, blockCodec.encode(block));
  const timeOf = (index: bigint) => {
    const { code, timestamp } = timestamps(index);
    return { timestampResultCode: code, timestamp };
  };
  return startServer({
    listen: { host: "127.0.0.1", port: 0, kind: "mobilecoind" },
    routes: (router) =>
      router.service(MobilecoindAPI, {
        getLedgerInfo: () => ({ blockCount: ledger.blockCount(), txoCount: ledger.txOutCount() }),
        getLatestBlock: () => ({ block: api(ledger.latestBlock()) }),
        getBlock: ({ block }) => ({ block: api(ledger.block(block)), ...timeOf(block) }),
        getBlocksData: ({ blocks }) => ({
          latestBlock: api(ledger.latestBlock()),
          results: blocks.map((blockIndex) =>
            blockIndex < ledger.blockCount()
              ? {
                  blockIndex,
                  found: true,
                  blockData: fromBinary(ArchiveBlockSchema, encodeArchiveBlock(ledger.blockData(blockIndex))),
                  ...timeOf(blockIndex),
                }
              : { blockIndex, found: false },
          ),
        }),
        getMembershipProofs: ({ indices }) => {
          if (indices.some((index) => index >= ledger.txOutCount()))
            throw new ConnectError("no such output", Code.NotFound);
          const proofs = ledger.membershipProofs(indices);
          return {
            outputList: indices.map((index, i) => ({
              output: fromBinary(TxOutSchema, txOutCodec.encode(ledger.txOut(index))),
              proof: fromBinary(TxOutMembershipProofSchema, membershipProofCodec.encode(proofs[i]!)),
            })),
          };
        },
        getTxOutResultsByPubKey: ({ txOutPublicKeys }) => ({
          latestBlock: api(ledger.latestBlock()),
          results: txOutPublicKeys.map((txOutPubkey) => {
            const index = ledger.txOutIndexByPublicKey(txOutPubkey.data);
            if (index === undefined) return { txOutPubkey, resultCode: TxOutResultCode.NotFound };
            const blockIndex = ledger.blockIndexOfTxOut(index);
            const resultCode = TxOutResultCode.Found;
            return { txOutPubkey, resultCode, txOutGlobalIndex: index, blockIndex, ...timeOf(blockIndex) };
          }),
        }),
      }),
  });
}

import { create } from "@bufbuild/protobuf";
import { u64Number } from "@mobilecoin-ts/service/http";
import { BlockSchema } from "@mobilecoin-ts/wire/gen/blockchain_pb";
import { TxOutMembershipProofSchema, TxOutSchema } from "@mobilecoin-ts/wire/gen/external_pb";
import * as Api from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { z } from "zod";
import { hex, messageJson, u64Text } from "../../../shared/proposals/message-shape.ts";
import {
  keyImageJson,
  membershipProofJson,
  txOutJson,
} from "../../../shared/proposals/transaction-shapes.ts";
import { limitSize, MAX_LEDGER_ITEMS } from "../../../shared/request-limits.ts";
import { plain, posted, type Route } from "../route.ts";

const signatureJson = z.object({
  src_url: z.string(),
  filename: z.string(),
  signature: hex,
  signer: hex,
  signed_at: u64Number,
});

const blockJson = z.object({
  block_id: hex,
  version: z.uint32(),
  parent_id: hex,
  index: u64Text,
  cumulative_txo_count: u64Text,
  contents_hash: hex,
  key_images: z.array(keyImageJson),
  txos: z.array(txOutJson),
  signatures: z.array(signatureJson),
});

const dataOf = (message: { readonly data: Uint8Array } | undefined) => message?.data ?? new Uint8Array(0);

function blockOf(response: Api.GetBlockResponse): z.output<typeof blockJson> {
  const { block = create(BlockSchema), keyImages, txos, signatures } = response;
  return {
    block_id: dataOf(block.id),
    version: block.version,
    parent_id: dataOf(block.parentId),
    index: block.index,
    cumulative_txo_count: block.cumulativeTxoCount,
    contents_hash: dataOf(block.contentsHash),
    key_images: keyImages,
    txos,
    signatures: signatures.map(({ srcUrl, filename, signature }) => ({
      src_url: srcUrl,
      filename,
      signature: dataOf(signature?.signature),
      signer: dataOf(signature?.signer),
      signed_at: signature?.signedAt ?? 0n,
    })),
  };
}

const outputsJson = limitSize(z.array(txOutJson), MAX_LEDGER_ITEMS);
const proofsJson = z.array(membershipProofJson);

const outputsOf = (proven: readonly Api.TxOutWithProof[]) =>
  proven.map(({ output }) => output ?? create(TxOutSchema));
const proofsOf = (proven: readonly Api.TxOutWithProof[]) =>
  proven.map(({ proof }) => proof ?? create(TxOutMembershipProofSchema));

/** Routes that read blocks and outputs from the ledger. */
export const ledgerRoutes: readonly Route[] = [
  plain(
    "GET",
    "/ledger/local",
    messageJson(Api.GetLedgerInfoResponseSchema, { blockCount: u64Text, txoCount: u64Text }),
    (client) => client.getLedgerInfo({}),
  ),
  plain(
    "GET",
    "/ledger/blocks/:block/header",
    messageJson(Api.GetBlockInfoResponseSchema, { keyImageCount: u64Text, txoCount: u64Text }),
    (client, values) => client.getBlockInfo({ block: values.integer("block") }),
  ),
  plain("GET", "/ledger/blocks/:block", blockJson, async (client, values) =>
    blockOf(await client.getBlock({ block: values.integer("block") })),
  ),
  plain(
    "GET",
    "/tx-out/:key/block-index",
    messageJson(Api.GetBlockIndexByTxPubKeyResponseSchema, { block: ["block_index", u64Text] }),
    (client, values) => client.getBlockIndexByTxPubKey({ txPublicKey: { data: values.bytes("key") } }),
  ),
  posted(
    "/tx-out/proof-of-membership",
    z.object({ outputs: outputsJson }),
    z.object({ outputs: outputsJson, membership_proofs: proofsJson }),
    async (client, body) => {
      const { outputList } = await client.getMembershipProofs(body);
      return { outputs: outputsOf(outputList), membership_proofs: proofsOf(outputList) };
    },
  ),
  posted(
    "/tx-out/mixin",
    z.object({ num_mixins: u64Number, excluded: outputsJson }),
    z.object({ mixins: outputsJson, membership_proofs: proofsJson }),
    async (client, { num_mixins: numMixins, excluded }) => {
      const { mixins } = await client.getMixins({ numMixins, excluded });
      return { mixins: outputsOf(mixins), membership_proofs: proofsOf(mixins) };
    },
  ),
];

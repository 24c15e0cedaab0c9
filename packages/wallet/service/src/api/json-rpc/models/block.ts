import type { Block } from "@mobilecoin-ts/ledger";
import type { TxOut } from "@mobilecoin-ts/transaction";
import type { ArchivedSignature, LedgerBlock } from "../../../model/ledger-reads.ts";
import { txoIdOf } from "../../../model/txo-id.ts";
import * as about from "../../shared/values/descriptions.ts";
import {
  decimal,
  described,
  hex,
  listOf,
  model,
  named,
  nullable,
  object,
  text,
  wrappedHex,
} from "../../shared/values/results.ts";
import { membershipElementModel, txOutFields, viewOfTxOut } from "./protocol.ts";

export const blockModel = model(
  "Block",
  {
    id: described(hex, "The 32-byte hash of the header's other fields, in hex."),
    version: described(decimal, "The version of the rules that the block follows."),
    parentId: described(hex, "The `id` of the previous block."),
    index: described(decimal, "The block's position in the ledger, starting at 0."),
    cumulativeTxoCount: described(decimal, "The number of outputs in this block and all earlier ones."),
    rootElement: described(
      membershipElementModel,
      "The root of the Merkle tree of outputs against which the block's transactions were validated.",
    ),
    contentsHash: described(hex, "The 32-byte hash of the block's contents, in hex."),
  },
  (header: Block) => ({ ...header, cumulativeTxoCount: header.cumulativeTxOutCount }),
);

const identifiedTxOutModel = model(
  "IdentifiedTxOut",
  { id: described(text, about.txoId), ...txOutFields },
  (txOut: TxOut) => ({
    id: txoIdOf(txOut),
    ...viewOfTxOut(txOut),
  }),
);

export const blockContentsModel = named("BlockContents", {
  keyImages: described(
    listOf(wrappedHex),
    "The key images of the outputs that the block spends, each in hex after the protobuf prefix `0a20`.",
  ),
  outputs: described(listOf(identifiedTxOutModel), "The outputs that the block creates."),
});

const signatureModel = model(
  "BlockSignature",
  {
    srcUrl: described(text, "The URL of the archive that supplied the signature."),
    archiveFilename: described(text, "The block's path in that archive."),
    blockSignature: described(
      object({
        signature: described(hex, "The 64-byte Ed25519 signature, in hex."),
        signer: described(hex, "The node's 32-byte block signing key, in hex."),
        signedAt: described(decimal, "The time that the node reported, in Unix seconds."),
      }),
      "One node's signature of the block.",
    ),
  },
  (one: ArchivedSignature) => ({ ...one, srcUrl: one.sourceUrl, blockSignature: one.signature }),
);

/** A block's signing time and signers, if the ledger has them. */
export const watcherInfoModel = nullable(
  named("WatcherInfo", {
    timestamp: described(decimal, "The block's signing time, in Unix seconds."),
    timestampResultCode: described(
      text,
      "Always `TimestampFound`, because the whole object is null otherwise.",
    ),
    signatures: described(
      listOf(signatureModel),
      "The block's signatures that the service has stored. The list can be empty.",
    ),
  }),
);

export function watcherInfoOf({ signedAt, signatures = [] }: LedgerBlock) {
  if (signedAt === undefined) return undefined;
  return { timestamp: signedAt, timestampResultCode: "TimestampFound", signatures };
}

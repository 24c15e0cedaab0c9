import type { Block } from "@mobilecoin-ts/ledger";
import type { TxOut } from "@mobilecoin-ts/transaction";
import { txoIdOf } from "../../engine/accounts/txo-id.ts";
import type { ArchivedSignature, LedgerBlock } from "../../engine/ledger-reads.ts";
import { decimal, hex, listOf, model, nullable, object, text, wrappedHex } from "../values/results.ts";
import { membershipElementModel, txOutFields, viewOfTxOut } from "./protocol.ts";

export const blockModel = model(
  "Block",
  {
    id: hex,
    version: decimal,
    parentId: hex,
    index: decimal,
    cumulativeTxoCount: decimal,
    rootElement: membershipElementModel,
    contentsHash: hex,
  },
  (header: Block) => ({ ...header, cumulativeTxoCount: header.cumulativeTxOutCount }),
);

const identifiedTxOutModel = model("IdentifiedTxOut", { id: text, ...txOutFields }, (txOut: TxOut) => ({
  id: txoIdOf(txOut),
  ...viewOfTxOut(txOut),
}));

export const blockContentsModel = model(
  "BlockContents",
  { keyImages: listOf(wrappedHex), outputs: listOf(identifiedTxOutModel) },
  (block: LedgerBlock) => block,
);

const signatureModel = model(
  "BlockSignature",
  {
    srcUrl: text,
    archiveFilename: text,
    blockSignature: object({ signature: hex, signer: hex, signedAt: decimal }),
  },
  ({ sourceUrl, archiveFilename, signature }: ArchivedSignature) => ({
    srcUrl: sourceUrl,
    archiveFilename,
    blockSignature: signature,
  }),
);

/** A block's signing time and signers, if the ledger has them. */
export const watcherInfoModel = nullable(
  model(
    "WatcherInfo",
    { timestamp: decimal, timestampResultCode: text, signatures: listOf(signatureModel) },
    ({
      signedAt,
      signatures,
    }: {
      readonly signedAt: bigint;
      readonly signatures: readonly ArchivedSignature[];
    }) => ({
      timestamp: signedAt,
      timestampResultCode: "TimestampFound",
      signatures,
    }),
  ),
);

export function watcherInfoOf({ signedAt, signatures = [] }: LedgerBlock) {
  return signedAt === undefined ? undefined : { signedAt, signatures };
}

import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { BlockData } from "@mobilecoin-ts/ledger";

/** Describes a block for display or JSON output, with bytes in hex. */
export function describeBlock({
  block,
  contents,
  signature,
  metadata,
}: BlockData): Readonly<Record<string, unknown>> {
  return {
    index: block.index,
    id: bytesToHex(block.id),
    version: block.version,
    parentId: bytesToHex(block.parentId),
    cumulativeTxOutCount: block.cumulativeTxOutCount,
    rootElement: `${block.rootElement.range.from} to ${block.rootElement.range.to}: ${bytesToHex(block.rootElement.hash)}`,
    contentsHash: bytesToHex(block.contentsHash),
    keyImages: contents.keyImages.map(bytesToHex),
    outputs: contents.outputs.map(({ publicKey, targetKey, maskedAmount }) => ({
      publicKey: bytesToHex(publicKey),
      targetKey: bytesToHex(targetKey),
      commitment: maskedAmount === undefined ? null : bytesToHex(maskedAmount.commitment),
    })),
    mintTransactions: contents.mintTxs.length,
    mintConfigurations: contents.validatedMintConfigTxs.length,
    signer: signature === undefined ? "none" : bytesToHex(signature.signer),
    signedAt: signature === undefined ? "never" : new Date(Number(signature.signedAt) * 1000).toISOString(),
    node: metadata === undefined ? "unknown" : metadata.contents.responderId,
  };
}

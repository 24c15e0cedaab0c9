import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import {
  type Block,
  type BlockMetadata,
  type BlockSignature,
  blockMetadataDigest,
  blockSigningDigest,
  isBlockMetadataSignatureValid,
  isBlockSignatureValid,
} from "@mobilecoin-ts/ledger";
import type { MetadataCheck, SignatureCheck } from "./report.ts";

/** A signature of the block from another source. */
export interface ExternalSignature extends BlockSignature {
  /** The URL of the archive that provided the signature. */
  readonly source: string;
}

/** Checks each distinct signature, starting with the one in the file (03 section 2.5). */
export function signatureChecks(
  block: Block,
  own: BlockSignature | undefined,
  elsewhere: readonly ExternalSignature[],
): SignatureCheck[] {
  const digest = bytesToHex(blockSigningDigest(block));
  const seen = new Set<string>();
  const all = [...(own === undefined ? [] : [{ ...own, source: undefined }]), ...elsewhere];
  return all.flatMap((entry) => {
    const signer = bytesToHex(entry.signer);
    const signature = bytesToHex(entry.signature);
    if (seen.has(signer + signature)) return [];
    seen.add(signer + signature);
    return {
      subject: "signature",
      outcome: isBlockSignatureValid(block, entry) ? "holds" : "false",
      compared: [],
      source: entry.source,
      signer,
      signature,
      digest,
      signedAt: `${entry.signedAt}`,
    } as const;
  });
}

/** Checks that a node's metadata refers to this block and is signed by the node (03 section 2.6). */
export function metadataCheck(block: Block, metadata: BlockMetadata): MetadataCheck {
  const { contents, nodeKey } = metadata;
  const isAboutBlock = equalBytes(contents.blockId, block.id);
  return {
    subject: "metadata",
    outcome: isAboutBlock && isBlockMetadataSignatureValid(metadata) ? "holds" : "false",
    compared: [
      { field: "metadata.blockId", stated: bytesToHex(contents.blockId), found: bytesToHex(block.id) },
    ],
    node: contents.responderId,
    nodeKey: bytesToHex(nodeKey),
    digest: bytesToHex(blockMetadataDigest(contents)),
  };
}

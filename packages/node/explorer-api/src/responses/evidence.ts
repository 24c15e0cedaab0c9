import {
  AttestationError,
  type AttestationEvidence,
  INTEL_SGX_ROOT,
  isDebug,
  parseIasReportBody,
  parseQuote,
  pckChainOf,
  type ReportBody,
} from "@mobilecoin-ts/attestation";
import { bytesToHex, compareBytes, equalBytes } from "@mobilecoin-ts/crypto";
import {
  type Block,
  type BlockMetadata,
  isBlockMetadataSignatureValid,
  isBlockSignatureValid,
  type QuorumSet,
} from "@mobilecoin-ts/ledger";
import type * as Api from "../api-types.ts";
import type { EvidenceSource } from "../evidence/evidence-source.ts";
import type { ExplorerContext } from "../explorer-context.ts";

const SIGNER_LENGTH = 32;

/** Returns a block's signatures, deduplicated across sources. */
export function signatureAnswers(context: ExplorerContext, block: Block): Api.BlockSignature[] {
  const signatures = new Map<string, Api.BlockSignature>();
  for (const source of context.sources) {
    const signature = source.signature(block.index);
    if (signature === undefined) continue;
    const hex = bytesToHex(signature.signature);
    if (signatures.has(hex)) continue;
    signatures.set(hex, {
      source: source.name,
      signer: bytesToHex(signature.signer),
      signature: hex,
      signedAt: `${signature.signedAt}`,
      isValid: isBlockSignatureValid(block, signature),
      node: nodeOfSigner(context, source, signature.signer, block.index),
    });
  }
  return [...signatures.values()];
}

/** Returns a block's metadata, deduplicated across sources. */
export function metadataAnswers({ sources }: ExplorerContext, block: Block): Api.BlockMetadata[] {
  const entries = new Map<string, Api.BlockMetadata>();
  for (const source of sources) {
    const metadata = source.metadata(block.index);
    if (metadata === undefined) continue;
    const signature = bytesToHex(metadata.signature);
    if (entries.has(signature)) continue;
    entries.set(signature, {
      source: source.name,
      node: metadata.contents.responderId,
      nodeKey: bytesToHex(metadata.nodeKey),
      signature,
      isValid:
        isBlockMetadataSignatureValid(metadata) && compareBytes(metadata.contents.blockId, block.id) === 0,
      quorumSet: quorumSetAnswer(metadata.contents.quorumSet),
      evidence: evidenceOf(metadata),
    });
  }
  return [...entries.values()];
}

export function violationAnswers({ sources }: ExplorerContext, blockIndex: bigint): Api.Violation[] {
  return sources.flatMap((source) =>
    (source.violations?.(blockIndex) ?? []).map(({ kind, detail }) => ({
      source: source.name,
      kind,
      detail,
    })),
  );
}

/**
 * Returns the node (`host:port`) that signs with a key, according to a source's block metadata or the node's own
 * report.
 */
export function nodeOfSigner(
  { nodes }: ExplorerContext,
  source: EvidenceSource,
  signer: Uint8Array,
  blockIndex: bigint,
): string | null {
  return signerInMetadata(source, signer, blockIndex)?.node ?? nodes.bySigner(bytesToHex(signer)) ?? null;
}

/**
 * Returns the node and enclave measurement recorded in a source's metadata for a block. Returns undefined unless the
 * metadata's evidence attests to `signer`, a 32-byte key.
 */
export function signerInMetadata(
  source: EvidenceSource,
  signer: Uint8Array,
  blockIndex: bigint,
): { readonly node: string; readonly mrEnclave: Api.Hex } | undefined {
  const metadata = source.metadata(blockIndex);
  if (metadata === undefined) return undefined;
  const evidence = evidenceOf(metadata);
  if (evidence?.signer !== bytesToHex(signer)) return undefined;
  return { node: metadata.contents.responderId, mrEnclave: evidence.mrEnclave };
}

export function evidenceOf({ contents }: BlockMetadata): Api.Evidence | null {
  const { attestationEvidence } = contents;
  return attestationEvidence === undefined ? null : readEvidence(attestationEvidence);
}

/** Parses attestation evidence. Returns null if it is unreadable. */
export function readEvidence(evidence: AttestationEvidence): Api.Evidence | null {
  try {
    if (evidence.case === "verificationReport") {
      const { reportBody } = parseIasReportBody(evidence.value.httpBody).quote;
      return {
        kind: "epid",
        ...program(reportBody),
        signer: describeSigner(reportBody.reportData.slice(32)),
      };
    }
    const { quote, reportData } = evidence.value;
    if (quote === undefined) return null;
    const signer = reportData === undefined ? null : describeSigner(reportData.customIdentity);
    const parsed = parseQuote(quote);
    const isSimulated = !equalBytes(pckChainOf(parsed, false).at(-1)!.der, INTEL_SGX_ROOT.der);
    return { kind: "dcap", ...program(parsed.reportBody), isSimulated, signer };
  } catch (error) {
    if (error instanceof AttestationError) return null;
    throw error;
  }
}

function program(body: ReportBody): Omit<Api.Evidence, "kind" | "signer"> {
  return {
    mrEnclave: bytesToHex(body.mrEnclave),
    mrSigner: bytesToHex(body.mrSigner),
    productId: body.isvProdId,
    securityVersion: body.isvSvn,
    isDebug: isDebug(body),
  };
}

function describeSigner(identity: Uint8Array): Api.Hex | null {
  return identity.length === SIGNER_LENGTH ? bytesToHex(identity) : null;
}

export function quorumSetAnswer({ threshold, members }: QuorumSet): Api.QuorumSet {
  return {
    threshold,
    members: members.flatMap((member): Api.QuorumSetMember[] => {
      if (member === undefined) return [];
      if (member.kind === "innerSet") return [{ kind: "set", set: quorumSetAnswer(member.innerSet) }];
      const { responderId, publicKey } = member.node;
      return [
        {
          kind: "node",
          node: responderId,
          nodeKey: publicKey.length === 0 ? null : bytesToHex(publicKey),
        },
      ];
    }),
  };
}

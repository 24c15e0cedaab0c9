import { bytesToHex } from "@mobilecoin-ts/crypto";
import type * as Api from "../api-types.ts";
import type { EvidenceSource } from "../evidence/evidence-source.ts";
import type { ExplorerContext } from "../explorer-context.ts";
import { lesser } from "../lesser.ts";
import type { KnownNode } from "../network/known-node.ts";
import { pageBefore } from "./blocks.ts";
import { evidenceOf, nodeOfSigner, quorumSetAnswer, readEvidence, signerInMetadata } from "./evidence.ts";
import { secondsOf } from "./status.ts";

/** The maximum number of block signers across all sources. A node gets a new key whenever its enclave changes. */
const MAX_SIGNERS = 200;
/** The number of recent blocks per source whose metadata is read to discover nodes. */
const METADATA_BLOCKS = 16n;

/** Returns the network's nodes and signers, combining block metadata with what polled nodes report. */
export async function networkAnswer(context: ExplorerContext): Promise<Api.Network> {
  const known = await context.nodes.all();
  const signers = signersOf(context);
  const nodes = new Map(known.map((node) => [node.responderId, describeNode(node)]));
  for (const { source, index } of newestBlocks(context.sources)) {
    const metadata = source.metadata(index);
    if (metadata === undefined) continue;
    const { responderId, quorumSet } = metadata.contents;
    const before = nodes.get(responderId) ?? describeNode({ responderId });
    if (before.evidence !== null) continue;
    const evidence = evidenceOf(metadata);
    nodes.set(responderId, {
      ...before,
      nodeKey: before.nodeKey ?? bytesToHex(metadata.nodeKey),
      quorumSet: before.quorumSet ?? quorumSetAnswer(quorumSet),
      evidence: evidence && { ...evidence, blockIndex: `${index}` },
    });
  }
  for (const { responderId, blockSigningKey } of known) {
    const node = nodes.get(responderId);
    if (node === undefined || node.evidence !== null || blockSigningKey === undefined) continue;
    const evidence = storedEvidenceFor(context.sources, blockSigningKey);
    nodes.set(responderId, { ...node, evidence: evidence && { ...evidence, blockIndex: null } });
  }
  return {
    nodes: [...nodes.values()]
      .map((node) => ({
        ...node,
        lastSignedBlock: signers.find((signer) => signer.node === node.node)?.lastBlock ?? null,
      }))
      .sort((a, b) => (a.node < b.node ? -1 : 1)),
    signers,
  };
}

/**
 * Returns the latest blocks of each source, which are used to discover nodes. Several blocks are needed, because a
 * synced ledger downloads each block and its metadata from only one of the nodes.
 */
function newestBlocks(sources: readonly EvidenceSource[]) {
  return sources.flatMap((source) => {
    const count = (source.lastBlock() ?? -1n) + 1n;
    const length = Number(lesser(count, METADATA_BLOCKS));
    return Array.from({ length }, (_, i) => ({ source, index: count - 1n - BigInt(i) }));
  });
}

function describeNode(node: KnownNode): Api.NetworkNode {
  const { responderId, name, nodeKey, quorumSet, isReachable, blockCount, minimumFees } = node;
  return {
    node: responderId,
    name: name ?? null,
    nodeKey: nodeKey === undefined ? null : bytesToHex(nodeKey),
    quorumSet: quorumSet === undefined ? null : quorumSetAnswer(quorumSet),
    isReachable: isReachable ?? null,
    progress:
      blockCount === undefined
        ? null
        : {
            blockCount: `${blockCount}`,
            lastSlot: node.lastSlot?.toString() ?? null,
            phase: node.phase ?? null,
            isBehind: node.isBehind ?? null,
            isForked: node.isForked ?? null,
            blockVersion: node.blockVersion ?? null,
            minimumFees: minimumFees
              ? [...minimumFees].map(([tokenId, value]) => ({ tokenId: `${tokenId}`, value: `${value}` }))
              : null,
          },
    heardAt: secondsOf(node.heardAt),
    evidence: null,
    lastSignedBlock: null,
  };
}

/** Returns the block signers, deduplicated across sources. */
function signersOf(context: ExplorerContext): Api.Signer[] {
  const sourceOf = new Map(context.sources.map((source) => [source.id, source]));
  const signers = new Map<string, Api.Signer>();
  for (const row of context.index.signers.newest(MAX_SIGNERS)) {
    const source = sourceOf.get(row.source);
    const signer = bytesToHex(row.signer);
    if (source === undefined || BigInt(signers.get(signer)?.blockCount ?? 0) >= row.blockCount) continue;
    const stated = signerInMetadata(source, row.signer, row.lastBlock);
    signers.set(signer, {
      signer,
      source: source.name,
      node: stated?.node ?? context.nodes.bySigner(signer) ?? null,
      firstBlock: `${row.firstBlock}`,
      lastBlock: `${row.lastBlock}`,
      blockCount: `${row.blockCount}`,
      mrEnclave: stated?.mrEnclave ?? storedEvidenceFor([source], row.signer)?.mrEnclave ?? null,
    });
  }
  return [...signers.values()].sort((a, b) => (BigInt(a.lastBlock) < BigInt(b.lastBlock) ? 1 : -1));
}

/**
 * Looks up a signing key's evidence in the sources without using block metadata. A watcher always stores evidence, but
 * it has metadata only if it stores full blocks.
 */
function storedEvidenceFor(sources: readonly EvidenceSource[], signer: Uint8Array): Api.Evidence | null {
  for (const source of sources) {
    const stored = source.evidence?.(signer);
    const evidence = stored && readEvidence(stored);
    if (evidence) return evidence;
  }
  return null;
}

/** Returns the signers of one page of blocks, newest first. */
export function signedBlocks(
  context: ExplorerContext,
  page: Parameters<typeof pageBefore>[1],
): Api.SignedBlockPage {
  const { indices, next } = pageBefore(context.blockCount(), page);
  return {
    blocks: indices.map((index) => {
      const signatures = new Map<string, Api.SignedBlock["signatures"][number]>();
      for (const source of context.sources) {
        const found = source.signature(index);
        const signer = found && bytesToHex(found.signer);
        if (found === undefined || signer === undefined || signatures.has(signer)) continue;
        const node = nodeOfSigner(context, source, found.signer, index);
        signatures.set(signer, { source: source.name, signer, node, signedAt: `${found.signedAt}` });
      }
      return { index: `${index}`, signatures: [...signatures.values()] };
    }),
    next,
  };
}

import { createHash } from "node:crypto";
import { ed25519PublicKey } from "@mobilecoin-ts/crypto";
import { type BlockData, type BlockMetadataContents, signBlockMetadata } from "@mobilecoin-ts/ledger";
import { sampleChain } from "@mobilecoin-ts/ledger/testing";
import { blockVersion } from "@mobilecoin-ts/transaction";
import { prepareBlock } from "../append/prepared-block.ts";
import type { FormatVersion } from "../format-version.ts";
import { LedgerStore } from "../ledger-store.ts";
import { LedgerTables } from "../tables.ts";

const NODES = 3;

function deriveBytes(label: string, outputLength: number): Uint8Array {
  return new Uint8Array(createHash("shake256", { outputLength }).update(label).digest());
}

/**
 * Returns a chain with a third each of no metadata, IAS evidence and DCAP evidence, at their real sizes. Three nodes with
 * one quorum set sign in turn, and each renews its evidence in the middle of an era.
 */
export function createEraChain(blockCount: number): BlockData[] {
  const seeds = Array.from({ length: 10 }, (_, node) => deriveBytes(`node ${node}`, 32));
  const members = seeds.map((seed, node) => ({
    kind: "node" as const,
    node: { responderId: `node${node}.example.com:8443`, publicKey: ed25519PublicKey(seed) },
  }));
  return sampleChain({ blockCount, outputsPerBlock: 3, version: blockVersion(2) }).map((data, i) => {
    const [node, period] = [i % NODES, Math.floor((6 * i) / blockCount)];
    if (period < 2) return { ...data, metadata: undefined };
    const bytes = deriveBytes(`${node} ${period}`, period < 4 ? 4_000 : 18_800);
    const contents: BlockMetadataContents = {
      blockId: data.block.id,
      quorumSet: { threshold: 7, members },
      attestationEvidence:
        period < 4
          ? {
              case: "verificationReport",
              value: { signature: bytes, chain: [], httpBody: "{}" },
            }
          : {
              case: "dcapEvidence",
              value: { quote: bytes, collateral: undefined, reportData: undefined },
            },
      responderId: members[node]!.node.responderId,
    };
    return { ...data, metadata: signBlockMetadata(contents, seeds[node]!) };
  });
}

/** Appends blocks to a ledger. If there is none, it is created in the given format. */
export async function writeLedger(
  directory: string,
  newFormat: FormatVersion,
  blocks: readonly BlockData[],
): Promise<void> {
  await new LedgerTables(directory, false, { newFormat }).close();
  await using store = LedgerStore.open(directory);
  await store.appendPrepared(blocks.map(prepareBlock), () => {});
}

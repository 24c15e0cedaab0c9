/** The signatures and the metadata that a chain's nodes add to their archives. */
import { createHash, createPrivateKey, sign } from "node:crypto";
import { referenceSimulationAuthority, SimulatedQuotingEnclave } from "@mobilecoin-ts/attestation";
import type { AttestationEvidence } from "@mobilecoin-ts/attestation/evidence";
import { ed25519PublicKey } from "@mobilecoin-ts/crypto";
import { type Block, type BlockData, blockMetadataDigest, blockSigningDigest } from "@mobilecoin-ts/ledger";

export const NODE_COUNT = 10;
export const QUORUM_SIZE = 7;

export type EvidenceKind = AttestationEvidence["case"];
type BlockSigner = (
  block: Block,
  kind: EvidenceKind | undefined,
) => Pick<BlockData, "signature" | "metadata">;

/** The reference's `REPORT_REFRESH_INTERVAL`, in sgx/report-cache/untrusted/src/lib.rs. */
const RENEWAL_SECONDS = 18 * 60 * 60;
/** The main network's average: about 4 million blocks in six years. */
const SECONDS_PER_BLOCK = 47;
const START_SECONDS = 1_607_000_000;
/** A sync can take each merged file from a different node's archive. This is the length of the shortest merged file. */
const BLOCKS_PER_NODE = 100;
/** These lengths bring a block to the main network's 5.9 KB with an IAS report, and 20.7 KB with DCAP evidence. */
const [IAS_ID_LENGTH, TCB_INFO_LENGTH] = [385, 10_815];
const PKCS8_PREFIX = Buffer.from("302e020100300506032b657004220420", "hex");

function deriveBytes(label: string, outputLength: number): Buffer {
  return createHash("shake128", { outputLength }).update(label).digest();
}

function deriveText(label: string, length: number): string {
  return deriveBytes(label, length).toString("base64").slice(0, length);
}

/** Returns the body of an IAS report, whose 432-byte quote ends with the block signer. */
function formatIasBody(label: string, signer: Uint8Array): string {
  return JSON.stringify({
    id: deriveText(`id ${label}`, IAS_ID_LENGTH),
    timestamp: "2023-01-01T00:00:00",
    version: 4,
    isvEnclaveQuoteStatus: "OK",
    isvEnclaveQuoteBody: Buffer.concat([new Uint8Array(400), signer]).toString("base64"),
  });
}

/** Returns an Ed25519 key that signs natively, for speed. */
function deriveKey(label: string) {
  const seed = deriveBytes(label, 32);
  const key = createPrivateKey({ key: Buffer.concat([PKCS8_PREFIX, seed]), format: "der", type: "pkcs8" });
  return { publicKey: ed25519PublicKey(seed), sign: (digest: Uint8Array) => sign(null, digest, key) };
}

/**
 * Returns a function that signs blocks as each node in turn. The signatures are valid. The evidence has the real size
 * but would not pass attestation, which a sync does not perform on it.
 */
export async function createBlockSigner(): Promise<BlockSigner> {
  const now = new Date();
  const authority = referenceSimulationAuthority({ now });
  const quoted = await new SimulatedQuotingEnclave({ authority, now: () => now }).quote(new Uint8Array(384));
  const createEvidence = (
    kind: EvidenceKind,
    label: string,
    customIdentity: Uint8Array,
  ): AttestationEvidence =>
    kind === "verificationReport"
      ? {
          case: kind,
          value: {
            signature: deriveBytes(`signature ${label}`, 256),
            chain: [deriveBytes("signing certificate", 1_189), deriveBytes("root certificate", 1_359)],
            httpBody: formatIasBody(label, customIdentity),
          },
        }
      : {
          case: kind,
          value: {
            quote: quoted.quote,
            collateral: { ...quoted.collateral, tcbInfo: deriveText(`TCB ${label}`, TCB_INFO_LENGTH) },
            reportData: {
              nonce: deriveBytes(`nonce ${label}`, 16),
              key: new Uint8Array(32).fill(9),
              customIdentity,
            },
          },
        };
  const nodes = Array.from({ length: NODE_COUNT }, (_, i) => ({
    responderId: `node${i}.test.com:8443`,
    messageKey: deriveKey(`node ${i}`),
    enclaveKey: deriveKey(`enclave ${i}`),
    renewalOffset: (i * RENEWAL_SECONDS) / NODE_COUNT,
  }));
  const members = nodes.map(({ responderId, messageKey: { publicKey } }) => ({
    kind: "node" as const,
    node: { responderId, publicKey },
  }));
  const quorumSet = { threshold: QUORUM_SIZE, members };
  let current: { label: string; evidence: AttestationEvidence } | undefined;
  return (block, kind) => {
    const index = Number(block.index);
    const { responderId, messageKey, enclaveKey, renewalOffset } =
      nodes[Math.floor(index / BLOCKS_PER_NODE) % NODE_COUNT]!;
    const time = START_SECONDS + index * SECONDS_PER_BLOCK;
    const signature = {
      signature: enclaveKey.sign(blockSigningDigest(block)),
      signer: enclaveKey.publicKey,
      signedAt: BigInt(time),
    };
    if (kind === undefined) return { signature, metadata: undefined };
    const label = `${kind} ${responderId} ${Math.floor((time + renewalOffset) / RENEWAL_SECONDS)}`;
    if (current?.label !== label)
      current = { label, evidence: createEvidence(kind, label, enclaveKey.publicKey) };
    const contents = { blockId: block.id, quorumSet, attestationEvidence: current.evidence, responderId };
    return {
      signature,
      metadata: {
        contents,
        nodeKey: messageKey.publicKey,
        signature: messageKey.sign(blockMetadataDigest(contents)),
      },
    };
  };
}

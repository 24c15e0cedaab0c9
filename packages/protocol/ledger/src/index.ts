// Evidence types are defined in `attestation` and re-exported here for compatibility.
export {
  type AttestationEvidence,
  type Collateral,
  type DcapEvidence,
  dcapEvidenceCodec,
  type EnclaveReportDataContents,
  type VerificationReport,
  verificationReportCodec,
} from "@mobilecoin-ts/attestation/evidence";
export { archiveAddress, decodePath, shownAddress } from "./archive-address.ts";
export {
  blockDataFromApi,
  decodeArchiveBlock,
  decodeArchiveBlocks,
  encodeArchiveBlock,
  encodeArchiveBlocks,
} from "./archive-block.ts";
export { type ArchiveAnswer, archiveFault, connectionFault, isDenied } from "./archive-fault.ts";
export {
  ArchiveFetcher,
  type ArchiveFetcherOptions,
  type FetchBytes,
  fetchOverHttp,
} from "./archive-fetcher.ts";
export { inOnePart, type OpenArchiveFile, openOverHttp } from "./archive-http.ts";
export type { MergedFiles } from "./archive-merged-file.ts";
export { archiveBlockPath, DEFAULT_MERGE_BUCKETS, mergedArchivePath } from "./archive-path.ts";
export { ArchiveRotation } from "./archive-rotation.ts";
export {
  BLOCK_ID_LENGTH,
  type Block,
  type BlockFields,
  blockCodec,
  blockDigest,
  blockIdOf,
  blockSigningDigest,
  blocksEqual,
  DEFAULT_ROOT_ELEMENT,
  isBlockIdValid,
  makeBlock,
  makeChildBlock,
  makeOriginBlock,
  NO_PARENT_ID,
} from "./block.ts";
export {
  type BlockContents,
  blockContentsCodec,
  blockContentsHash,
  keyImageCodec,
} from "./block-contents.ts";
export { type BlockData, blockDataCodec } from "./block-data.ts";
export {
  type BlockMetadata,
  type BlockMetadataContents,
  blockMetadataCodec,
  blockMetadataDigest,
  isBlockMetadataSignatureValid,
  requireBlockMetadata,
  signBlockMetadata,
} from "./block-metadata.ts";
export {
  type BlockSignature,
  blockSignatureCodec,
  blockSignatureTimeCodec,
  isBlockSignatureValid,
  signBlock,
} from "./block-signature.ts";
export { ChainCheck, type ChainVerdict, type ComparedLedger, type ComparedNode } from "./chain-check.ts";
export {
  LedgerError,
  type LedgerErrorArea,
  type LedgerErrorCodes,
  type LedgerErrorOptions,
} from "./error.ts";
export {
  blockContentsFromApi,
  blockFromApi,
  blockMetadataFromApi,
  blockSignatureFromApi,
  quorumSetFromApi,
} from "./from-api.ts";
export { LightClientVerifier, verifyBlockIdSignatures } from "./light-client.ts";
export {
  formatLightClientConfig,
  type HistoricalValidatorSet,
  type LightClientConfig,
  parseLightClientConfig,
  type TrustedValidatorSet,
} from "./light-client-config.ts";
export { MerkleFrontier, type MerkleNode } from "./merkle-frontier.ts";
export {
  type MerkleNodes,
  MerkleTree,
  proofOfMembership,
  pushLeaf,
  pushLeaves,
  rootElementOf,
  treeHeight,
} from "./merkle-tree.ts";
export {
  type BlockIndexRange,
  MetadataSigners,
  parseMetadataSigners,
  type ReadTextFile,
} from "./metadata-signers.ts";
export { newOriginBlock } from "./new-origin-block.ts";
export {
  isQuorumSetValid,
  type QuorumNode,
  type QuorumSet,
  type QuorumSetMember,
  quorumSetCodec,
  quorumSetToMetadata,
} from "./quorum-set.ts";
export {
  DEFAULT_SAMPLE_LEDGER_SEED,
  type SampleBlocksOptions,
  type SampleLedgerOptions,
  sampleBlocks,
  sampleLedger,
  testQuorumNode,
} from "./sample-ledger.ts";
export {
  type ChainHistory,
  type ChainSummary,
  ChainVerifier,
  type Repetition,
  type VerifyChainOptions,
  verifyChain,
} from "./verify-chain.ts";

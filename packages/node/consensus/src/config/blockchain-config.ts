import {
  type Digestible,
  d,
  digest32,
  ed25519Sign,
  ed25519VerifyStrict,
  hexToBytes,
  isValidSignerSet,
} from "@mobilecoin-ts/crypto";
import {
  type BlockVersion,
  type FeeMap,
  feeMapDigestible,
  type GovernorsMap,
  governorsMapDigest,
  governorsMapDigestible,
  MOB_TOKEN_ID,
  requireValidFeeMap,
  supports,
} from "@mobilecoin-ts/transaction";
import { ConsensusError } from "../error.ts";

/** The default minting trust root: the Ed25519 public key (32 bytes) that authorizes governors (04 section 2.14.1). */
export const DEFAULT_MINTING_TRUST_ROOT: Uint8Array = hexToBytes(
  "1f4fe69277ae2385e9ecd9dde5e42e9ea7907ef3982a63d9ce4118950b696e35",
);

/**
 * The private key of the default trust root (32 bytes). It is publicly known, so use it only for local networks and
 * tests (04 section 2.17).
 */
export const TEST_MINTING_TRUST_ROOT_SEED: Uint8Array = hexToBytes(
  "a80fdc86eefbd207184e15a8c5fa018b17409aacc07d2094b74ea734aafe7840",
);

/**
 * The configuration that all nodes of a network must share. Peers whose configurations differ cannot connect (04
 * section 2.14.1).
 */
export interface BlockchainConfig {
  readonly fees: FeeMap;
  readonly governors: GovernorsMap;
  /** The minting trust root's Ed25519 signature over the governors (64 bytes). */
  readonly governorsSignature?: Uint8Array | undefined;
  readonly blockVersion: BlockVersion;
}

const blockchainConfigDigestible: Digestible<BlockchainConfig> = d.struct<BlockchainConfig>(
  "BlockchainConfig",
  [
    ["fee_map", feeMapDigestible, { key: "fees" }],
    ["governors_map", governorsMapDigestible, { key: "governors" }],
    ["governors_signature", d.option(d.ed25519Signature)],
    ["block_version", d.newtype<BlockVersion>("BlockVersion", d.u32)],
  ],
);

/**
 * Returns the 32-byte digest of the configuration. Peer handshakes append it to responder ids as a dash followed by
 * lowercase hex.
 */
export function blockchainConfigDigest(config: BlockchainConfig): Uint8Array {
  return digest32("mc-blockchain-config", blockchainConfigDigestible, config);
}

/** Signs the governors with a minting trust root's private key (32 bytes) and returns the 64-byte signature. */
export function signGovernors(governors: GovernorsMap, trustRootSeed: Uint8Array): Uint8Array {
  return ed25519Sign(trustRootSeed, governorsMapDigest(governors));
}

/**
 * Returns whether `signature` is the trust root's signature over the governors.
 *
 * @param trustRoot The Ed25519 public key (32 bytes).
 */
export function verifyGovernorsSignature(
  governors: GovernorsMap,
  signature: Uint8Array,
  trustRoot: Uint8Array,
): boolean {
  return ed25519VerifyStrict(trustRoot, governorsMapDigest(governors), signature);
}

/**
 * Validates a configuration against the rules that the enclave enforces at startup (04 section 2.14.1).
 *
 * @param trustRoot The public key that must have signed the governors.
 * @throws TransactionError area `feeMap`: `InvalidFeeTooSmall`, `InvalidFeeNotDivisible`, `MissingFee`.
 * @throws ConsensusError `MobTokenNotAllowed`, `InvalidSignerSet`, `MissingGovernorsSignature`,
 * `InvalidGovernorsSignature`, `NestedMultiSigGovernorsNotSupported`
 */
export function validateBlockchainConfig(
  config: BlockchainConfig,
  trustRoot: Uint8Array = DEFAULT_MINTING_TRUST_ROOT,
): void {
  const { fees, governors, governorsSignature, blockVersion } = config;
  requireValidFeeMap(fees);
  if (governors.has(MOB_TOKEN_ID)) {
    throw new ConsensusError(
      "MobTokenNotAllowed",
      "token 0 cannot be minted, so it must not have governors; remove them",
    );
  }
  for (const [tokenId, signerSet] of governors) {
    if (!isValidSignerSet(signerSet)) {
      throw new ConsensusError(
        "InvalidSignerSet",
        `invalid governor threshold for token ${tokenId}: it must be between 1 and the number of governors`,
      );
    }
  }
  if (governors.size > 0) requireGovernorsSignature(governors, governorsSignature, trustRoot);
  if (supports(blockVersion, "nestedMultisigs")) return;
  for (const [tokenId, { multiSigners }] of governors) {
    if (multiSigners.length > 0) {
      throw new ConsensusError(
        "NestedMultiSigGovernorsNotSupported",
        `token ${tokenId} has nested governors, which block version ${blockVersion} does not support`,
      );
    }
  }
}

function requireGovernorsSignature(
  governors: GovernorsMap,
  signature: Uint8Array | undefined,
  trustRoot: Uint8Array,
): void {
  if (signature === undefined) {
    throw new ConsensusError(
      "MissingGovernorsSignature",
      "the governors are not signed by the minting trust root; sign them with mint-client sign-governors",
    );
  }
  if (!verifyGovernorsSignature(governors, signature, trustRoot)) {
    throw new ConsensusError(
      "InvalidGovernorsSignature",
      "invalid governors signature: it was not made by the minting trust root, or it covers different governors; sign them again",
    );
  }
}

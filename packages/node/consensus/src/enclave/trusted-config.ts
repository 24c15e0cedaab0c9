import { bytesToHex, checkEd25519PublicKey, d, digest32, hexToBytes } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import { type FeeMap, feeMapDigest } from "@mobilecoin-ts/transaction";
import {
  type BlockchainConfig,
  blockchainConfigDigest,
  DEFAULT_MINTING_TRUST_ROOT,
  validateBlockchainConfig,
} from "../config/blockchain-config.ts";
import type { EnclaveInit } from "../enclave-api/index.ts";
import type { RecipientKeys } from "../enclave-outputs.ts";
import { ConsensusError } from "../error.ts";
import type { BlockchainRules } from "../form-block.ts";

/** The fee recipient for networks that do not specify one (04 section 2.14.1). */
export const DEFAULT_FEE_RECIPIENT: RecipientKeys = {
  spendPublicKey: hexToBytes("26b507c63124a2f5e940b4fb89e4b2bb0a2078ed0c8e551ad59268b9646ec241"),
  viewPublicKey: hexToBytes("5222a1e9ae32d21c23114a5ce6bb39e0cb56aea350d4619d43b1207061b10346"),
};

/** The validated configuration that the enclave enforces after `init`. */
export interface TrustedConfig {
  readonly rules: BlockchainRules;
  readonly fees: FeeMap;
  /** The digest that `Tx.feeMapDigest` must match (32 bytes). */
  readonly feeMapDigest: Uint8Array;
  /** The minting trust root's Ed25519 public key (32 bytes). */
  readonly mintingTrustRoot: Uint8Array;
  /** The suffix appended to peer responder ids in handshakes, including the leading dash. */
  readonly peerIdSuffix: string;
}

/**
 * Validates the network rules that the host supplies, and returns the configuration to enforce (04 section 2.14.1).
 *
 * @throws ConsensusError `FeePublicAddress`, `ParseMintingTrustRootPublicKey`, and any error from
 * `validateBlockchainConfig`
 */
export function trustConfig(init: EnclaveInit): TrustedConfig {
  const {
    config,
    feeRecipient = DEFAULT_FEE_RECIPIENT,
    mintingTrustRoot = DEFAULT_MINTING_TRUST_ROOT,
  } = init;
  requireKeys(feeRecipient);
  requireTrustRoot(mintingTrustRoot);
  validateBlockchainConfig(config, mintingTrustRoot);
  const { blockVersion, fees, governors } = config;
  return {
    rules: { blockVersion, fees, governors, feeRecipient },
    fees,
    feeMapDigest: feeMapDigest(fees),
    mintingTrustRoot,
    peerIdSuffix: peerIdSuffix(config, feeRecipient, mintingTrustRoot),
  };
}

function requireKeys({ viewPublicKey, spendPublicKey }: RecipientKeys): void {
  for (const key of [viewPublicKey, spendPublicKey]) {
    if (Point.tryDecode(key) === undefined) {
      throw new ConsensusError(
        "FeePublicAddress",
        "invalid fee recipient: the view key and spend key must both be valid public keys",
      );
    }
  }
}

function requireTrustRoot(trustRoot: Uint8Array): void {
  try {
    checkEd25519PublicKey(trustRoot);
  } catch (cause) {
    throw new ConsensusError(
      "ParseMintingTrustRootPublicKey",
      "invalid minting trust root: expected an Ed25519 public key",
      cause,
    );
  }
}

interface Constants extends RecipientKeys {
  readonly mintingTrustRoot: Uint8Array;
}

const constantsDigestible = d.struct<Constants>("NetworkConstants", [
  ["fee_spend_public_key", d.bytes, { key: "spendPublicKey" }],
  ["fee_view_public_key", d.bytes, { key: "viewPublicKey" }],
  ["minting_trust_root", d.bytes],
]);

/**
 * Returns the responder id suffix, which contains the configuration digest. In the reference, the fee recipient and
 * trust root are compiled into the enclave, so changing them changes its measurement. Here, the host supplies them.
 * Non-default values therefore add a second digest to the suffix, so that the handshake fails between peers that use
 * different values.
 */
function peerIdSuffix(
  config: BlockchainConfig,
  recipient: RecipientKeys,
  mintingTrustRoot: Uint8Array,
): string {
  const digest = `-${bytesToHex(blockchainConfigDigest(config))}`;
  const constants = constantsKey(recipient, mintingTrustRoot);
  return constants === constantsKey(DEFAULT_FEE_RECIPIENT, DEFAULT_MINTING_TRUST_ROOT)
    ? digest
    : `${digest}-${constants}`;
}

function constantsKey(
  { spendPublicKey, viewPublicKey }: RecipientKeys,
  mintingTrustRoot: Uint8Array,
): string {
  const constants = { spendPublicKey, viewPublicKey, mintingTrustRoot };
  return bytesToHex(digest32("mc-network-constants", constantsDigestible, constants));
}

import { ed25519PublicKey } from "@mobilecoin-ts/crypto";
import { ReportCache } from "@mobilecoin-ts/enclave";
import { DEFAULT_MINTING_TRUST_ROOT } from "../../config/blockchain-config.ts";
import type { ConsensusNodeOptions } from "../node-options.ts";
import type { NodeIdentity } from "../services/client/options.ts";
import type { NodeParts } from "./node-parts.ts";

/**
 * Initializes the enclave, persists its sealed block signing key for the next start, and returns the node's identity.
 */
export async function initializeEnclave(options: ConsensusNodeOptions): Promise<NodeIdentity> {
  const { enclave, config, sealedKeyFile, peerResponderId, clientResponderId, feeRecipient } = options;
  const mintingTrustRoot = options.mintingTrustRoot ?? DEFAULT_MINTING_TRUST_ROOT;
  const { sealedBlockSigningKey, blockSigningKey } = await enclave.init({
    peerResponderId,
    clientResponderId,
    sealedBlockSigningKey: sealedKeyFile.read(),
    config,
    feeRecipient,
    mintingTrustRoot,
  });
  sealedKeyFile.write(sealedBlockSigningKey);
  return {
    mintingTrustRoot,
    blockSigningKey,
    messageSigningKey: ed25519PublicKey(options.messageSigningSeed),
    peerResponderId,
    clientResponderId,
  };
}

/** Obtains the enclave's attestation evidence, which peers and clients require, and keeps renewing it. */
export function startEvidenceRenewal({ options, clock, metrics, evidence }: NodeParts): Promise<ReportCache> {
  const { enclave, quoting, signal, logger } = options;
  return ReportCache.start({
    enclave,
    provider: quoting,
    onFailure: (error, pauseMs) =>
      logger.warn(
        { err: error, pauseMs },
        "failed to obtain new attestation evidence; retrying after a delay",
      ),
    ...(signal === undefined ? {} : { signal }),
    onEvidence: () => {
      evidence.renewed();
      metrics.gauge("enclave_attestation_evidence_timestamp", Math.floor(clock.now() / 1000));
    },
  });
}

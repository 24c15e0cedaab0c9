import { ed25519PublicKey } from "@mobilecoin-ts/crypto";
import { EnclaveError, ReportCache } from "@mobilecoin-ts/enclave";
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
  const { sealedBlockSigningKey, blockSigningKey } = await enclave
    .init({
      peerResponderId,
      clientResponderId,
      sealedBlockSigningKey: sealedKeyFile.read(),
      config,
      feeRecipient,
      mintingTrustRoot,
    })
    .catch((error: unknown) => {
      throw withFileName(error, sealedKeyFile.path);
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

/** Adds the file's name and advice to a failure to unseal, because the enclave does not know where its key is stored. */
function withFileName(error: unknown, path: string): unknown {
  if (!(error instanceof EnclaveError) || error.remote?.code !== "IntelSealing") return error;
  return new EnclaveError(
    error.code,
    `cannot unseal the block signing key in ${path}: it was sealed by another enclave, such as the reference's or another version, or on another machine; move the file aside, but not the .votes and .voted-* files next to it, and the node will generate a new key; keep the old file in case you go back`,
    { remote: error.remote },
  );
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
      metrics.gauge("enclave_attestation_evidence_timestamp", Math.floor(clock.timestamp() / 1000));
    },
  });
}

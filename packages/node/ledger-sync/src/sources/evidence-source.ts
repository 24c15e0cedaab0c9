import { createClient, type Transport } from "@connectrpc/connect";
import { type AttestationEvidence, AttestedClient, parseIasReportBody } from "@mobilecoin-ts/attestation";
import { AttestedApi } from "@mobilecoin-ts/wire/gen/attest_pb";

/** Requests the attestation evidence of a node's enclave. The result is not verified. */
export type EvidenceSource = (signal: AbortSignal) => Promise<AttestationEvidence>;

/**
 * Returns an evidence source that obtains the evidence as a wallet does: it starts an attested handshake, takes the
 * evidence from the first response, and abandons the channel (03 section 2.13.3). The caller must close the transport.
 *
 * @param responderId the node's client responder id (`host:port`).
 */
export function grpcEvidenceSource(responderId: string, transport: Transport): EvidenceSource {
  return async (signal) => {
    let shown: AttestationEvidence | undefined;
    const client = new AttestedClient({
      responderId,
      verify: (evidence) => {
        shown = evidence;
        // The evidence is verified later, so abort the handshake instead of opening a session.
        throw new Error("handshake aborted: only the evidence is needed");
      },
    });
    const { data } = await createClient(AttestedApi, transport).auth(
      { data: client.authRequest() },
      { signal },
    );
    try {
      client.processAuthResponse(data);
    } catch (error) {
      if (shown === undefined) throw error;
    }
    return shown!;
  };
}

/**
 * Returns the block-signing key that the evidence claims, without verifying it. The key is 32 bytes for a consensus
 * enclave.
 */
export function claimedSigner(evidence: AttestationEvidence): Uint8Array {
  return evidence.case === "dcapEvidence"
    ? (evidence.value.reportData?.customIdentity ?? new Uint8Array(0))
    : parseIasReportBody(evidence.value.httpBody).quote.reportBody.reportData.slice(32);
}

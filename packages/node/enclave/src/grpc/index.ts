export { attestPeer } from "./attest-peer.ts";
export { attestationRefusal } from "./attestation-status.ts";
export { addAttestedService, attestedAuth } from "./attested-service.ts";

export {
  type CollateralFiles,
  loadOrCreateDevelopmentAuthority,
  readAttestationEvidence,
  readAttestationRoot,
  readCollateral,
  readDevelopmentAuthority,
  saveDevelopmentAuthority,
} from "@mobilecoin-ts/attestation/files";

export { readAuthoritySpki } from "./fog-authority.ts";
export { readPublicKey, readSigningKey } from "./key-files.ts";
export { HEX_KEY, parseSignerKey, parseTrustRoot } from "./node-keys.ts";
export {
  describeFog,
  readIdentities,
  readRoot,
  readSignerIdentity,
  readVerifiedSigStruct,
  type TrustOptions,
  trustedFile,
} from "./trust-files.ts";

import { bytesToHex } from "@mobilecoin-ts/crypto";
import { sha256 } from "@noble/hashes/sha2.js";
import type { FogOfAddresses } from "./network.ts";

/** Returns a Fog's name for an error message. Two Fogs can share a URL, so it includes the root key's fingerprint. */
export function formatFog({ reportUrl, reportId, authoritySpki }: FogOfAddresses): string {
  if (reportUrl === "") return "no Fog";
  const report = reportId === "" ? "" : `, report id ${JSON.stringify(reportId)}`;
  return `${reportUrl} (root key ${bytesToHex(sha256(authoritySpki)).slice(0, 16)}${report})`;
}

import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { sha256 } from "@noble/hashes/sha2.js";
import type { FogOfAddresses } from "./network.ts";

/** The Fog fields of an address that does not use Fog. */
export const NO_FOG: FogOfAddresses = { reportUrl: "", reportId: "", authoritySpki: new Uint8Array(0) };

/** Returns whether one Fog service serves both addresses. Its URL can have several spellings, which give different addresses. */
export function isSameFogService(a: FogOfAddresses, b: FogOfAddresses): boolean {
  if (!equalBytes(a.authoritySpki, b.authoritySpki) || a.reportId !== b.reportId) return false;
  return findReportHost(a) === findReportHost(b);
}

function findReportHost({ reportUrl }: FogOfAddresses): string {
  try {
    return new ServiceUri("fogReport", reportUrl).address.toLowerCase();
  } catch {
    // A stored account may have an invalid URL, which then matches only itself.
    return reportUrl;
  }
}

/** Returns a Fog's name for an error message. Two Fogs can share a URL, so it includes the root key's fingerprint. */
export function formatFog({ reportUrl, reportId, authoritySpki }: FogOfAddresses): string {
  if (reportUrl === "") return "no Fog";
  const report = reportId === "" ? "" : `, report id ${JSON.stringify(reportId)}`;
  return `${reportUrl} (root key ${bytesToHex(sha256(authoritySpki)).slice(0, 16)}${report})`;
}

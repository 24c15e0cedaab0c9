import { FIRST_SAFE_NODE } from "../health/node-release.ts";
import type { Findings } from "./findings.ts";

/** Warns if a server's Node.js has a known remote crash. @param version Its version, with or without a leading `v`. */
export function checkNodeRelease(findings: Findings, about: string, version: string): void {
  const release = /^v?(\d+\.\d+\.\d+)/.exec(version)?.[1];
  if (release === undefined || release.localeCompare(FIRST_SAFE_NODE, "en", { numeric: true }) >= 0) return;
  findings.warning(
    about,
    `Node.js ${release} lets any client crash a TLS or HTTP/2 server`,
    `install the latest Node.js 26, at least ${FIRST_SAFE_NODE}, and restart the server`,
  );
}

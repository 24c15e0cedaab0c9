/**
 * The first release of Node.js 26 in which a client cannot crash a TLS server (CVE-2026-126051) or an HTTP/2 server
 * (CVE-2026-123863). Earlier releases still run everything, so only operators' checks use this. `npm run generate`
 * copies it to the Fog playbook.
 */
export const FIRST_SAFE_NODE = "26.13.1";

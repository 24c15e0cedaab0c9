export { MAX_OUTPUT_CAPACITY } from "./calls/index.ts";
export { planOutputManifest } from "./server/ledger-server.ts";

/** The servers that the devnet starts in its own process, without a supervisor. */
export { IngestSlots } from "./keys/ingest-slots.ts";
export { startPublicPort } from "./ports/public-port.ts";
export { createLoopbackUri, startLedger, startReport, startView } from "./servers/client-servers.ts";
export { PollPacer } from "./servers/poll-pacer.ts";

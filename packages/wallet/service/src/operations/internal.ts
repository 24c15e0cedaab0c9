export { createKeyedClient } from "../api/mobilecoind/keyed-client.ts";
export { requireApiKey } from "../guard/startup-key.ts";
export { startLedgerService } from "./startup/start-ledger-service.ts";
export { StoreCheck } from "./startup/store-check.ts";

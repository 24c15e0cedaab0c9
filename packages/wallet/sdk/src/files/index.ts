export { requireStoreName } from "../store/store.ts";
export { fileStore } from "./file-store.ts";
export { connectLedger, LedgerConnection } from "./ledger-connection.ts";
export { lmdbStore } from "./lmdb-store.ts";
export { nodeThreads } from "./node-threads.ts";
export { StoreAccess } from "./store-access.ts";
export { fillLmdbStore, readLmdbStore, type StoredRecord } from "./store-copy.ts";
export { threadSigner } from "./thread-signer.ts";

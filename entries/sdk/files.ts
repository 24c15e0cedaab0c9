export {
  connectLedger,
  fileStore,
  fillLmdbStore,
  LedgerConnection,
  lmdbStore,
  nodeThreads,
  readLmdbStore,
  requireStoreName,
  StoreAccess,
  type StoredRecord,
  threadSigner,
} from "@mobilecoin-ts/sdk/files";

export type {
  BlockProvider,
  BlockTimestamp,
  ProvenTxOut,
  ProvidedBlock,
  ProvidedBlocks,
  TxOutLocation,
  TxOutLocations,
} from "./block-provider.ts";
export { BlockProviderError } from "./error.ts";
export { ledgerBlocks, openLedgerBlocks } from "./ledger-blocks.ts";
export { mobilecoindBlocks } from "./mobilecoind-blocks.ts";
export { pollTimestamp } from "./poll-timestamp.ts";
export { signatureTimestamps, watcherTimestamps } from "./timestamps.ts";

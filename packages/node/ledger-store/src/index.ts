export { nextBlockOnDisk, openArchiveFileOnDisk } from "./archive-disk.ts";
export { convertLedgerToReference } from "./convert-to-reference.ts";
export { type ConversionOptions, createDatabase } from "./create-database.ts";
export { explainFailedWrite } from "./disk-space.ts";
export { type Environment, hasEnvironment, openEnvironment } from "./environment.ts";
export { exportArchive } from "./export-archive.ts";
export { LEDGER_FORMAT_VERSION } from "./format-version.ts";
export { importArchive, openArchives } from "./import-archive.ts";
export {
  type AppendListener,
  LedgerStore,
  type OpenLedgerOptions,
} from "./ledger-store.ts";
export { mergedArchiveOf, mergedArchiveParts } from "./merged-archive.ts";
export { OldDataFile } from "./old-data-file.ts";
export { copyOriginLedger } from "./origin-ledger.ts";
export { readArchiveFiles } from "./read-archive-files.ts";
export type { ActiveMintConfig, ActiveMintConfigs } from "./stored-records.ts";
export { SpilledHistory } from "./verify/spilled-history.ts";
export { blocksOf, verifyLedger } from "./verify/verify-ledger.ts";
export { verifyLedgerFolder } from "./verify/verify-ledger-directory.ts";
export { isLedgerInUse } from "./writer-lock.ts";

import { utf8 } from "@mobilecoin-ts/crypto";
import { storeError } from "./store-error.ts";
import { metadataVersionCodec } from "./stored-records.ts";

/** The number that identifies the reference's table formats (03 section 2.9.4), which version 1 ledgers also have. */
export const LEDGER_FORMAT_VERSION = 20_220_921n;

/** Version 1 has exactly the reference's tables. Version 2 stores the repeated parts of block metadata once. */
export type FormatVersion = 1 | 2;

/** The format of new ledgers. */
export const LATEST_FORMAT: FormatVersion = 2;

/** The key of the version record in the `metadata` table. */
export const VERSION_KEY: Uint8Array = utf8("version");

/** The reference numbers its formats by date, so smaller numbers are this project's. */
const FIRST_DATE = 20_000_000n;

export function encodeFormatVersion(version: FormatVersion, creator = "mobilecoin-ts"): Uint8Array {
  return metadataVersionCodec.encode({
    databaseFormatVersion: version === 1 ? LEDGER_FORMAT_VERSION : BigInt(version),
    createdByCrateVersion: creator,
  });
}

/** Returns the version in a version record. @throws LedgerError `VersionIncompatible` if it is not supported. */
export function decodeFormatVersion(record: Uint8Array): FormatVersion {
  const found = metadataVersionCodec.decode(record).databaseFormatVersion;
  if (found === LEDGER_FORMAT_VERSION) return 1;
  if (found === 2n) return 2;
  const isNewer = found > LATEST_FORMAT && found < FIRST_DATE;
  throw storeError(
    "VersionIncompatible",
    isNewer
      ? `the ledger has format version ${found}, but this release supports versions up to ${LATEST_FORMAT}; upgrade mobilecoin-ts`
      : `the ledger has format version ${found}, but ${LEDGER_FORMAT_VERSION} or ${LATEST_FORMAT} is required; rebuild it from an archive in a new directory with: mobilecoin ledger import`,
    { found, required: isNewer ? BigInt(LATEST_FORMAT) : LEDGER_FORMAT_VERSION },
  );
}

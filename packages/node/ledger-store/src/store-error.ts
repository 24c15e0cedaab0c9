import { LedgerError, type LedgerErrorCodes } from "@mobilecoin-ts/ledger";

export function storeError(
  code: LedgerErrorCodes["store"],
  text: string,
  data: Readonly<Record<string, number | bigint | string>> = {},
): LedgerError<"store"> {
  return new LedgerError("store", code, text, { data });
}

export function corruptBlockError(index: bigint, reason: string): LedgerError<"store"> {
  return storeError("Corrupt", `the ledger is corrupt at block ${index}: ${reason}`, { index });
}

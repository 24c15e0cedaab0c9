import { LedgerError, type LedgerErrorCodes } from "@mobilecoin-ts/ledger";

export function storeError(
  code: LedgerErrorCodes["store"],
  text: string,
  data: Readonly<Record<string, number | bigint | string>> = {},
): LedgerError<"store"> {
  return new LedgerError("store", code, text, { data });
}

/** Reads the error codes from the interfaces that define each code's `data`, and from the service's descriptions. */
import ts from "typescript";
import { CLIENT_ERRORS } from "../../packages/wallet/client/src/service/error-codes.ts";
import { RPC_ERRORS } from "../../packages/wallet/service/src/api/json-rpc/error.ts";
import { ROUTE_ERRORS } from "../../packages/wallet/service/src/api/rest/page-error.ts";
import { type Docstring, readDocstring } from "./docstrings.ts";
import { checker, EXPORTED_NAMES } from "./program.ts";
import { formatType } from "./type-text.ts";

export interface ErrorCode {
  readonly code: string;
  /** The anchor of the code's row in `errors.md`. */
  readonly anchor: string;
  readonly docstring: Docstring;
  readonly dataType: string;
}

export const SDK_CODES = readCodes("SdkError");
export const ACCOUNT_CODES = readCodes("AccountError");
export const SERVICE_CODES = Object.entries({ ...ROUTE_ERRORS, ...RPC_ERRORS, ...CLIENT_ERRORS })
  .toSorted(([a], [b]) => a.localeCompare(b, "en"))
  .map(([code, description]) => ({ code, anchor: `ServiceClientError-${code}`.toLowerCase(), description }));

/** Returns the anchor of an error code, or undefined if it is not one. Several classes may have the same code. */
export function findErrorAnchor(name: string, prefersAccount: boolean): string | undefined {
  const codes = prefersAccount ? [...ACCOUNT_CODES, ...SDK_CODES] : [...SDK_CODES, ...ACCOUNT_CODES];
  return [...codes, ...SERVICE_CODES].find(({ code }) => code === name)?.anchor;
}

function readCodes(error: string): readonly ErrorCode[] {
  const data = EXPORTED_NAMES.find(({ name }) => name === `${error}Data`)?.symbol;
  if (data === undefined) throw new Error(`no entry point exports ${error}Data`);
  return checker
    .getDeclaredTypeOfSymbol(data)
    .getProperties()
    .toSorted((a, b) => a.name.localeCompare(b.name, "en"))
    .map((code) => ({
      code: code.name,
      anchor: `${error}-${code.name}`.toLowerCase(),
      docstring: readDocstring(code),
      dataType: formatType(
        checker.getTypeOfSymbol(code),
        code.declarations?.find(ts.isPropertySignature)?.type,
      ),
    }));
}

/** Reads the error codes from the interfaces that define each code's `data`. */
import ts from "typescript";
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

/** Returns the anchor of an error code, or undefined if it is not one. Both classes may have the same code. */
export function findErrorAnchor(name: string, prefersAccount: boolean): string | undefined {
  const codes = prefersAccount ? [...ACCOUNT_CODES, ...SDK_CODES] : [...SDK_CODES, ...ACCOUNT_CODES];
  return codes.find(({ code }) => code === name)?.anchor;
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

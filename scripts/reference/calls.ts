/** Describes functions, methods and constructors. */
import ts from "typescript";
import { splitUnion } from "./data-objects.ts";
import { type Docstring, describe, findTags, readDocstring, splitFirstSentence } from "./docstrings.ts";
import { expandType, type Field } from "./fields.ts";
import { checker, isPublic, locate } from "./program.ts";
import { abbreviate, formatType, removeUndefined } from "./type-text.ts";

interface Parameter extends Field {
  /** The fields of an options object. */
  readonly fields: readonly Field[];
}

export interface Signature {
  readonly docstring: Docstring;
  readonly parameters: readonly Parameter[];
  readonly result: string;
  /** The fields of a result whose type has no section. */
  readonly resultFields: readonly Field[];
}

/**
 * The parameters that a caller writes as an object literal. Their exported types are expanded in the call's table, except
 * for the service's `RequestOptions`, which every call accepts.
 */
const LITERAL_TYPES = /((?<!\bRequest)Options|Query|Position|Goal|Payee|WithdrawalRequest)\b/;

/** Returns the description of each overload. An overload without a docstring uses that of `symbol`. */
export function readSignatures(
  signatures: readonly ts.Signature[],
  symbol?: ts.Symbol,
): readonly Signature[] {
  return signatures.map((signature) => {
    const own = readDocstring(signature);
    const docstring = symbol !== undefined && describe(own) === "" ? readDocstring(symbol) : own;
    const type = signature.getReturnType();
    const node = signature.declaration?.type;
    const resultFields = expandType(type, false);
    return {
      docstring,
      parameters: signature.parameters.map((parameter) => readParameter(parameter, docstring)),
      result:
        resultFields.length > 0
          ? abbreviate(formatType(type), type)
          : formatType(type, node && ts.isTypeNode(node) ? node : undefined),
      resultFields,
    };
  });
}

function readParameter(symbol: ts.Symbol, docstring: Docstring): Parameter {
  const node = symbol.declarations?.find(ts.isParameter);
  const declared = checker.getTypeOfSymbol(symbol);
  const type = checker.getBaseConstraintOfType(declared) ?? declared;
  const name = node === undefined || ts.isIdentifier(node.name) ? symbol.name : "options";
  const text = splitUnion(declared).some(({ flags }) => flags & ts.TypeFlags.Instantiable)
    ? formatType(type)
    : formatType(declared, node?.type);
  const fields = expandType(type, LITERAL_TYPES.test(text));
  const isOptional =
    node !== undefined && (checker.isOptionalParameter(node) || node.dotDotDotToken !== undefined);
  const shown = fields.length > 0 ? abbreviate(text, type) : text;

  const tag = findTags(docstring, "param").find((one) => one.split(/\s/, 1)[0] === name);
  const present = checker.getNonNullableType(type);
  const named = present.aliasSymbol ?? present.getSymbol();
  const [ofType] = splitFirstSentence(named && isPublic(named) ? readDocstring(named).text : "");
  return {
    name: `${node?.dotDotDotToken ? "..." : ""}${name}`,
    type: isOptional ? removeUndefined(shown) : shown,
    isOptional,
    description: tag?.slice(name.length).replace(/^\s*(- )?/, "") || (fields.length > 0 ? "" : ofType),
    location: locate(node),
    fields,
  };
}

import { type Document, type DocumentPath, describePath, ShapeError } from "./document.ts";
import { DocumentError, describeAt } from "./error.ts";
import { type ParseOptions, parseJson, placeInJson } from "./json/parse-json.ts";
import type { LineAndColumn } from "./place.ts";
import type { Shape } from "./shape.ts";
import { parseToml, placeInToml } from "./toml.ts";
import { unknownNames } from "./unknown-names.ts";

interface Format {
  readonly parse: (text: string, options: ParseOptions) => Document;
  readonly placeOf: (text: string, path: DocumentPath) => Partial<LineAndColumn>;
}

const JSON_FORMAT: Format = { parse: parseJson, placeOf: placeInJson };
const TOML_FORMAT: Format = { parse: parseToml, placeOf: placeInToml };

/**
 * Parses JSON and validates it against a schema.
 * @throws DocumentError `Malformed`, `InvalidField` or `LimitExceeded`, with the location.
 */
export function readJson<T>(text: string, shape: Shape<T>, options: ParseOptions = {}): T {
  return read(JSON_FORMAT, text, shape, options);
}

/**
 * Parses TOML and validates it against a schema.
 * @throws DocumentError `Malformed`, `InvalidField` or `LimitExceeded`, with the location.
 */
export function readToml<T>(text: string, shape: Shape<T>, options: ParseOptions = {}): T {
  return read(TOML_FORMAT, text, shape, options);
}

function read<T>(format: Format, text: string, shape: Shape<T>, options: ParseOptions): T {
  const { name, onWarning, strict = false } = options;
  const document = format.parse(text, options);
  const placeOf = (path: DocumentPath) => ({ name, ...format.placeOf(text, path) });
  let value: T;
  try {
    value = shape.read(document);
  } catch (error) {
    if (!(error instanceof ShapeError)) throw error;
    const place = { ...placeOf(error.path), field: describePath(error.path) };
    throw new DocumentError(error.code, error.reason, place, error.cause);
  }
  if (onWarning === undefined && !strict) return value;
  for (const { path, fault, advice } of unknownNames(document, shape.write(value), !strict)) {
    if (strict) {
      const place = { ...placeOf(path), field: describePath(path) };
      throw new DocumentError("InvalidField", `${fault}${advice}`, place);
    }
    onWarning?.(describeAt(placeOf(path), `${fault} and is ignored${advice}`));
  }
  return value;
}

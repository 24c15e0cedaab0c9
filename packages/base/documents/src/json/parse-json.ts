import type { Document, DocumentPath } from "../document.ts";
import { DocumentError } from "../error.ts";
import { type LineAndColumn, positionAt } from "../position.ts";
import { JsonReader } from "./json-reader.ts";

/** The maximum input length, in characters. */
const MAX_JSON_LENGTH = 64 * 1024 * 1024;

export interface ParseOptions {
  /** The name to use in error messages, usually the file name. */
  readonly name?: string | undefined;
  /** Called for input that is accepted but is probably a mistake: duplicate keys and unknown keys. */
  readonly onWarning?: ((warning: string) => void) | undefined;
  /**
   * Whether to reject duplicate and unknown keys. Use this for files in which a misspelled key would disable a check.
   */
  readonly strict?: boolean | undefined;
}

/**
 * Parses JSON without losing integer precision, which matters because amounts and token IDs are 64-bit. If a key
 * appears twice, the last value wins, unless `strict` is set.
 *
 * @throws DocumentError `Malformed` or `LimitExceeded`, with the line and column.
 */
export function parseJson(text: string, options: ParseOptions = {}): Document {
  const { name, onWarning, strict } = options;
  if (text.length > MAX_JSON_LENGTH) {
    const reason = `the JSON input is too long: ${text.length} characters (the maximum is ${MAX_JSON_LENGTH})`;
    throw new DocumentError("LimitExceeded", reason, { name });
  }
  return new JsonReader(text, { name, onWarning, strict }).read();
}

/**
 * Returns the position of the value at `path`, or of its nearest existing ancestor. For an object member, this is the
 * position of its key.
 */
export function positionInJson(text: string, path: DocumentPath): LineAndColumn {
  let found = 0;
  let matched = 0;
  const visit = (visited: DocumentPath, offset: number): void => {
    const isAncestor = visited.length >= matched && visited.every((step, i) => step === path[i]);
    if (isAncestor) [found, matched] = [offset, visited.length];
  };
  new JsonReader(text, { visit }).read();
  return positionAt(text, found);
}

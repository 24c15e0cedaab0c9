import type { IncomingMessage } from "node:http";
import { type Document, DocumentError, parseJson, UNREADABLE } from "@mobilecoin-ts/documents";
import { HttpError } from "./http-error.ts";
import { checkJsonLimits } from "./json-limits.ts";
import { readText, requireJsonType } from "./read-body.ts";

export interface JsonLimits {
  readonly maxBytes: number;
  /**
   * The maximum total number of objects, arrays and strings, and the maximum length of one array. Defaults to 100,000.
   */
  readonly maxElements?: number;
}

/**
 * Reads a JSON request body for `validate`. Authenticate the caller first.
 *
 * @throws HttpError if `requireJsonType`, `readText` or `parseJsonDocument` rejects the request.
 */
export async function readJson(request: IncomingMessage, limits: JsonLimits): Promise<unknown> {
  requireJsonType(request);
  return plainJson(parseJsonDocument(await readText(request, limits.maxBytes), limits.maxElements));
}

/**
 * Parses untrusted JSON, preserving every digit of its integers.
 *
 * @throws HttpError `InvalidJson` for a syntax error, or if a limit on depth, element count or number length is exceeded
 */
export function parseJsonDocument(text: string, maxElements = 100_000): Document {
  checkJsonLimits(text, maxElements);
  try {
    return parseJson(text);
  } catch (error) {
    if (!(error instanceof DocumentError)) throw error;
    throw new HttpError("InvalidJson", `the request body is not valid JSON: ${error.message}`);
  }
}

/** Converts a document to plain objects and arrays. Integers beyond 2^53-1 stay `bigint`, and numbers that are not integers become NaN. */
export function plainJson(document: Document): unknown {
  if (document === UNREADABLE) return Number.NaN;
  if (Array.isArray(document)) return document.map(plainJson);
  if (!(document instanceof Map)) return document;
  return Object.fromEntries(Array.from(document, ([name, member]) => [name, plainJson(member)]));
}

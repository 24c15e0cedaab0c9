/**
 * A webhook's custom headers carry its receiver's credentials. No error quotes a value, or a name that the operator
 * chose, because a mistake can put the credential there too.
 */
import { record, text } from "@mobilecoin-ts/documents";
import { z } from "zod";
import { membersOf } from "../../shared/unknown-fields.ts";
import { documentedAs } from "../../shared/values/json-schema.ts";

export type CustomHeaders = ReadonlyMap<string, string>;

const MAX_HEADERS = 20;
/** The maximum total length of the names and values. Common servers accept no longer header than this. */
const MAX_LENGTH = 8_000;

/** A field name as RFC 9110 defines it. */
const NAME = /^[\w!#$%&'*+.^`|~-]+$/;
const VALUE = /^ *[!-~][ -~]*$/;
/** The headers that the service sets, and those that control the connection. Some servers treat "_" as "-". */
const RESERVED =
  /^(?:(?:webhook|content|proxy)[-_]|(?:host|user[-_]agent|connection|keep[-_]alive|te|trailer|transfer[-_]encoding|upgrade|expect)$)/i;

/** The schema of the headers in a request. */
export const customHeaders = documentedAs(
  z.unknown().transform((value, context): CustomHeaders => {
    const result = parseHeaders(membersOf(value));
    if (typeof result !== "string") return result;
    context.addIssue({ code: "custom", message: result });
    return z.NEVER;
  }),
  z.record(z.string(), z.string()).meta({ maxProperties: MAX_HEADERS }),
);

/** The stored headers of all webhooks, by webhook id. */
export const storedHeaders = record(record(text));

/** Returns the headers, or the reason why they are invalid. */
function parseHeaders(members: ReadonlyMap<string, unknown> | undefined): CustomHeaders | string {
  if (members === undefined) return "must be an object of header names and values";
  if (members.size > MAX_HEADERS) return `must have at most ${MAX_HEADERS} entries, got ${members.size}`;

  const headers = new Map<string, string>();
  let length = 0;
  for (const [name, value] of members) {
    const entry = `entry ${headers.size + 1}`;
    if (!NAME.test(name)) return `${entry} must have a header name, without spaces or a colon`;
    const reserved = RESERVED.exec(name)?.[0].toLowerCase().replace(/[-_]$/, "-*");
    if (reserved !== undefined) return `${entry} must not set ${reserved}, which the service controls`;
    if (headers.has(name.toLowerCase())) return `${entry} must not repeat the name of an earlier entry`;
    if (typeof value !== "string" || !VALUE.test(value))
      return `${entry} must have a value of printable ASCII characters, without line breaks`;
    headers.set(name.toLowerCase(), value);
    length += name.length + value.length;
  }
  return length > MAX_LENGTH ? `must have at most ${MAX_LENGTH} characters in total, got ${length}` : headers;
}

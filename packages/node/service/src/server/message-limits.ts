/**
 * Decoding creates an object for every protobuf field and JSON value before any interceptor runs, so 4 MiB of empty fields would take
 * hundreds of megabytes and block the process for seconds. These checks count the elements first, without allocating them.
 */
import type { IncomingHttpHeaders } from "node:http";
import { BinaryReader } from "@bufbuild/protobuf/wire";
import { Code, ConnectError } from "@connectrpc/connect";
import { HttpError } from "../http/http-error.ts";
import { checkJsonLimits } from "../http/json-limits.ts";

/**
 * The maximum number of elements in a message. A request of 4 MiB holds about 120,000 hashes or key images, which are
 * the smallest repeated values in any API.
 */
const MAX_ELEMENTS = 200_000;
/** The size below which messages are not checked. They are cheap to decode regardless of their content. */
const MIN_CHECKED_BYTES = 64 * 1024;
/** The size of an envelope header: a flag byte and a 32-bit length. */
const ENVELOPE_BYTES = 5;

/** Checks a complete, uncompressed message. Syntax errors are left to the decoder. @throws ConnectError RESOURCE_EXHAUSTED */
export function checkMessageLimits(message: Uint8Array, headers: IncomingHttpHeaders): void {
  if (message.length < MIN_CHECKED_BYTES) return;
  // A content type can mention both JSON and protobuf, so skip a format's check only if the type is unambiguous.
  const type = headers["content-type"] ?? "";
  if (/json/i.test(type)) checkJson(message);
  if (!/^application\/(?:[\w-]+\+)?json\b/i.test(type) && hasTooManyFields(message))
    throw new ConnectError(`the message has more than ${MAX_ELEMENTS} fields`, Code.ResourceExhausted);
}

function checkJson({ buffer, byteOffset, length }: Uint8Array): void {
  try {
    checkJsonLimits(Buffer.from(buffer, byteOffset, length).toString("latin1"), MAX_ELEMENTS);
  } catch (error) {
    throw error instanceof HttpError ? new ConnectError(error.message, Code.ResourceExhausted) : error;
  }
}

function hasTooManyFields(message: Uint8Array): boolean {
  const reader = new BinaryReader(message);
  try {
    for (let count = 0; reader.pos < reader.len; count++) {
      if (count === MAX_ELEMENTS) return true;
      const [number, wireType] = reader.tag();
      reader.skip(wireType, number);
    }
  } catch {
    // The decoder stops at the same malformed field and reports it.
  }
  return false;
}

/** Forwards a request body to the decoder, checking each uncompressed message before the decoder receives all of it. */
export function checkedBody(
  body: AsyncIterable<Uint8Array>,
  headers: IncomingHttpHeaders,
): AsyncIterable<Uint8Array> {
  if (/^application\/(?:grpc|connect\+)/i.test(headers["content-type"] ?? ""))
    return checkedEnvelopes(body, headers);
  return /gzip|deflate/.test(headers["content-encoding"] ?? "") ? body : checkedMessage(body, headers);
}

async function* checkedMessage(body: AsyncIterable<Uint8Array>, headers: IncomingHttpHeaders) {
  const chunks: Uint8Array[] = [];
  for await (const chunk of body) {
    chunks.push(chunk);
    yield chunk;
  }
  checkMessageLimits(Buffer.concat(chunks), headers);
}

async function* checkedEnvelopes(body: AsyncIterable<Uint8Array>, headers: IncomingHttpHeaders) {
  let chunks: Uint8Array[] = [];
  let length = 0;
  let needed = ENVELOPE_BYTES;
  for await (const chunk of body) {
    chunks.push(chunk);
    length += chunk.length;
    if (length >= needed) {
      let rest = Buffer.concat(chunks);
      for (needed = envelopeLength(rest); rest.length >= needed; needed = envelopeLength(rest)) {
        const isCompressed = (rest.readUInt8(0) & 1) === 1;
        if (!isCompressed) checkMessageLimits(rest.subarray(ENVELOPE_BYTES, needed), headers);
        rest = rest.subarray(needed);
      }
      chunks = [rest];
      length = rest.length;
    }
    yield chunk;
  }
}

/**
 * Returns the length of the first envelope, including its message. If the envelope header is incomplete, returns the
 * header length.
 */
function envelopeLength(bytes: Buffer): number {
  return ENVELOPE_BYTES + (bytes.length < ENVELOPE_BYTES ? 0 : bytes.readUInt32BE(1));
}

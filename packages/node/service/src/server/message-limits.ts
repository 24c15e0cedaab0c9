/**
 * Decoding creates an object for every protobuf field and JSON value before any interceptor runs, so 4 MiB of empty fields would take
 * hundreds of megabytes and block the process for seconds. These checks count the elements first, without allocating them.
 */
import type { DescMethod } from "@bufbuild/protobuf";
import { Code, ConnectError } from "@connectrpc/connect";
import {
  assertByteStreamRequest,
  type UniversalHandler,
  type UniversalServerRequest,
} from "@connectrpc/connect/protocol";
import { DEFAULT_LIMIT, findDeclaredMethod } from "@mobilecoin-ts/wire/limits";
import { checkFields } from "../check-fields.ts";
import { HttpError } from "../http/http-error.ts";
import { checkJsonLimits } from "../http/json-limits.ts";
import { isCompressed, observingDecompression } from "./request-encodings.ts";

/**
 * The maximum number of elements in a JSON message. A request of 4 MiB holds about 120,000 hashes or key images, which are
 * the smallest repeated values in any API.
 */
const MAX_ELEMENTS = 200_000;
/** The size below which JSON messages are not checked. They are cheap to decode regardless of their content. */
const MIN_CHECKED_BYTES = 64 * 1024;
/** The size of an envelope header: a flag byte and a 32-bit length. */
const ENVELOPE_BYTES = 5;

type Check = (message: Uint8Array) => void;

/** Checks a complete, uncompressed binary request. @throws ConnectError RESOURCE_EXHAUSTED */
export function checkRequestFields(method: DescMethod, message: Uint8Array): void {
  checkFields(findDeclaredMethod(method).input, message, DEFAULT_LIMIT);
}

/**
 * Wraps one of the library's handlers, so that each message is checked before the handler decodes it. The checks use the
 * headers that the handler receives, because a gateway call's original headers can name another format or compression.
 *
 * @param onDecompressed receives the size of each decompressed message.
 */
export function withMessageLimits(
  handler: UniversalHandler,
  onDecompressed: (bytes: number) => void,
): UniversalHandler {
  const handle = (request: UniversalServerRequest) => {
    assertByteStreamRequest(request);
    const { header } = request;
    const isJson = /^application\/(?:[\w-]+\+)?json\b/i.test(header.get("content-type") ?? "");
    const check: Check = isJson ? checkJson : (message) => checkRequestFields(handler.method, message);
    const respond = () => handler({ ...request, body: checkedBody(request.body, header, check) });
    if (!isCompressed((name) => header.has(name))) return respond();
    return observingDecompression((message) => {
      onDecompressed(message.length);
      check(message);
    }, respond);
  };
  return Object.assign(handle, handler);
}

function checkJson({ buffer, byteOffset, length }: Uint8Array): void {
  if (length < MIN_CHECKED_BYTES) return;
  try {
    checkJsonLimits(Buffer.from(buffer, byteOffset, length).toString("latin1"), MAX_ELEMENTS);
  } catch (error) {
    throw error instanceof HttpError ? new ConnectError(error.message, Code.ResourceExhausted) : error;
  }
}

/** Forwards a request body to the decoder, checking each uncompressed message before the decoder receives all of it. */
function checkedBody(
  body: AsyncIterable<Uint8Array>,
  header: Headers,
  check: Check,
): AsyncIterable<Uint8Array> {
  if (/^application\/(?:grpc|connect\+)/i.test(header.get("content-type") ?? ""))
    return checkedEnvelopes(body, check);
  return /gzip|deflate/.test(header.get("content-encoding") ?? "") ? body : checkedMessage(body, check);
}

async function* checkedMessage(body: AsyncIterable<Uint8Array>, check: Check) {
  const chunks: Uint8Array[] = [];
  for await (const chunk of body) {
    chunks.push(chunk);
    yield chunk;
  }
  check(Buffer.concat(chunks));
}

async function* checkedEnvelopes(body: AsyncIterable<Uint8Array>, check: Check) {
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
        if (!isCompressed) check(rest.subarray(ENVELOPE_BYTES, needed));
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

import { concat, utf8 } from "@mobilecoin-ts/crypto";
import { EnclaveError } from "./error.ts";

/** The frame kinds, which are the same on every transport. */
export const FRAME_KINDS = {
  /** Host to enclave: the startup settings. */
  start: 1,
  /** Host to enclave: a named call. */
  call: 2,
  /** Enclave to host: the enclave is ready to accept calls. */
  ready: 3,
  /** Enclave to host: the result of a call. */
  result: 4,
  /** Enclave to host: the reason that a call failed. */
  failure: 5,
  /** Enclave to host: a log line. The frame name holds the log level. */
  log: 6,
  /** Host to enclave: a request for the quote of the latest report. */
  quote: 7,
} as const;

export type FrameKind = keyof typeof FRAME_KINDS;

/** A message that crosses the enclave boundary. */
export interface Frame {
  readonly kind: FrameKind;
  /** The id that matches a result to its call, or 0 if the frame does not belong to a call. */
  readonly id: number;
  /** The name of the call, or the level of a log line. */
  readonly name: string;
  readonly payload: Uint8Array;
}

/** The header size: kind (1 byte), id (4 bytes, little-endian) and name length (1 byte). */
const HEADER_LENGTH = 6;
const MAX_NAME = 255;

const KIND_NAMES: ReadonlyMap<number, FrameKind> = new Map(
  Object.entries(FRAME_KINDS).map(([name, value]) => [value, name as FrameKind]),
);

const decoder = new TextDecoder("utf-8", { fatal: true });

/** Encodes a frame as its header, name and payload. */
export function encodeFrame({ kind, id, name, payload }: Frame): Uint8Array {
  const nameBytes = utf8(name);
  if (nameBytes.length > MAX_NAME) throw new EnclaveError("Protocol", "frame name is too long");
  const header = new Uint8Array(HEADER_LENGTH);
  header[0] = FRAME_KINDS[kind];
  new DataView(header.buffer).setUint32(1, id, true);
  header[5] = nameBytes.length;
  return concat(header, nameBytes, payload);
}

/**
 * Decodes a frame.
 *
 * @throws EnclaveError `Protocol` if the frame is malformed.
 */
export function decodeFrame(bytes: Uint8Array): Frame {
  const kind = bytes[0] === undefined ? undefined : KIND_NAMES.get(bytes[0]);
  const nameLength = bytes[5];
  if (kind === undefined || nameLength === undefined || bytes.length < HEADER_LENGTH + nameLength) {
    throw new EnclaveError("Protocol", "received a malformed frame at the enclave boundary");
  }
  const id = new DataView(bytes.buffer, bytes.byteOffset).getUint32(1, true);
  try {
    const name = decoder.decode(bytes.subarray(HEADER_LENGTH, HEADER_LENGTH + nameLength));
    return { kind, id, name, payload: bytes.subarray(HEADER_LENGTH + nameLength) };
  } catch (cause) {
    throw new EnclaveError("Protocol", "frame name is not valid UTF-8", { cause });
  }
}

import { BinaryReader, WireType } from "@bufbuild/protobuf/wire";
import { WireError } from "../error.ts";

/*
 * Low-level reads that match the reference's two decoders, which differ from the protobuf runtime and from each other.
 * The ledger decoder rejects varints over 64 bits, and lengths and tags over 32 bits. It allows nested unknown groups, each
 * of which counts as one level of depth. The API decoder (rust-protobuf 2) truncates oversized values instead, and rejects
 * nested unknown groups.
 */

const UTF8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/** Extends the runtime's reader with direct access to the buffer and a choice of decoding rules. */
export class LedgerReader extends BinaryReader {
  /** Whether to apply the API decoder's rules. */
  readonly isApi: boolean;
  private readonly input: Uint8Array;

  constructor(bytes: Uint8Array, isApi = false) {
    super(bytes);
    this.isApi = isApi;
    this.input = bytes;
  }

  byteAt(position: number): number {
    return this.input[position] ?? 0;
  }

  /** Reads a varint of up to four bytes. Returns undefined without advancing if it is longer. */
  shortVarint(): number | undefined {
    let value = 0;
    for (let i = 0; i < 4; i++) {
      const byte = this.input[this.pos + i];
      if (byte === undefined) return undefined;
      value |= (byte & 0x7f) << (7 * i);
      if (byte < 0x80) {
        this.pos += i + 1;
        return value;
      }
    }
    return undefined;
  }

  /** Consumes the bytes up to `end` and returns a view of them. */
  take(end: number): Uint8Array {
    const bytes = this.input.subarray(this.pos, end);
    this.pos = end;
    return bytes;
  }

  /** Consumes a few bytes, up to `end`, and writes them to `target` without allocating a view. */
  copyInto(end: number, target: Uint8Array, offset: number): void {
    const { input, pos } = this;
    for (let i = pos; i < end; i++) target[offset + i - pos] = input[i] ?? 0;
    this.pos = end;
  }

  /** Consumes the bytes up to `end` and returns a copy of them. */
  copy(end: number): Uint8Array {
    const bytes = this.input.slice(this.pos, end);
    this.pos = end;
    return bytes;
  }
}

function malformed(reason: string): WireError {
  return new WireError("Malformed", reason);
}

/** Rejects a varint that overflows 64 bits. The tenth byte may contain only the 64th bit. */
function rejectOverflow(reader: LedgerReader, start: number): void {
  if (reader.pos - start === 10 && reader.byteAt(reader.pos - 1) > 1 && !reader.isApi) {
    throw malformed("a varint has more than 64 bits");
  }
}

/** Reads a varint and truncates it to the low 32 bits, as required for a uint32 field. */
export function readUint32(reader: LedgerReader): number {
  const start = reader.pos;
  const value = reader.uint32();
  rejectOverflow(reader, start);
  return value;
}

/** Reads a varint of up to 64 bits. */
export function readUint64(reader: LedgerReader): bigint {
  const short = reader.shortVarint();
  if (short !== undefined) return BigInt(short);
  const start = reader.pos;
  const value = BigInt(reader.uint64());
  rejectOverflow(reader, start);
  return value;
}

/** Reads a boolean. Any nonzero varint is true, but API messages consider only the low 32 bits. */
export function readBool(reader: LedgerReader): boolean {
  return reader.isApi ? readUint32(reader) !== 0 : readUint64(reader) !== 0n;
}

/** Reads a varint that must fit in 32 bits. Zero padding is accepted. */
function readWhole32(reader: LedgerReader, what: string): number {
  const short = reader.shortVarint();
  if (short !== undefined) return short;
  const start = reader.pos;
  const value = reader.uint32();
  if (reader.pos - start < 5) return value;
  let excess = reader.byteAt(start + 4) & 0x70;
  for (let index = start + 5; index < reader.pos; index++) excess |= reader.byteAt(index) & 0x7f;
  if (excess !== 0) throw malformed(`a ${what} is too large`);
  return value;
}

export function expectWireType(found: WireType, wanted: WireType): void {
  if (found !== wanted) throw new WireError("WireType", `expected wire type ${wanted}, got ${found}`);
}

/** Reads a field's number and wire type. */
export function readTag(reader: LedgerReader): readonly [number, WireType] {
  const key = reader.isApi ? reader.uint32() : readWhole32(reader, "tag");
  const tag = key >>> 3;
  const wireType = key & 7;
  if (tag === 0) throw malformed("invalid field number 0");
  if (wireType > WireType.Bit32) throw malformed(`invalid wire type ${wireType}`);
  return [tag, wireType];
}

/** Reads the length prefix of a message or packed field, and returns the offset at which its content ends. */
export function readEnd(reader: LedgerReader): number {
  return endAfter(reader, readWhole32(reader, "length"));
}

/** Reads the length prefix of a bytes or string field, and returns its end offset. API messages truncate the length. */
function readBytesEnd(reader: LedgerReader): number {
  return endAfter(reader, reader.isApi ? reader.uint32() : readWhole32(reader, "length"));
}

function endAfter(reader: LedgerReader, length: number): number {
  const end = reader.pos + length;
  if (end > reader.len) throw malformed("a length prefix extends past the end of the input");
  return end;
}

/**
 * Reads a byte string as a copy, so that the record neither retains the whole input nor changes if the buffer is
 * reused.
 */
export function readBytes(reader: LedgerReader): Uint8Array {
  return reader.copy(readBytesEnd(reader));
}

export function readBytesView(reader: LedgerReader): Uint8Array {
  return reader.take(readBytesEnd(reader));
}

export function readString(reader: LedgerReader): string {
  const bytes = readBytesView(reader);
  try {
    return UTF8.decode(bytes);
  } catch (cause) {
    throw new WireError("Content", "is not valid UTF-8", "", cause);
  }
}

export function readFixed64(reader: LedgerReader): bigint {
  requireFixed(reader, 8);
  return BigInt(reader.fixed64());
}

export function readFixed32(reader: LedgerReader): number {
  requireFixed(reader, 4);
  return reader.fixed32();
}

function requireFixed(reader: LedgerReader, length: number): void {
  if (reader.pos + length > reader.len)
    throw malformed("a fixed-size number extends past the end of the input");
}

/** Skips the value of an unknown field. Each group counts as one level of depth. */
export function skipField(reader: LedgerReader, tag: number, wireType: WireType, levelsLeft: number): void {
  if (levelsLeft <= 0) throw new WireError("Limit", "an unknown field is nested too deeply");
  switch (wireType) {
    case WireType.Varint:
      readUint64(reader);
      return;
    case WireType.Bit64:
      advance(reader, 8);
      return;
    case WireType.Bit32:
      advance(reader, 4);
      return;
    case WireType.LengthDelimited:
      reader.pos = readBytesEnd(reader);
      return;
    case WireType.StartGroup:
      for (;;) {
        const [innerTag, innerType] = readTag(reader);
        if (innerType === WireType.EndGroup) {
          if (innerTag !== tag && !reader.isApi) {
            throw malformed("a group's end tag does not match its start tag");
          }
          return;
        }
        if (innerType === WireType.StartGroup && reader.isApi)
          throw malformed("nested groups are not allowed");
        skipField(reader, innerTag, innerType, levelsLeft - 1);
      }
    default:
      throw malformed("found a group end tag without a start tag");
  }
}

function advance(reader: LedgerReader, length: number): void {
  if (reader.pos + length > reader.len) throw malformed("a field extends past the end of the input");
  reader.pos += length;
}

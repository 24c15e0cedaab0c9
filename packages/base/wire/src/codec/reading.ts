import { BinaryReader, WireType } from "@bufbuild/protobuf/wire";
import { WireError } from "../error.ts";

/*
 * Reading as the network's two decoders do where they differ from the runtime's reader, and from each other. That of the
 * ledger refuses varints of more than 64 bits, and lengths and tags of more than 32; unknown groups may hold others, each a
 * level of depth. That of the API messages (rust-protobuf 2) cuts all of these to their size, and its unknown groups hold
 * no others.
 */

const UTF8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/** The runtime's reader with its bytes in reach, and the rules to read them by. */
export class LedgerReader extends BinaryReader {
  /** Whether the bytes are of an API message. */
  readonly isApi: boolean;

  constructor(bytes: Uint8Array, isApi = false) {
    super(bytes);
    this.isApi = isApi;
  }

  byteAt(position: number): number {
    return this.buf[position] ?? 0;
  }

  /** A varint of up to four bytes; undefined, and nothing read, where it is longer. */
  shortVarint(): number | undefined {
    let value = 0;
    for (let i = 0; i < 4; i++) {
      const byte = this.buf[this.pos + i];
      if (byte === undefined) return undefined;
      value |= (byte & 0x7f) << (7 * i);
      if (byte < 0x80) {
        this.pos += i + 1;
        return value;
      }
    }
    return undefined;
  }

  /** The bytes up to `end`, as a view. */
  take(end: number): Uint8Array {
    const bytes = this.buf.subarray(this.pos, end);
    this.pos = end;
    return bytes;
  }

  /** The bytes up to `end`, as a copy. */
  copy(end: number): Uint8Array {
    const bytes = this.buf.slice(this.pos, end);
    this.pos = end;
    return bytes;
  }
}

function malformed(reason: string): WireError {
  return new WireError("Malformed", reason);
}

/** A tenth byte holds only the 64th bit. */
function refuseOverflow(reader: LedgerReader, start: number): void {
  if (reader.pos - start === 10 && reader.byteAt(reader.pos - 1) > 1 && !reader.isApi) {
    throw malformed("a varint has more than 64 bits");
  }
}

/** A varint cut to its low 32 bits, as a uint32 field is. */
export function readUint32(reader: LedgerReader): number {
  const start = reader.pos;
  const value = reader.uint32();
  refuseOverflow(reader, start);
  return value;
}

/** A varint of up to 64 bits. */
export function readUint64(reader: LedgerReader): bigint {
  const short = reader.shortVarint();
  if (short !== undefined) return BigInt(short);
  const start = reader.pos;
  const value = BigInt(reader.uint64());
  refuseOverflow(reader, start);
  return value;
}

/** Any varint but zero is true; in API messages, any whose low 32 bits are not zero. */
export function readBool(reader: LedgerReader): boolean {
  return reader.isApi ? readUint32(reader) !== 0 : readUint64(reader) !== 0n;
}

/** A varint that must fit 32 bits. Padding with zero groups is taken. */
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
  if (found !== wanted) throw new WireError("WireType", `stands under wire type ${found}, needs ${wanted}`);
}

/** A field's number and wire type. */
export function readTag(reader: LedgerReader): readonly [number, WireType] {
  const key = reader.isApi ? reader.uint32() : readWhole32(reader, "tag");
  const tag = key >>> 3;
  const wireType = key & 7;
  if (tag === 0) throw malformed("a field has number 0");
  if (wireType > WireType.Bit32) throw malformed(`a field has wire type ${wireType}`);
  return [tag, wireType];
}

/** The length prefix of a message or of a packed run; where what it measures ends. */
export function readEnd(reader: LedgerReader): number {
  return endAfter(reader, readWhole32(reader, "length"));
}

/** The same of a byte string or a text, whose length API messages cut. */
function readBytesEnd(reader: LedgerReader): number {
  return endAfter(reader, reader.isApi ? reader.uint32() : readWhole32(reader, "length"));
}

function endAfter(reader: LedgerReader, length: number): number {
  const end = reader.pos + length;
  if (end > reader.len) throw malformed("a length leads beyond the end of the bytes");
  return end;
}

/** A copy: the record must not keep the whole input alive, nor change when its owner reuses the buffer. */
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
    throw malformed("a fixed-size number leads beyond the end of the bytes");
}

/** Passes over the value of an unknown field; groups count as levels of depth. */
export function skipField(reader: LedgerReader, tag: number, wireType: WireType, levelsLeft: number): void {
  if (levelsLeft <= 0) throw new WireError("Limit", "an unknown field stands too deep");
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
            throw malformed("a group ends under another number than it began");
          }
          return;
        }
        if (innerType === WireType.StartGroup && reader.isApi) throw malformed("a group stands in a group");
        skipField(reader, innerTag, innerType, levelsLeft - 1);
      }
    default:
      throw malformed("a group ends that did not begin");
  }
}

function advance(reader: LedgerReader, length: number): void {
  if (reader.pos + length > reader.len) throw malformed("a field leads beyond the end of the bytes");
  reader.pos += length;
}

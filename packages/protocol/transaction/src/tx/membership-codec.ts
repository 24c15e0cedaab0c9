import { type Codec, type DecodeState, f, fixedBytes, message } from "@mobilecoin-ts/wire";
import {
  MEMBERSHIP_HASH_LENGTH,
  type MembershipRange,
  type TxOutMembershipElement,
  type TxOutMembershipProof,
} from "./membership-proof.ts";
import { PackedProof, packProof, RECORD, readRecord, viewRecords } from "./packed-proof.ts";

type Reader = Parameters<Codec<TxOutMembershipElement>["merge"]>[0];

const hashCodec = fixedBytes("TxOutMembershipHash", MEMBERSHIP_HASH_LENGTH);

/**
 * The schema codec, which handles every encoding of an element. `membershipElementCodec` falls back to it and must
 * agree with it.
 */
export const declaredElementCodec: Codec<TxOutMembershipElement> = message<TxOutMembershipElement>(
  "TxOutMembershipElement",
  {
    range: f.message(1, message<MembershipRange>("Range", { from: f.uint64(1), to: f.uint64(2) })),
    hash: f.message(2, hashCodec),
  },
);

// The tag byte of each field, which combines its number and wire type.
const RANGE = 0x0a;
const FROM = 0x08;
const TO = 0x10;
const HASH = 0x12;
const HASH_BYTES = 0x0a;
const INDEX = 0x08;
const HIGHEST_INDEX = 0x10;
const ELEMENT = 0x1a;

/** The number of messages nested in an element: its range and its hash. */
const INNER_MESSAGES = 2;

/** The records into which elements are read. Decoding is synchronous, so one buffer serves all proofs. */
const scratch = new Uint8Array(64 * RECORD.length);
const scratchView = viewRecords(scratch);

/**
 * The codec for a membership proof element: a range of TxOut indices and its 32-byte hash (02 section 2.8). Missing
 * fields decode to zero. `decode` throws `WireError`, with the code `Length` if the hash has the wrong length.
 *
 * Proof elements account for three quarters of the messages in a transaction. When nested in another message, they use
 * a fast path that bypasses the schema for the common layout: the range followed by the hash, each appearing
 * once.
 */
export const membershipElementCodec: Codec<TxOutMembershipElement> = {
  ...declaredElementCodec,
  // This runs before each element is read, and a literal is much faster than the schema's default.
  defaultValue: () => ({ range: { from: 0n, to: 0n }, hash: hashCodec.defaultValue() }),
  write(writer, element, order) {
    const { range, hash } = element;
    if (range.from === 0n || range.to === 0n || hash.length !== MEMBERSHIP_HASH_LENGTH) {
      declaredElementCodec.write(writer, element, order);
      return;
    }
    writer.uint32(RANGE).fork().uint32(FROM).uint64(range.from).uint32(TO).uint64(range.to).join();
    writer.uint32(HASH).fork().uint32(HASH_BYTES).bytes(hash).join();
  },
  merge(reader, end, current, state) {
    const { pos } = reader;
    // The fast path reads a missing `from` as zero, which would overwrite the value from an earlier occurrence.
    if (
      current.range.from === 0n &&
      readCommonElement(reader, end, 0) &&
      countNested(state, 1, INNER_MESSAGES)
    ) {
      return readRecord(scratch, scratchView, 0);
    }
    reader.pos = pos;
    return declaredElementCodec.merge(reader, end, current, state);
  },
};

/** Counts messages that are nested up to `depth` levels deeper. Returns false instead if that would exceed a limit. */
function countNested(state: DecodeState, depth: number, messages: number): boolean {
  if (state.depth + depth > state.limits.maxDepth) return false;
  if (state.messages + messages > state.limits.maxMessages) return false;
  state.messages += messages;
  return true;
}

/**
 * Reads an element in the common layout into `scratch` at the offset `at`. Returns false if the bytes up to `end` use
 * another layout or an index is 2^28 or more.
 */
function readCommonElement(reader: Reader, end: number, at: number): boolean {
  const rangeLength = numberAfter(reader, RANGE);
  const rangeStart = reader.pos;
  const from = reader.byteAt(rangeStart) === FROM ? numberAfter(reader, FROM) : 0;
  const to = numberAfter(reader, TO);
  if (from === undefined || to === undefined || rangeLength !== reader.pos - rangeStart) return false;
  if (numberAfter(reader, HASH) !== end - reader.pos) return false;
  if (numberAfter(reader, HASH_BYTES) !== MEMBERSHIP_HASH_LENGTH) return false;
  if (end - reader.pos !== MEMBERSHIP_HASH_LENGTH) return false;
  // Nothing writes to the upper halves of the indices in `scratch`, so they stay zero.
  scratchView.setUint32(at + RECORD.from, from, true);
  scratchView.setUint32(at + RECORD.to, to, true);
  reader.copyInto(end, scratch, at + RECORD.hash);
  return true;
}

/** Returns the value or length of the next field if its tag byte is `first`, or undefined otherwise. */
function numberAfter(reader: Reader, first: number): number | undefined {
  return reader.byteAt(reader.pos++) === first ? reader.shortVarint() : undefined;
}

/**
 * The codec for a membership proof (02 section 2.8). `decode` throws `WireError`. It does not check that the elements
 * are consistent.
 */
export const membershipProofCodec: Codec<TxOutMembershipProof> = message<TxOutMembershipProof>(
  "TxOutMembershipProof",
  {
    index: f.uint64(1),
    highestIndex: f.uint64(2),
    elements: f.repeated(3, membershipElementCodec),
  },
);

/**
 * A codec that accepts the same encodings as `membershipProofCodec`, but returns packed proofs. Use it only for repeated
 * fields, because it does not merge a second occurrence into the first.
 */
export const packedProofCodec: Codec<TxOutMembershipProof> = {
  ...membershipProofCodec,
  merge(reader, end, current, state) {
    const { pos } = reader;
    const proof = readCommonProof(reader, end, state);
    if (proof !== undefined) return proof;
    reader.pos = pos;
    return packProof(membershipProofCodec.merge(reader, end, current, state));
  },
};

/** Reads a proof whose fields are in order and whose elements are all in the common layout, or returns undefined. */
function readCommonProof(reader: Reader, end: number, state: DecodeState): PackedProof | undefined {
  const index = numberAfter(reader, INDEX);
  const highestIndex = numberAfter(reader, HIGHEST_INDEX);
  if (index === undefined || highestIndex === undefined) return undefined;
  let length = 0;
  for (; reader.pos < end && length < scratch.length; length += RECORD.length) {
    const size = numberAfter(reader, ELEMENT);
    if (size === undefined || !readCommonElement(reader, reader.pos + size, length)) return undefined;
  }
  const count = length / RECORD.length;
  if (reader.pos !== end || count > state.limits.maxElements) return undefined;
  if (!countNested(state, 2, count * (1 + INNER_MESSAGES))) return undefined;
  return new PackedProof(BigInt(index), BigInt(highestIndex), scratch.slice(0, length));
}

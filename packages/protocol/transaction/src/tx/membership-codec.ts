import { concat } from "@mobilecoin-ts/crypto";
import { type Codec, type DecodeState, f, fixedBytes, message } from "@mobilecoin-ts/wire";
import {
  MEMBERSHIP_HASH_LENGTH,
  type MembershipRange,
  type TxOutMembershipElement,
  type TxOutMembershipProof,
} from "./membership-proof.ts";
import { PackedProof, RECORD, readRecord, viewRecords, writeRecord } from "./packed-proof.ts";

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

/** The number of messages nested in an element: its range and its hash. */
const INNER_MESSAGES = 2;

/** The records into which elements are read. Decoding is synchronous, so one buffer serves all proofs. */
let scratch: Uint8Array = new Uint8Array(32 * RECORD.length);
let scratchView = viewRecords(scratch);

/**
 * The codec for a membership proof element: a range of TxOut indices and its 32-byte hash (02 section 2.8). Missing
 * fields decode to zero. `decode` throws `WireError`, with the code `Length` if the hash has the wrong length.
 *
 * Proof elements account for three quarters of the messages in a transaction. When nested in another message, they use
 * a fast path that bypasses the schema for the common layout: both ends of the range followed by the hash, each
 * appearing once.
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
  merge: (reader, end, current, state) =>
    readCommonElement(reader, end, state, 0)
      ? readRecord(scratch, scratchView, 0)
      : declaredElementCodec.merge(reader, end, current, state),
};

/**
 * Reads an element in the common layout into `scratch` at the offset `at`. Returns false without advancing if the bytes up to
 * `end` use another layout, an index is 2^28 or more, or a limit would be exceeded.
 */
function readCommonElement(reader: Reader, end: number, state: DecodeState, at: number): boolean {
  const { maxDepth, maxMessages } = state.limits;
  if (state.depth >= maxDepth || state.messages + INNER_MESSAGES > maxMessages) return false;
  const start = reader.pos;
  const rangeLength = numberAfter(reader, RANGE);
  const rangeStart = reader.pos;
  const from = numberAfter(reader, FROM);
  const to = numberAfter(reader, TO);
  const isCommon =
    from !== undefined &&
    to !== undefined &&
    rangeLength === reader.pos - rangeStart &&
    numberAfter(reader, HASH) === end - reader.pos &&
    numberAfter(reader, HASH_BYTES) === MEMBERSHIP_HASH_LENGTH &&
    end - reader.pos === MEMBERSHIP_HASH_LENGTH;
  if (!isCommon) {
    reader.pos = start;
    return false;
  }
  scratchView.setBigUint64(at + RECORD.from, BigInt(from), true);
  scratchView.setBigUint64(at + RECORD.to, BigInt(to), true);
  for (let i = 0; i < MEMBERSHIP_HASH_LENGTH; i++)
    scratch[at + RECORD.hash + i] = reader.byteAt(reader.pos + i);
  reader.pos = end;
  state.messages += INNER_MESSAGES;
  return true;
}

/** Returns the value or length of the next field if its tag byte is `first`, or undefined otherwise. */
function numberAfter(reader: Reader, first: number): number | undefined {
  return reader.byteAt(reader.pos++) === first ? reader.shortVarint() : undefined;
}

function declareProof(elementCodec: Codec<TxOutMembershipElement>): Codec<TxOutMembershipProof> {
  return message<TxOutMembershipProof>("TxOutMembershipProof", {
    index: f.uint64(1),
    highestIndex: f.uint64(2),
    elements: f.repeated(3, elementCodec),
  });
}

/**
 * The codec for a membership proof (02 section 2.8). `decode` throws `WireError`. It does not check that the elements
 * are consistent.
 */
export const membershipProofCodec: Codec<TxOutMembershipProof> = declareProof(membershipElementCodec);

/** The length of the records in `scratch` that belong to the proof being packed. */
let packedLength = 0;

const PLACEHOLDER = declaredElementCodec.defaultValue();

/** Decodes a proof's elements into `scratch`. The list in the result has only placeholders. */
const packingCodec = declareProof({
  ...declaredElementCodec,
  defaultValue: () => PLACEHOLDER,
  merge(reader, end, _current, state) {
    if (packedLength === scratch.length) {
      scratch = concat(scratch, scratch);
      scratchView = viewRecords(scratch);
    }
    if (!readCommonElement(reader, end, state, packedLength)) {
      const element = declaredElementCodec.merge(reader, end, declaredElementCodec.defaultValue(), state);
      writeRecord(scratch, scratchView, packedLength, element);
    }
    packedLength += RECORD.length;
    return PLACEHOLDER;
  },
});

/**
 * A codec that accepts the same encodings as `membershipProofCodec`, but returns packed proofs. Use it only for repeated
 * fields, because it does not merge a second occurrence into the first.
 */
export const packedProofCodec: Codec<TxOutMembershipProof> = {
  ...membershipProofCodec,
  merge(reader, end, current, state) {
    packedLength = 0;
    const { index, highestIndex } = packingCodec.merge(reader, end, current, state);
    return new PackedProof(index, highestIndex, scratch.slice(0, packedLength));
  },
};

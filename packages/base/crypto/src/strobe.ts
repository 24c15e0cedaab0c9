import { u32le } from "./bytes.ts";
import { absorb, memory } from "./keccak.ts";
import {
  AD,
  BEGIN_ADDRESS,
  BLOCK_LENGTH,
  BLOCKS_ADDRESS,
  BLOCKS_END,
  CLOSING,
  META_AD,
} from "./keccak-memory.ts";

const PRF = 7;
const KEY = 6;

const PADDING = 0x04;

/** "STROBEv1.0.2" behind the cSHAKE-like domain header (01 section 2.3). */
const INITIAL = Uint8Array.of(1, 168, 1, 0, 1, 96, 83, 84, 82, 79, 66, 69, 118, 49, 46, 48, 46, 50);

const view = new DataView(memory.buffer, memory.byteOffset, memory.byteLength);

/** The state and the block under way. */
const kept = memory.subarray(0, BLOCKS_ADDRESS + BLOCK_LENGTH);

/*
 * Of all transcripts the one in use has its state in the kernel's memory, and behind it what was appended and is not
 * absorbed yet: hashing a transaction is thousands of short messages, which are written one behind the other and absorbed
 * many blocks at a time. Behind `end` that memory is zero.
 */

let inUse: Strobe128 | undefined;
/** Where the next byte goes. */
let end = BLOCKS_ADDRESS;
/** Where the first operation begins that has not got its first two bytes. */
let unframed = BLOCKS_ADDRESS;
/** The flags of the operation under way. */
let operation = 0;

/** Absorbs the blocks that are complete, and moves what is left to the front. */
function absorbAll(): void {
  absorb(unframed, end);
  const rest = (end - BLOCKS_ADDRESS) % BLOCK_LENGTH;
  if (end - BLOCKS_ADDRESS !== rest) {
    memory.copyWithin(BLOCKS_ADDRESS, end - rest, end);
    // What was hashed may be secret.
    memory.fill(0, BLOCKS_ADDRESS + rest, end);
  }
  moveTo(BLOCKS_ADDRESS + rest);
}

/** Goes on behind what needs no more first bytes. */
function moveTo(address: number): void {
  end = address;
  unframed = address;
}

/** Writes bytes of the operation under way, of any length. */
function write(bytes: Uint8Array): void {
  if (end + bytes.length <= BLOCKS_END) {
    memory.set(bytes, end);
    moveTo(end + bytes.length);
    return;
  }
  for (let read = 0; read < bytes.length; ) {
    if (end === BLOCKS_END) absorbAll();
    const taken = Math.min(bytes.length - read, BLOCKS_END - end);
    memory.set(bytes.subarray(read, read + taken), end);
    read += taken;
    moveTo(end + taken);
  }
}

/** Begins an operation where there is nothing left to be absorbed. */
function beginOperation(flags: number): void {
  memory[end] = memory[BEGIN_ADDRESS]!;
  memory[end + 1] = flags;
  memory[BEGIN_ADDRESS] = end - BLOCKS_ADDRESS + 1;
  operation = flags;
  moveTo(end + 2);
  if (flags === AD || flags === META_AD) return;
  // What is read or replaced stands at the beginning of the state.
  absorbAll();
  const position = end - BLOCKS_ADDRESS;
  if (position > 0) closeBlock(position);
}

/** Closes the block under way at a position before its end, where the kernel would: that it adds there is taken back. */
function closeBlock(position: number): void {
  memory[position]! ^= memory[BEGIN_ADDRESS]!;
  memory[position + 1]! ^= PADDING;
  memory[BLOCK_LENGTH + 1]! ^= PADDING;
  memory[BEGIN_ADDRESS] = 0;
  moveTo(BLOCKS_ADDRESS + BLOCK_LENGTH);
  absorbAll();
}

/**
 * Goes through the next `length` bytes of the state, which an operation reads or replaces: `replace` gets them in parts,
 * each with its place among them. Nothing is added to these bytes.
 */
function replaceState(length: number, replace: (part: Uint8Array, place: number) => void): void {
  for (let place = 0; place < length; ) {
    const position = end - BLOCKS_ADDRESS;
    const taken = Math.min(BLOCK_LENGTH - position, length - place);
    replace(memory.subarray(position, position + taken), place);
    place += taken;
    moveTo(end + taken);
    absorbAll();
  }
}

/** The longest messages that are written in one piece: a block may be under way before them. */
export const MAX_PIECE: number = BLOCKS_END - BLOCKS_ADDRESS - BLOCK_LENGTH;

/** Bytes of a message besides label and content: the first two of both its operations, and its length. */
const FRAME_LENGTH = 8;

/** Writes the length of a message's content before it: as part of the message, and for the kernel. */
function setLength(view: DataView, contentStart: number, length: number): void {
  view.setUint32(contentStart - 6, length, true);
  view.setUint16(contentStart - 2, 2 * length, true);
}

/** A labelled message as `Strobe128` takes prepared ones: the kernel gives its operations their first bytes. */
export function prepareMessage(label: Uint8Array, content: Uint8Array): Uint8Array {
  const message = new Uint8Array(FRAME_LENGTH + label.length + content.length);
  if (message.length > MAX_PIECE) throw new TypeError("a name of what is hashed is too long");
  const parts = new DataView(message.buffer);
  parts.setUint16(0, 2 * (label.length + 4) + 1, true);
  message.set(label, 2);
  setLength(parts, FRAME_LENGTH + label.length, content.length);
  message.set(content, FRAME_LENGTH + label.length);
  return message;
}

/**
 * STROBE-128 as Merlin uses it: the operations meta-AD, AD, PRF and KEY over Keccak-f[1600] (01 section 2.3).
 *
 * `more` continues the operation before it, which must have been of the same kind.
 */
export class Strobe128 {
  /** The state and the block under way while another transcript is in use. */
  #memory: Uint8Array | undefined;
  /** Whether a clone has the same memory, which is then never written to. */
  #isShared = true;
  /** Where that block ends so far. */
  #end = BLOCKS_ADDRESS;
  #operation = 0;

  /** A state bound to a protocol by its label. */
  static create(protocolLabel: Uint8Array): Strobe128 {
    const strobe = new Strobe128(new Uint8Array(BLOCKS_ADDRESS + BLOCK_LENGTH));
    strobe.#use();
    memory.set(INITIAL);
    // The first permutation comes before any block.
    memory[BLOCK_LENGTH + 1] = CLOSING;
    moveTo(BLOCKS_ADDRESS + BLOCK_LENGTH);
    absorbAll();
    strobe.metaAd(protocolLabel, false);
    return strobe;
  }

  private constructor(memory: Uint8Array | undefined) {
    this.#memory = memory;
  }

  /** An independent copy. */
  clone(): Strobe128 {
    if (inUse === this) this.#leave();
    this.#isShared = true;
    const copy = new Strobe128(this.#memory);
    copy.#end = this.#end;
    copy.#operation = this.#operation;
    return copy;
  }

  metaAd(data: Uint8Array, more: boolean): void {
    this.#operate(META_AD, more);
    write(data);
  }

  /** meta-AD of a 32-bit little-endian number. */
  metaAdU32(value: number, more: boolean): void {
    this.metaAd(u32le(value), more);
  }

  ad(data: Uint8Array, more: boolean): void {
    this.#operate(AD, more);
    write(data);
  }

  /** The two operations of a labelled message: meta-AD of its label and length, AD of its content. */
  appendMessage(label: Uint8Array, content: Uint8Array): void {
    const length = FRAME_LENGTH + label.length + content.length;
    if (length > MAX_PIECE) {
      this.metaAd(label, false);
      this.metaAdU32(content.length, true);
      this.ad(content, false);
      return;
    }
    const start = this.#take(length);
    view.setUint16(start, 2 * (label.length + 4) + 1, true);
    memory.set(label, start + 2);
    setLength(view, start + FRAME_LENGTH + label.length, content.length);
    memory.set(content, start + FRAME_LENGTH + label.length);
  }

  /**
   * Appends prepared messages, one behind the other, of at most `MAX_PIECE` bytes.
   *
   * @param places where among them `contents` go, for which they have room: byte strings, and numbers of 64 bits
   */
  appendPrepared(
    messages: Uint8Array,
    places: readonly number[],
    contents: readonly (Uint8Array | bigint)[],
  ): void {
    const start = this.#take(messages.length);
    memory.set(messages, start);
    for (let i = 0; i < places.length; i++) {
      const content = contents[i]!;
      if (typeof content === "bigint") view.setBigUint64(start + places[i]!, content, true);
      else memory.set(content, start + places[i]!);
    }
  }

  /** Appends prepared messages, the last of which gets its content and length here. */
  appendBytes(messages: Uint8Array, content: Uint8Array): void {
    const isLong = messages.length + content.length > MAX_PIECE;
    const start = this.#take(messages.length + (isLong ? 0 : content.length));
    const contentStart = start + messages.length;
    memory.set(messages, start);
    if (isLong) {
      view.setUint32(contentStart - 6, content.length, true);
      absorbAll();
      write(content);
    } else {
      setLength(view, contentStart, content.length);
      memory.set(content, contentStart);
    }
  }

  /** Pseudo-random output that depends on all that went before. */
  prf(length: number, more: boolean): Uint8Array {
    this.#operate(PRF, more);
    const out = new Uint8Array(length);
    replaceState(length, (part, place) => {
      out.set(part, place);
      part.fill(0);
    });
    this.#leave();
    return out;
  }

  /** As `prf` of at most a block, after which this transcript is spent: nothing of it is kept. */
  lastPrf(length: number): Uint8Array {
    this.#operate(PRF, false);
    const out = memory.slice(0, length);
    memory.fill(0, 0, BLOCKS_ADDRESS);
    this.#memory = undefined;
    inUse = undefined;
    return out;
  }

  /** Rekeys the state: what went before cannot be recovered from what follows. */
  key(data: Uint8Array, more: boolean): void {
    this.#operate(KEY, more);
    replaceState(data.length, (part, place) => {
      part.set(data.subarray(place, place + part.length));
    });
    this.#leave();
  }

  #operate(flags: number, more: boolean): void {
    this.#use();
    absorbAll();
    if (!more) beginOperation(flags);
    else if (flags !== operation) throw new TypeError("STROBE: `more` must continue the same operation");
  }

  /** Where so many bytes of whole messages go: at most `MAX_PIECE`. */
  #take(length: number): number {
    if (inUse !== this) this.#use();
    if (end + length > BLOCKS_END) absorbAll();
    const start = end;
    end += length;
    operation = AD;
    return start;
  }

  #use(): void {
    if (inUse === this) return;
    if (this.#memory === undefined)
      throw new TypeError("STROBE: a transcript goes on behind its last output");
    if (inUse !== undefined) inUse.#leave();
    memory.set(this.#memory);
    moveTo(this.#end);
    operation = this.#operation;
    inUse = this;
  }

  /** Leaves the kernel's memory to others, and nothing in it: what was hashed may be secret. */
  #leave(): void {
    absorbAll();
    if (this.#isShared) this.#memory = kept.slice();
    else this.#memory?.set(kept);
    this.#isShared = false;
    this.#end = end;
    this.#operation = operation;
    memory.fill(0, 0, end);
    inUse = undefined;
  }
}

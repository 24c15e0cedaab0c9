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

/** The cSHAKE-style domain header followed by "STROBEv1.0.2" (01 section 2.3). */
const INITIAL = Uint8Array.of(1, 168, 1, 0, 1, 96, 83, 84, 82, 79, 66, 69, 118, 49, 46, 48, 46, 50);

const view = new DataView(memory.buffer, memory.byteOffset, memory.byteLength);

/** The state and the current block. */
const liveState = memory.subarray(0, BLOCKS_ADDRESS + BLOCK_LENGTH);

/*
 * The active transcript keeps its state in kernel memory, followed by input that has been appended but not yet absorbed.
 * Hashing a transaction involves thousands of short messages, so they are buffered and absorbed many blocks at a time.
 * All memory after `end` is zero.
 */

let active: Strobe128 | undefined;
/** The address at which the next byte is written. */
let end = BLOCKS_ADDRESS;
/** The address of the first operation whose two framing bytes have not been filled in. */
let unframed = BLOCKS_ADDRESS;
/** The flags of the current operation. */
let operation = 0;

/** Absorbs all complete blocks and moves the remainder to the start of the buffer. */
function absorbAll(): void {
  absorb(unframed, end);
  const rest = (end - BLOCKS_ADDRESS) % BLOCK_LENGTH;
  if (end - BLOCKS_ADDRESS !== rest) {
    memory.copyWithin(BLOCKS_ADDRESS, end - rest, end);
    // Clear the absorbed input, which may be secret.
    memory.fill(0, BLOCKS_ADDRESS + rest, end);
  }
  moveTo(BLOCKS_ADDRESS + rest);
}

/** Moves the write position to `address` and marks everything before it as framed. */
function moveTo(address: number): void {
  end = address;
  unframed = address;
}

/** Appends data of any length to the current operation. */
function write(bytes: Uint8Array): void {
  if (end + bytes.length <= BLOCKS_END) {
    memory.set(bytes, end);
    moveTo(end + bytes.length);
    return;
  }
  for (let read = 0; read < bytes.length;) {
    if (end === BLOCKS_END) absorbAll();
    const taken = Math.min(bytes.length - read, BLOCKS_END - end);
    memory.set(bytes.subarray(read, read + taken), end);
    read += taken;
    moveTo(end + taken);
  }
}

/** Starts an operation. All complete blocks must already have been absorbed. */
function beginOperation(flags: number): void {
  memory[end] = memory[BEGIN_ADDRESS]!;
  memory[end + 1] = flags;
  memory[BEGIN_ADDRESS] = end - BLOCKS_ADDRESS + 1;
  operation = flags;
  moveTo(end + 2);
  if (flags === AD || flags === META_AD) return;
  // PRF and KEY operate on the start of the state, so they need a fresh block.
  absorbAll();
  const position = end - BLOCKS_ADDRESS;
  if (position > 0) closeBlock(position);
}

/**
 * Pads the current block early, at `position`, and cancels the padding that the kernel adds at the end of the block.
 */
function closeBlock(position: number): void {
  memory[position]! ^= memory[BEGIN_ADDRESS]!;
  memory[position + 1]! ^= PADDING;
  memory[BLOCK_LENGTH + 1]! ^= PADDING;
  memory[BEGIN_ADDRESS] = 0;
  moveTo(BLOCKS_ADDRESS + BLOCK_LENGTH);
  absorbAll();
}

/**
 * Passes the next `length` bytes of the state to `replace`, in chunks with their offsets, for an operation that reads
 * or overwrites them. No input is XORed into these bytes.
 */
function replaceState(length: number, replace: (part: Uint8Array, offset: number) => void): void {
  for (let offset = 0; offset < length;) {
    const position = end - BLOCKS_ADDRESS;
    const taken = Math.min(BLOCK_LENGTH - position, length - offset);
    replace(memory.subarray(position, position + taken), offset);
    offset += taken;
    moveTo(end + taken);
    absorbAll();
  }
}

/** The maximum number of bytes in a single write, leaving room for a partial block before it. */
export const MAX_PIECE: number = BLOCKS_END - BLOCKS_ADDRESS - BLOCK_LENGTH;

/** The overhead of a message in bytes: two framing bytes for each of its two operations, plus its length. */
const FRAME_LENGTH = 8;

/** Writes the length ahead of the content twice: once as part of the message, and once as a header for the kernel. */
function setLength(view: DataView, contentStart: number, length: number): void {
  view.setUint32(contentStart - 6, length, true);
  view.setUint16(contentStart - 2, 2 * length, true);
}

/** Encodes a labeled message in the prepared format that `Strobe128` accepts. The kernel fills in the framing bytes. */
export function prepareMessage(label: Uint8Array, content: Uint8Array): Uint8Array {
  const message = new Uint8Array(FRAME_LENGTH + label.length + content.length);
  if (message.length > MAX_PIECE) throw new TypeError("a name in the hashed value is too long");
  const parts = new DataView(message.buffer);
  parts.setUint16(0, 2 * (label.length + 4) + 1, true);
  message.set(label, 2);
  setLength(parts, FRAME_LENGTH + label.length, content.length);
  message.set(content, FRAME_LENGTH + label.length);
  return message;
}

/** Returns the prepared messages that `write` appends, which must total at most `MAX_PIECE` bytes. */
export function captureMessages(write: (strobe: Strobe128) => void): Uint8Array {
  const strobe = Strobe128.create(new Uint8Array(0));
  const start = end;
  write(strobe);
  // Absorbing frames the messages in place, and moves them.
  const isWhole = active === strobe && unframed === start && end - start <= MAX_PIECE;
  const messages = memory.slice(start, end);
  strobe.lastPrf(0);
  if (!isWhole) throw new TypeError("the hashed value is too long for a template");
  return messages;
}

/**
 * The subset of STROBE-128 that Merlin uses: the meta-AD, AD, PRF and KEY operations over Keccak-f[1600] (01 section
 * 2.3).
 *
 * Passing `more` continues the previous operation, which must be of the same kind.
 */
export class Strobe128 {
  /** The saved state and current block while another transcript is active. */
  #memory: Uint8Array | undefined;
  /** Whether `#memory` is shared with a clone, in which case it must not be modified. */
  #isShared = true;
  /** The end of the data in the saved block. */
  #end = BLOCKS_ADDRESS;
  #operation = 0;

  /** Creates a state bound to a protocol label. */
  static create(protocolLabel: Uint8Array): Strobe128 {
    const strobe = new Strobe128(new Uint8Array(BLOCKS_ADDRESS + BLOCK_LENGTH));
    strobe.#activate();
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

  /** Returns an independent copy. */
  clone(): Strobe128 {
    if (active === this) this.#deactivate();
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

  /** Runs meta-AD on a 32-bit little-endian number. */
  metaAdU32(value: number, more: boolean): void {
    this.metaAd(u32le(value), more);
  }

  ad(data: Uint8Array, more: boolean): void {
    this.#operate(AD, more);
    write(data);
  }

  /** Appends a labeled message: meta-AD of its label and length, then AD of its content. */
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
   * Appends consecutive prepared messages that total at most `MAX_PIECE` bytes.
   *
   * @param offsets The offsets in `messages` of the slots for `contents`, which are byte strings or 64-bit integers.
   */
  appendPrepared(
    messages: Uint8Array,
    offsets: readonly number[],
    contents: readonly (Uint8Array | bigint)[],
  ): void {
    const start = this.#take(messages.length);
    memory.set(messages, start);
    for (let i = 0; i < offsets.length; i++) {
      const content = contents[i]!;
      if (typeof content === "bigint") view.setBigUint64(start + offsets[i]!, content, true);
      else memory.set(content, start + offsets[i]!);
    }
  }

  /**
   * Appends the same prepared messages once per record.
   *
   * @param offsets The offset in `messages` for each 4-byte word of a record.
   */
  appendRecords(messages: Uint8Array, offsets: readonly number[], records: Uint8Array): void {
    const words = new DataView(records.buffer, records.byteOffset, records.length);
    for (let read = 0; read < records.length;) {
      const start = this.#take(messages.length);
      memory.set(messages, start);
      for (let i = 0; i < offsets.length; i++, read += 4) {
        view.setInt32(start + offsets[i]!, words.getInt32(read, true), true);
      }
    }
  }

  /** Appends prepared messages, filling in the content and length of the last one. */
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

  /** Returns pseudorandom output that depends on all previous operations. */
  prf(length: number, more: boolean): Uint8Array {
    this.#operate(PRF, more);
    const out = new Uint8Array(length);
    replaceState(length, (part, offset) => {
      out.set(part, offset);
      part.fill(0);
    });
    this.#deactivate();
    return out;
  }

  /** Returns up to one block of PRF output and then erases the state. The transcript cannot be used afterwards. */
  lastPrf(length: number): Uint8Array {
    this.#operate(PRF, false);
    const out = memory.slice(0, length);
    memory.fill(0, 0, BLOCKS_ADDRESS);
    this.#memory = undefined;
    active = undefined;
    return out;
  }

  /** Rekeys the state, so that earlier input cannot be recovered from later states. */
  key(data: Uint8Array, more: boolean): void {
    this.#operate(KEY, more);
    replaceState(data.length, (part, offset) => {
      part.set(data.subarray(offset, offset + part.length));
    });
    this.#deactivate();
  }

  #operate(flags: number, more: boolean): void {
    this.#activate();
    absorbAll();
    if (!more) beginOperation(flags);
    else if (flags !== operation) throw new TypeError("STROBE: `more` must continue the same operation");
  }

  /** Reserves `length` bytes (at most `MAX_PIECE`) for complete messages and returns their address. */
  #take(length: number): number {
    if (active !== this) this.#activate();
    if (end + length > BLOCKS_END) absorbAll();
    const start = end;
    end += length;
    operation = AD;
    return start;
  }

  #activate(): void {
    if (active === this) return;
    if (this.#memory === undefined)
      throw new TypeError("STROBE: a transcript cannot be used after its last output");
    if (active !== undefined) active.#deactivate();
    memory.set(this.#memory);
    moveTo(this.#end);
    operation = this.#operation;
    active = this;
  }

  /** Saves this transcript's state and clears kernel memory for the next one, since the hashed data may be secret. */
  #deactivate(): void {
    absorbAll();
    if (this.#isShared) this.#memory = liveState.slice();
    else this.#memory?.set(liveState);
    this.#isShared = false;
    this.#end = end;
    this.#operation = operation;
    memory.fill(0, 0, end);
    active = undefined;
  }
}

/**
 * Parsers for rows in the encoding that this project and the reference write. Each one checks every tag and length that the
 * codec reads, and declines any other encoding, so that the codec alone decides what is valid.
 */

export const KEY_IMAGE_LENGTH = 32;

/** A list entry has two tags and two lengths before its key image. */
const ENTRY_HEADER_LENGTH = 4;
const ENTRY_LENGTH = ENTRY_HEADER_LENGTH + KEY_IMAGE_LENGTH;

/** The offsets of a `BlockSignature`'s second and third fields. */
const SIGNER_OFFSET = 68;
const TIME_OFFSET = 104;
/** A longer varint might not fit in a number. */
const MAX_TIME_LENGTH = 7;

/**
 * Copies the key images in the first `length` bytes of a `KeyImageList` to `target`, which needs `length` bytes of space
 * from `at`. Returns the offset after them, or undefined if the encoding is unusual.
 */
export function copyUsualKeyImages(
  row: Uint8Array,
  length: number,
  target: Uint8Array,
  at: number,
): number | undefined {
  if (length % ENTRY_LENGTH !== 0) return undefined;
  let to = at;
  for (let entry = 0; entry < length; entry += ENTRY_LENGTH) {
    if (row[entry] !== 0x0a || row[entry + 1] !== KEY_IMAGE_LENGTH + 2) return undefined;
    if (row[entry + 2] !== 0x0a || row[entry + 3] !== KEY_IMAGE_LENGTH) return undefined;
    for (let i = ENTRY_HEADER_LENGTH; i < ENTRY_LENGTH; i++) target[to++] = row[entry + i]!;
  }
  return to;
}

/** Returns the time of the `BlockSignature` in the bytes [`start`, `end`) of `row`, or 0 if the encoding is unusual. */
export function readUsualSignedAt(row: Uint8Array, start: number, end: number): number {
  const signer = start + SIGNER_OFFSET;
  const time = start + TIME_OFFSET + 1;
  if (end <= time || end > time + MAX_TIME_LENGTH) return 0;
  if (row[start] !== 0x0a || row[start + 1] !== SIGNER_OFFSET - 2) return 0;
  if (row[signer] !== 0x12 || row[signer + 1] !== TIME_OFFSET - SIGNER_OFFSET - 2) return 0;
  if (row[time - 1] !== 0x18) return 0;

  let seconds = row[end - 1]!;
  if (seconds >= 0x80) return 0;
  for (let at = end - 2; at >= time; at--) {
    const byte = row[at]!;
    if (byte < 0x80) return 0;
    seconds = seconds * 0x80 + (byte - 0x80);
  }
  return seconds;
}

const DIGIT = /\p{Nd}/u;

/** Replaces the decimal digits of every script with ASCII digits. */
export function toAsciiDigits(text: string): string {
  return text.replace(/\p{Nd}/gu, (digit) => {
    // Unicode encodes each set of digits as a run from 0 to 9. Some runs are adjacent.
    const code = digit.codePointAt(0) ?? 0;
    let offset = 0;
    while (DIGIT.test(String.fromCodePoint(code - offset - 1))) offset++;
    return String(offset % 10);
  });
}

/**
 * Embeds WebAssembly binaries in TypeScript source, in an encoding that gzip compresses almost as well as the raw bytes.
 *
 * Each byte value always maps to the same characters, so repeated code is still repeated in the text; base64 loses this. The most
 * frequent values take one character and the rest take two, so gzip's 32 KB window covers almost twice as much code as with hex.
 */

/** Printable ASCII, except characters that need escaping in a string, a template literal or an inline script. */
const DIGITS = Array.from({ length: 95 }, (_, i) => String.fromCharCode(32 + i))
  .filter((character) => !"\"'`\\$<".includes(character))
  .join("");

/** The number of digits used as single-character codes. The other two digits are prefixes for two-character codes. */
const SINGLE_DIGITS = DIGITS.length - 2;

/**
 * The number of bytes per row. Each row holds the corresponding part of every binary. The binaries are similar, so a
 * row compresses well as long as it fits in gzip's window.
 */
const ROW_BYTES = 24_000;

/** Returns source code that defines `codeOf(index)`, which returns the binary with that index. */
export function embedBinaries(binaries: readonly Uint8Array[]): string {
  const values = valuesByFrequency(binaries);
  const codes = new Map(values.map((value, rank) => [value, codeOfRank(rank)]));
  const rowCount = Math.ceil(binaries.reduce((sum, { length }) => sum + length, 0) / ROW_BYTES);
  const rows = Array.from({ length: rowCount }, (_, row) =>
    binaries.map((binary) => {
      const offset = (index: number) => Math.floor((binary.length * index) / rowCount);
      return Array.from(binary.subarray(offset(row), offset(row + 1)), (value) => codes.get(value)).join("");
    }),
  );
  return `const rows = [\n${rows.map((row) => JSON.stringify(row)).join(",\n")}\n];

function codeOf(index: number): Uint8Array<ArrayBuffer> {
  const alphabet = ${JSON.stringify(DIGITS)};
  const values = ${JSON.stringify(values)};
  const digits = new Uint8Array(128);
  for (let i = 0; i < alphabet.length; i++) digits[alphabet.charCodeAt(i)] = i;
  const text = rows.map((row) => row[index]).join("");
  const code = new Uint8Array(text.length);
  let length = 0;
  for (let i = 0; i < text.length; ) {
    let rank = digits[text.charCodeAt(i++)]!;
    if (rank >= ${SINGLE_DIGITS}) rank += (rank - ${SINGLE_DIGITS}) * ${DIGITS.length - 1} + digits[text.charCodeAt(i++)]!;
    code[length++] = values[rank]!;
  }
  return code.slice(0, length);
}
`;
}

/** Returns all 256 byte values, the most frequent first. */
function valuesByFrequency(binaries: readonly Uint8Array[]): number[] {
  const counts = new Uint32Array(256);
  for (const binary of binaries) for (const value of binary) counts[value]! += 1;
  return [...counts.keys()].sort((a, b) => counts[b]! - counts[a]!);
}

function codeOfRank(rank: number): string {
  if (rank < SINGLE_DIGITS) return DIGITS.charAt(rank);
  const rest = rank - SINGLE_DIGITS;
  return (
    DIGITS.charAt(SINGLE_DIGITS + Math.floor(rest / DIGITS.length)) + DIGITS.charAt(rest % DIGITS.length)
  );
}

/** The number of avatar colors. */
const TONES = 6;

/** Returns the first letter or digit of a name in uppercase, or a dot if there is none. */
export function initialOf(name: string): string {
  return /[\p{L}\p{N}]/u.exec(name)?.[0].toLocaleUpperCase() ?? "·";
}

/** Returns a deterministic color index for `text`, from 0 to `TONES - 1`. */
export function toneOf(text: string): number {
  let sum = 0;
  for (const character of text) sum = (sum * 31 + (character.codePointAt(0) ?? 0)) >>> 0;
  return sum % TONES;
}

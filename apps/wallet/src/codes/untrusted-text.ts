/** Line breaks and tabs, which separate words. */
const BREAKS = /[\t-\r\u0085\u2028\u2029]+/g;

/**
 * Control and formatting characters, including all bidirectional controls. The joiners U+200C and U+200D and the tag
 * characters of flags are exempt, because emoji and several scripts need them and they cannot reorder text.
 */
const CONTROLS = /(?![\u200c\u{e0020}-\u{e007f}]|\u200d)[\p{Cc}\p{Cf}\p{Cs}]/gu;

/** Combining marks beyond the fourth on one letter, which could be stacked to cover the neighboring lines. */
const STACKED_MARKS = /(\p{M}{4})\p{M}+/gu;

/**
 * Returns text from a code, link or memo as a single line without control characters, so that it cannot reorder or
 * hide itself or the text around it. Apply it where such text enters the app.
 */
export function sanitizeText(text: string): string {
  return text.replace(BREAKS, " ").replace(CONTROLS, "").replace(STACKED_MARKS, "$1").trim();
}

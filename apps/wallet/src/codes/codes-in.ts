/**
 * Returns candidate codes in pasted, scanned or dropped text, best first: links, a code wrapped over several lines,
 * then a code surrounded by words. The wallet identifies the real one by its checksum.
 */
export function codesIn(text: string): readonly string[] {
  const linked = /[?&]code=([^&\s]+)/.exec(text)?.[1];
  const found = [
    linked === undefined ? undefined : decoded(linked),
    ...["mob:\\S+", "mob:[^]+"].map((uri) => new RegExp(uri, "i").exec(text)?.[0]),
    ...[text.replace(/\s/g, ""), ...text.split(/[\s:;,"'()<>]+/)].filter((part) => BASE_58.test(part)),
  ];
  return [...new Set(found.filter((part) => part !== undefined))];
}

/**
 * Matches long base58 strings. MobileCoin codes exceed 100 characters, while other currencies' addresses are much
 * shorter.
 */
const BASE_58 = /^[1-9A-HJ-NP-Za-km-z]{90,}$/;

function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

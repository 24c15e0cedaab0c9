/**
 * Replaces the frequent words of an embedded script with short codes. Gzip finds a repetition only within 32 KB, so it
 * spells out a word such as `subaddress` again in every part of a large script. With codes, each word is spelled once.
 */

/** The control characters that minifiers write unescaped in a string. Every code starts with one of them. */
const LEADS =
  "\x01\x02\x03\x04\x05\x06\x0e\x0f\x10\x11\x12\x13\x14\x15\x16\x17\x18\x19\x1a\x1c\x1d\x1e\x1f\x7f";

/** The first leads are complete codes. Each of the others is followed by a digit. */
const SHORT_LEADS = LEADS.slice(0, 9);
const LONG_LEADS = LEADS.slice(SHORT_LEADS.length);

/** The characters that are most frequent in minified code come first, because gzip stores them in the fewest bits. */
const DIGITS = "etnrioa.,()=sclud{}:;fpmhgybv[]kxwEATSICRPMODBNLFKUVHGWjqzJQXYZ0123456789_!&|?+-*/>";

const CODES = [
  ...SHORT_LEADS,
  ...[...DIGITS].flatMap((digit) => Array.from(LONG_LEADS, (lead) => lead + digit)),
];

const IDIOMS =
  /(?:\}?function|return|for\(let|let|throw new|new|await|async) |(?:[!=]==)?void 0|this\.#?|Uint8Array|\.length|if\(|=>|\.{3}|[!=]==|&&|\|\||\$\{/;

const GZIP_WINDOW = 32_768;

interface PackedWords {
  readonly parts: readonly string[];
  /** The source of a function that takes a packed part and returns the original part. */
  readonly unpack: string;
}

/**
 * Packs the consecutive parts of a script with one dictionary. Each part can be unpacked separately.
 *
 * @param markers Characters that always get a code.
 */
export function packWords(parts: readonly string[], markers = ""): PackedWords {
  // A literal lead must always get a code, because it would otherwise be read as one.
  const required = LEADS + markers;
  const pattern = new RegExp(`[${required}]|${IDIOMS.source}|[A-Z]?[a-z]{3,}`, "g");
  const words = chooseWords(parts.join("\n"), pattern, required);
  const codes = new Map(words.map((word, rank) => [word, CODES[rank]]));
  const literal = JSON.stringify;
  return {
    parts: parts.map((part) => part.replace(pattern, (word) => codes.get(word) ?? word)),
    unpack: `(part) => {
  const words = ${literal(words.join())}.split(",");
  return part.replace(new RegExp(${literal(`[${SHORT_LEADS}]|[${LONG_LEADS}].`)}, "g"), (code) =>
    words[${literal(LEADS)}.indexOf(code[0]) + ${LONG_LEADS.length} * ${literal(DIGITS)}.indexOf(code.slice(1))]);
}`,
  };
}

/** Returns the words that benefit most from a code, the most frequent first. */
function chooseWords(script: string, pattern: RegExp, required: string): string[] {
  const uses = new Map<string, { count: number; saving: number; lastIndex: number }>();
  for (const { 0: word, index } of script.matchAll(pattern)) {
    const use = uses.get(word) ?? {
      count: 0,
      saving: required.includes(word) ? script.length : 0,
      lastIndex: index,
    };
    // A repetition within gzip's window is already cheap, so its code saves only a fraction of a byte.
    const saving = index - use.lastIndex > GZIP_WINDOW ? word.length - 2 : 0.5;
    uses.set(word, { count: use.count + 1, saving: use.saving + saving, lastIndex: index });
  }
  return [...uses]
    .sort(([, a], [, b]) => b.saving - a.saving)
    .slice(0, CODES.length)
    .sort(([, a], [, b]) => b.count - a.count)
    .map(([word]) => word);
}

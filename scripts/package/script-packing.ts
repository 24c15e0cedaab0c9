/**
 * Rewrites an embedded, minified script so that gzip compresses it better. Each step is reversible for any text, and only
 * its saving depends on the minifier.
 */
import { packWords } from "./word-packing.ts";

/** The minifier assigns top-level names in this order, starting with the first character. Only the second can be a digit. */
const NAME_CHARACTERS = "etnriaoscludfpmhg_vybxSCwTEDOkAjMNPFILRzBVHUWGKqJYXZQ$1024368579";
const FIRST_CHARACTERS = 54;

/** The markers for the name after the last declared one, for that name itself, and for those before it. */
const NAME_MARKERS = "\ue000\ue001\ue002\ue003\ue004\ue005";
const PROSE_MARKER = "\ue006";
const MARKERS = NAME_MARKERS + PROSE_MARKER;

const NAME = `(function )?([\\w$]{2,}|[${NAME_MARKERS}])`;
const PROSE = /(?<=[`}])[A-Za-z ,;:'.-]*(?: [a-z]{2,}){2}[A-Za-z0-9 ,;:'.-]*/g;

export interface PackedScript {
  /** The code of each part, without its messages. */
  readonly code: readonly string[];
  /** The messages of each part. They compress better next to each other than between the code. */
  readonly prose: readonly string[];
  /** The source of a function that takes a part's `code` and `prose`, and returns the original part. */
  readonly unpack: string;
}

/** Packs the consecutive parts of a script. @throws Error if the script contains a marker. */
export function packScript(parts: readonly string[]): PackedScript {
  if (parts.some((part) => [...MARKERS].some((marker) => part.includes(marker))))
    throw new Error("cannot pack a script that contains the characters U+E000 to U+E006; escape them");
  const code = parts.map((part) => markNames(part.replace(PROSE, PROSE_MARKER)));
  const prose = parts.map((part) => (part.match(PROSE) ?? []).join(PROSE_MARKER));
  const packed = packWords([...code, ...prose], MARKERS);
  const literal = JSON.stringify;
  return {
    code: packed.parts.slice(0, parts.length),
    prose: packed.parts.slice(parts.length),
    unpack: `(code, prose) => {
  const unpackWords = ${packed.unpack};
  const characters = ${literal(NAME_CHARACTERS)};
  const messages = unpackWords(prose).split(${literal(PROSE_MARKER)}).reverse();
  let last = 0;
  return unpackWords(code).replace(new RegExp(${literal(NAME)}, "g"), (match, keyword = "", name) => {
    const distance = ${literal(NAME_MARKERS)}.indexOf(name);
    if (distance < 0) {
      if (keyword && name.length === 2) last = characters.indexOf(name[0]) + ${FIRST_CHARACTERS} * characters.indexOf(name[1]);
      return match;
    }
    const rank = last + 1 - distance;
    if (keyword || distance === 0) last = rank;
    return keyword + characters[rank % ${FIRST_CHARACTERS}] + characters[(rank / ${FIRST_CHARACTERS}) | 0];
  }).replace(/${PROSE_MARKER}/g, () => messages.pop());
}`,
  };
}

/** Replaces names with markers. Declarations have consecutive names, and code mostly refers to the latest ones. */
function markNames(code: string): string {
  let last = 0;
  return code.replace(new RegExp(NAME, "g"), (match, keyword: string | undefined, name: string) => {
    if (name.length !== 2) return match;
    const first = NAME_CHARACTERS.indexOf(name.charAt(0));
    const rank = first + FIRST_CHARACTERS * NAME_CHARACTERS.indexOf(name.charAt(1));
    const distance = last + 1 - rank;
    const marker = first < FIRST_CHARACTERS ? NAME_MARKERS[distance] : undefined;
    if (keyword !== undefined || (marker !== undefined && distance === 0)) last = rank;
    return marker === undefined ? match : (keyword ?? "") + marker;
  });
}

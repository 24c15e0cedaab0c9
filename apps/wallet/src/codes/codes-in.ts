/**
 * Finds codes in pasted, scanned or dropped text. Only the characters around a code and the blanks inside it are
 * removed, so a mistyped code is never corrected. The wallet identifies a real code by its checksum.
 */
import { formatMobUri } from "@mobilecoin-ts/wire";

/** The minimum length of a code. Other currencies' addresses are much shorter. */
const MIN_CODE_LENGTH = 90;

/** The maximum length of a code, which is that of a request with the longest note. */
const MAX_CODE_LENGTH = 3_000;

/** The minimum length of code-like text that counts as a second code, even if it is mistyped or incomplete. */
const MIN_SECOND_CODE_LENGTH = 45;

/** The number of words by which a wrapped code may start or end away from where it appears to. */
const MAX_EDGE_WORDS = 5;

/** The maximum number of candidates, each of which takes a call to the wallet's worker. */
const MAX_CANDIDATES = 300;

/** Matches a web link's scheme, or the end of its host if it has no scheme. */
const WEB_LINK = /https?:\/\/|\.[a-z]{2,}\//;

/** Matches the part of a link that introduces a code or an offer. */
const WALLET_LINK = /b58\/|#\/[\w/]*\?(?:code|offer)=/;

const BASE_58 = /^[1-9A-HJ-NP-Za-km-z]+$/;
const ORDINARY_WORD = /^(?:[A-Z]?[a-z]+|[A-Z]+|\d+)$/;

/** Matches the breaks inside a wrapped code, with the hyphen or the quotation prefix that an email client adds. */
const BREAK = /-?[\s>]+/;

/** Returns the candidates for a code in a text, best first. */
export function codesIn(text: string): readonly string[] {
  const runs = listRuns(text);
  const found = new Set<string>();
  for (const candidate of listCandidates(runs)) {
    const isPossible = candidate.length >= MIN_CODE_LENGTH && candidate.length <= MAX_CODE_LENGTH;
    if (isPossible && BASE_58.test(candidate)) found.add(candidate);
    if (found.size === MAX_CANDIDATES) break;
  }
  return [...found];
}

function* listCandidates(runs: readonly (readonly string[])[]): Generator<string> {
  yield* runs.flat();
  for (const words of runs) {
    const first = words.findIndex(isCodeLike);
    if (first === -1 || words.join("").length < MIN_CODE_LENGTH) continue;
    const last = words.findLastIndex(isCodeLike);
    for (const start of listNear(first))
      for (const end of listNear(last)) yield words.slice(start, end + 1).join("");
  }
}

/** Returns the indexes around `index`, nearest first. */
function listNear(index: number): readonly number[] {
  const others = Array.from({ length: MAX_EDGE_WORDS }, (_, i) => [index - i - 1, index + i + 1]);
  return [index, ...others.flat()].filter((near) => near >= 0);
}

/** Returns a code as a `mob:` link with the numeric terms, such as a deadline, that follow it in a text. Without any, returns the code. */
export function keepLinkTerms(code: string, text: string): string {
  const [, ...rests] = cleanPasted(text).replace(/[\s>]/g, "").split(code);
  const query = rests
    .map((rest) => /^\/?(\?[\w=&.+-]*)/.exec(rest)?.[1])
    .find((found) => found !== undefined);
  const terms = Array.from(query?.matchAll(/[?&](\w+=[\d.]*\d)/g) ?? [], (match) => match[1]);
  return terms.length === 0 ? code : `${formatMobUri(code)}?${terms.join("&")}`;
}

/** Returns the parts of a text that look like a code or a piece of one, whether or not they are valid. */
export function listCodeLike(text: string): readonly string[] {
  return listRuns(text)
    .map((words) => words.filter(isCodeLike).join(""))
    .filter((part) => part !== "");
}

/** Returns whether a text that contains `code` also contains a different code, which may be mistyped. */
export function hasOtherCode(text: string, code: string): boolean {
  // If `code` is wrapped and starts in a link, dropping the link leaves a remainder that is not another code.
  return hasOtherPieces(text, code) && hasOtherPieces(dropUnrelatedLinks(text), code);
}

/** Removes the web links that are not a wallet's, because their ids look like pieces of codes. Whole codes in them remain. */
export function dropUnrelatedLinks(text: string): string {
  return text.replace(/\S+/g, (word) => {
    const start = word.search(WEB_LINK);
    if (start === -1 || WALLET_LINK.test(cleanPasted(word))) return word;
    return [word.slice(0, start), ...codesIn(word.slice(start)), ""].join(",");
  });
}

function hasOtherPieces(text: string, code: string): boolean {
  return listRuns(text).some((words) => {
    const joined = words.join("");
    const masked = joined.replaceAll(code, " ".repeat(code.length));
    let end = 0;
    const others = words.filter((word) => {
      end += word.length;
      return masked.endsWith(word, end) && isCodeLike(word);
    });
    const rest = others.join("");
    return rest.length >= MIN_SECOND_CODE_LENGTH && /[a-z]/.test(rest) && /[A-Z]/.test(rest);
  });
}

/** Returns the base64 or hex data of at least `minLength` characters in a text. Returns undefined unless there is exactly one. */
export function findEncoded(text: string, minLength: number): string | undefined {
  const found = cleanPasted(text)
    .split(/[^\w+/=\s>-]+/)
    .map((part) => {
      const words = part.split(/[\s>]+/);
      const encoded = words.filter((word) => word !== "" && !ORDINARY_WORD.test(word));
      // Data that is not wrapped can be told apart from the sentence around it.
      return (encoded.length <= 1 ? encoded : words).join("");
    })
    .filter((part) => part.length >= minLength);
  return new Set(found).size === 1 ? found[0] : undefined;
}

/** Removes invisible characters, terminal colors, the percent-encoding of links, and a payment link's return URL. */
export function cleanPasted(text: string): string {
  let decoded = text;
  // A mail service may wrap a link that already holds an encoded `mob:` URI.
  for (let round = 0; round < 3; round++)
    decoded = decoded.replace(/[?&]return=[^&\s]*/g, " ").replace(/(?:%[0-9a-f]{2})+/gi, decodeEscapes);
  return decoded
    .normalize("NFKC")
    .replace(/\p{Cc}\[[\d;]*m|[\p{Cf}\p{Default_Ignorable_Code_Point}]/gu, "")
    .replace(/\p{Cc}/gu, " ");
}

function decodeEscapes(escapes: string): string {
  try {
    return decodeURIComponent(escapes);
  } catch {
    // Text that is not a link can contain a percent sign.
    return escapes;
  }
}

/** Splits a text at its punctuation, and each part into its ASCII words. */
function listRuns(text: string): readonly (readonly string[])[] {
  return cleanPasted(text)
    .replace(/\s+/g, " ")
    .split(/[^\dA-Za-z >-]+|-(?![ >])/)
    .map((run) => run.split(BREAK).filter((word) => word !== ""));
}

/** Returns whether a word is neither an ordinary word or number, nor a hash. */
function isCodeLike(word: string): boolean {
  return !ORDINARY_WORD.test(word) && !/^[0-9a-f]{32,}$/i.test(word);
}

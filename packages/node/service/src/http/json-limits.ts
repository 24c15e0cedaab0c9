import { HttpError } from "./http-error.ts";

const MAX_DEPTH = 64;
/**
 * The maximum number of characters in a JSON number. A 64-bit integer has up to 20 digits, and a double needs at most
 * 24 characters.
 */
const MAX_NUMBER_LENGTH = 40;
const NUMBERS_PER_ELEMENT = 7;

const [QUOTE, BACKSLASH, COMMA, MINUS, ZERO, NINE] = [0x22, 0x5c, 0x2c, 0x2d, 0x30, 0x39];
const [OPEN_ARRAY, CLOSE_ARRAY, OPEN_OBJECT, CLOSE_OBJECT] = [0x5b, 0x5d, 0x7b, 0x7d];
const [PLUS, POINT, LOWER_E, UPPER_E] = [0x2b, 0x2e, 0x65, 0x45];

/**
 * Checks the nesting depth, element count and number lengths of JSON in one pass without allocating, so that a rejected body costs almost
 * nothing. Syntax errors are left to the parser.
 *
 * @param maxElements limits the total number of objects, arrays and strings, and the length of each array. Numbers have a
 *   higher limit: they need little memory, and some formats encode keys as arrays of bytes.
 * @throws HttpError `InvalidJson`
 */
export function checkJsonLimits(text: string, maxElements: number): void {
  const commas = new Array<number>(MAX_DEPTH + 1).fill(0);
  let depth = 0;
  let elements = 0;
  let numbersLeft = NUMBERS_PER_ELEMENT * maxElements;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === QUOTE) {
      elements++;
      for (at++; at < text.length && text.charCodeAt(at) !== QUOTE; at++) {
        if (text.charCodeAt(at) === BACKSLASH) at++;
      }
    } else if (code === OPEN_ARRAY || code === OPEN_OBJECT) {
      elements++;
      if (++depth > MAX_DEPTH) throw exceeded(`is nested more than ${MAX_DEPTH} levels deep`);
      commas[depth] = 0;
    } else if (code === CLOSE_ARRAY || code === CLOSE_OBJECT) {
      if (--depth <= 0) return;
    } else if (code === COMMA) {
      if (++commas[depth]! >= maxElements) throw exceeded(`has more than ${maxElements} elements`);
    } else if (code === MINUS || (code >= ZERO && code <= NINE)) {
      if (--numbersLeft < 0) throw exceeded(`has more than ${NUMBERS_PER_ELEMENT * maxElements} numbers`);
      const start = at;
      while (isInNumber(text.charCodeAt(at + 1))) at++;
      if (at - start >= MAX_NUMBER_LENGTH) {
        throw exceeded(`has a number of more than ${MAX_NUMBER_LENGTH} characters`);
      }
    }
    if (elements > maxElements) throw exceeded(`has more than ${maxElements} elements`);
  }
}

function isInNumber(code: number): boolean {
  if (code >= ZERO && code <= NINE) return true;
  return code === POINT || code === LOWER_E || code === UPPER_E || code === PLUS || code === MINUS;
}

function exceeded(problem: string): HttpError {
  return new HttpError("InvalidJson", `the request body ${problem}`);
}

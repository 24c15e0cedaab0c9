import { type Document, type DocumentPath, describePath, UNREADABLE } from "../document.ts";
import { DocumentError, describeAt } from "../error.ts";
import { positionAt } from "../position.ts";
import { describeStrayCharacter } from "../stray-character.ts";

/** The maximum nesting depth of arrays and objects. It is limited because schemas read documents recursively. */
const MAX_DEPTH = 128;

const INTEGER = /^-?(?:0|[1-9][0-9]*)$/;
const NUMBER = /-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][+-]?[0-9]+)?/y;
/** Matches the characters that need special handling in a string: quotation mark, backslash and control characters. */
const IN_STRING = /[^ !#-[\]-\uffff]/g;
const ESCAPE = /\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})/y;
/** Matches a bare word, which is either a literal or an unrecognized token. */
const WORD = /[\p{L}\p{N}_.+-]+/uy;

const LITERALS: ReadonlyMap<string, Document> = new Map([
  ["true", true],
  ["false", false],
  ["null", null],
]);

const isSpace = (code: number) => code === 0x20 || code === 0x0a || code === 0x0d || code === 0x09;

/** A callback invoked for every value, with the offset of the value or, in an object, of its key. */
export type JsonVisitor = (path: DocumentPath, offset: number) => void;

export interface JsonReaderOptions {
  readonly name?: string | undefined;
  readonly visit?: JsonVisitor | undefined;
  readonly onWarning?: ((warning: string) => void) | undefined;
  /** Whether to reject duplicate keys. */
  readonly strict?: boolean | undefined;
}

/**
 * A JSON parser that accepts the same syntax as `JSON.parse`. It also preserves integer precision and limits nesting
 * depth. Its errors report the position and the problem but never quote values, which may be secret.
 */
export class JsonReader {
  readonly #text: string;
  readonly #name: string | undefined;
  readonly #visit: JsonVisitor | undefined;
  readonly #onWarning: ((warning: string) => void) | undefined;
  readonly #isStrict: boolean;
  /** The path to the current value. */
  readonly #path: (string | number)[] = [];
  #at = 0;

  constructor(text: string, options: JsonReaderOptions) {
    this.#text = text;
    this.#name = options.name;
    this.#visit = options.visit;
    this.#onWarning = options.onWarning;
    this.#isStrict = options.strict === true;
  }

  /** @throws DocumentError `Malformed`, `LimitExceeded` */
  read(): Document {
    this.#skipSpace();
    if (this.#at === this.#text.length) throw this.#error(this.#at, "the document is empty");
    const document = this.#value();
    this.#skipSpace();
    if (this.#at < this.#text.length) {
      throw this.#error(this.#at, this.#stray() ?? "unexpected content after the end of the document");
    }
    return document;
  }

  #value(): Document {
    const start = this.#at;
    const first = this.#text[start];
    if (first === "{") return this.#object();
    if (first === "[") return this.#array();
    if (first === '"') return this.#string();
    const number = this.#take(NUMBER);
    if (number !== "" && this.#isAtEndOfValue()) {
      if (!INTEGER.test(number)) return UNREADABLE;
      const value = Number(number);
      return Number.isSafeInteger(value) ? value : BigInt(number);
    }
    const word = number + this.#take(WORD);
    const literal = LITERALS.get(word);
    if (literal === undefined) throw this.#invalidValue(start, word);
    return literal;
  }

  #isAtEndOfValue(): boolean {
    const next = this.#text[this.#at];
    return next === undefined || " \t\r\n,]}".includes(next);
  }

  #array(): readonly Document[] {
    const items: Document[] = [];
    this.#entries("]", () => {
      this.#path.push(items.length);
      this.#visit?.(this.#path, this.#at);
      items.push(this.#value());
      this.#path.pop();
    });
    return items;
  }

  #object(): ReadonlyMap<string, Document> {
    const members = new Map<string, Document>();
    this.#entries("}", () => {
      const start = this.#at;
      if (this.#text[start] !== '"') {
        throw this.#error(start, this.#stray() ?? "expected a key in double quotation marks");
      }
      const name = this.#string();
      this.#skipSpace();
      if (this.#text[this.#at] !== ":") {
        const reason =
          "expected a colon after the key: check for a missing colon or an earlier missing quotation mark";
        throw this.#error(this.#at, this.#stray() ?? reason);
      }
      this.#at += 1;
      this.#skipSpace();
      this.#path.push(name);
      this.#visit?.(this.#path, start);
      if (members.has(name)) this.#reportDuplicateKey(start);
      members.set(name, this.#value());
      this.#path.pop();
    });
    return members;
  }

  /** Reads the entries between a pair of brackets or braces. */
  #entries(end: "]" | "}", readEntry: () => void): void {
    const start = this.#at;
    if (this.#path.length >= MAX_DEPTH) {
      throw this.#error(start, `nesting exceeds the maximum depth of ${MAX_DEPTH}`, "LimitExceeded");
    }
    this.#at += 1;
    for (let comma: number | undefined; ;) {
      this.#skipSpace();
      if (this.#at >= this.#text.length) {
        throw this.#error(start, `unexpected end of input: this ${this.#text[start]} has no closing ${end}`);
      }
      if (this.#text[this.#at] === end) {
        if (comma !== undefined)
          throw this.#error(comma, `trailing comma before the closing ${end}: remove it`);
        this.#at += 1;
        return;
      }
      readEntry();
      this.#skipSpace();
      comma = undefined;
      if (this.#text[this.#at] === ",") {
        comma = this.#at;
        this.#at += 1;
      } else if (this.#at < this.#text.length && this.#text[this.#at] !== end) {
        throw this.#error(this.#at, this.#stray() ?? this.#missingBetween(end));
      }
    }
  }

  /** Describes what is missing between the previous entry and the current character. */
  #missingBetween(end: "]" | "}"): string {
    return /[\]}]/.test(this.#text[this.#at] ?? "")
      ? `missing closing ${end}`
      : `missing comma or closing ${end}`;
  }

  #string(): string {
    const start = this.#at;
    this.#at += 1;
    for (let escaped = false; ; escaped = true) {
      IN_STRING.lastIndex = this.#at;
      this.#at = IN_STRING.exec(this.#text)?.index ?? this.#text.length;
      if (this.#text[this.#at] === '"') {
        this.#at += 1;
        const raw = this.#text.slice(start, this.#at);
        return escaped ? String(JSON.parse(raw)) : raw.slice(1, -1);
      }
      if (this.#take(ESCAPE) === "") throw this.#badString(start);
    }
  }

  #badString(start: number): DocumentError {
    switch (this.#text[this.#at]) {
      case "\\":
        return this.#error(this.#at, "a backslash in a string must be doubled, as in C:\\\\data");
      case "\t":
        return this.#error(this.#at, "a tab in a string must be written as \\t");
      case undefined:
      case "\n":
      case "\r":
        return this.#error(start, "unterminated string: no closing quotation mark on this line");
      default:
        return this.#error(this.#at, "unexpected control character in string: remove it");
    }
  }

  /** Creates the error for an invalid value. `word` is used only to classify the problem and is never quoted. */
  #invalidValue(start: number, word: string): DocumentError {
    this.#at = start;
    const first = this.#text[start];
    if (first === undefined) return this.#error(start, "unexpected end of input: expected a value");
    if (",:]}".includes(first)) return this.#error(start, "missing value");
    if (/^(?:true|false|null|none)$/i.test(word)) {
      return this.#error(start, "true, false and null must be lowercase in JSON");
    }
    if (/^[+-]?\.?[0-9]/.test(word)) {
      return this.#error(
        start,
        "invalid number: write numbers like 1000 or 0.5, and put strings in quotation marks",
      );
    }
    return this.#error(start, this.#stray() ?? "strings must be in double quotation marks");
  }

  /** Describes the problem with the current character if it is a common mistake. */
  #stray(): string | undefined {
    const rest = this.#text.slice(this.#at, this.#at + 2);
    if (rest.startsWith("#") || rest === "//" || rest === "/*")
      return "JSON does not allow comments: remove this one";
    if (rest.startsWith("'")) return "JSON requires double quotation marks, not single ones";
    if (rest.startsWith("=")) return "expected a colon after the key, not =";
    if (rest.startsWith(",")) return "extra comma: remove it";
    if (rest.startsWith(";")) return "separate values with a comma, not a semicolon";
    return describeStrayCharacter(rest);
  }

  #skipSpace(): void {
    while (isSpace(this.#text.charCodeAt(this.#at))) this.#at += 1;
  }

  #take(pattern: RegExp): string {
    pattern.lastIndex = this.#at;
    const taken = pattern.exec(this.#text)?.[0] ?? "";
    this.#at += taken.length;
    return taken;
  }

  /** Reports a duplicate key, as an error in strict mode and as a warning otherwise. */
  #reportDuplicateKey(offset: number): void {
    // Return early if nothing will be reported, because finding the line and column takes a pass over the text.
    if (!this.#isStrict && this.#onWarning === undefined) return;
    const reason = `${describePath(this.#path)} is defined more than once`;
    if (this.#isStrict) throw this.#error(offset, `${reason}: remove one of them`);
    const position = { name: this.#name, ...positionAt(this.#text, offset) };
    this.#onWarning?.(describeAt(position, `${reason}; the last value is used`));
  }

  #error(offset: number, reason: string, code: "Malformed" | "LimitExceeded" = "Malformed"): DocumentError {
    return new DocumentError(code, reason, { name: this.#name, ...positionAt(this.#text, offset) });
  }
}

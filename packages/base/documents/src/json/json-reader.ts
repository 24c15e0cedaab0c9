import { type Document, type DocumentPath, describePath, UNREADABLE } from "../document.ts";
import { DocumentError, describeAt } from "../error.ts";
import { placeAt } from "../place.ts";
import { describeStrayCharacter } from "../stray-character.ts";

/** Arrays and objects within one another that are read at most: shapes are read recursively. */
const MAX_DEPTH = 128;

const INTEGER = /^-?(?:0|[1-9][0-9]*)$/;
const NUMBER = /-?(?:0|[1-9][0-9]*)(?:\.[0-9]+)?(?:[eE][+-]?[0-9]+)?/y;
/** All but the characters that stand for themselves in a text: quotation mark, backslash, controls. */
const IN_STRING = /[^ !#-[\]-\uffff]/g;
const ESCAPE = /\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})/y;
/** What stands at a place where nothing known does. */
const WORD = /[\p{L}\p{N}_.+-]+/uy;

const LITERALS: ReadonlyMap<string, Document> = new Map([
  ["true", true],
  ["false", false],
  ["null", null],
]);

const isSpace = (code: number) => code === 0x20 || code === 0x0a || code === 0x0d || code === 0x09;

/** Told of every value, with the offset where it begins, or where its name does. */
export type JsonVisitor = (path: DocumentPath, offset: number) => void;

export interface JsonReaderOptions {
  readonly name?: string | undefined;
  readonly visit?: JsonVisitor | undefined;
  readonly onWarning?: ((warning: string) => void) | undefined;
  /** Whether a name that comes twice is refused. */
  readonly strict?: boolean | undefined;
}

/**
 * Reads JSON as `JSON.parse` does, with what that lacks: every digit of integers, a limit on depth, and refusals that
 * tell the place and the fault, and quote nothing of the text, which may hold a secret.
 */
export class JsonReader {
  readonly #text: string;
  readonly #name: string | undefined;
  readonly #visit: JsonVisitor | undefined;
  readonly #onWarning: ((warning: string) => void) | undefined;
  readonly #isStrict: boolean;
  /** Steps to the value at hand. */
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
    if (this.#at === this.#text.length) throw this.#refusal(this.#at, "there is nothing in this text");
    const document = this.#value();
    this.#skipSpace();
    if (this.#at < this.#text.length) {
      throw this.#refusal(
        this.#at,
        this.#stray() ?? "the document ends before this, and more stands behind it",
      );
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
    if (literal === undefined) throw this.#noValue(start, word);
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
        throw this.#refusal(start, this.#stray() ?? "a name is expected here, in double quotation marks");
      }
      const name = this.#string();
      this.#skipSpace();
      if (this.#text[this.#at] !== ":") {
        const reason = "a colon is missing here, between a name and its value, or a quotation mark before";
        throw this.#refusal(this.#at, this.#stray() ?? reason);
      }
      this.#at += 1;
      this.#skipSpace();
      this.#path.push(name);
      this.#visit?.(this.#path, start);
      if (members.has(name)) this.#tellAgain(start);
      members.set(name, this.#value());
      this.#path.pop();
    });
    return members;
  }

  /** Reads what stands between brackets, one entry after the other. */
  #entries(end: "]" | "}", readEntry: () => void): void {
    const start = this.#at;
    if (this.#path.length >= MAX_DEPTH) {
      throw this.#refusal(start, `this is nested more than ${MAX_DEPTH} deep`, "LimitExceeded");
    }
    this.#at += 1;
    for (let comma: number | undefined; ; ) {
      this.#skipSpace();
      if (this.#at >= this.#text.length) {
        throw this.#refusal(
          start,
          `this ${this.#text[start]} has no closing ${end}: the text ends before it`,
        );
      }
      if (this.#text[this.#at] === end) {
        if (comma !== undefined)
          throw this.#refusal(comma, `a comma stands before the closing ${end}: remove it`);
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
        throw this.#refusal(this.#at, this.#stray() ?? this.#missingBetween(end));
      }
    }
  }

  /** What is missing between an entry and what stands at hand. */
  #missingBetween(end: "]" | "}"): string {
    return /[\]}]/.test(this.#text[this.#at] ?? "")
      ? `a closing ${end} is missing before this`
      : `a comma is missing before this, or a closing ${end}`;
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
        return this.#refusal(this.#at, "a backslash in a text is written as two, as in C:\\\\folder");
      case "\t":
        return this.#refusal(this.#at, "a tab in a text is written as \\t");
      case undefined:
      case "\n":
      case "\r":
        return this.#refusal(start, "the text that begins here has no closing quotation mark on its line");
      default:
        return this.#refusal(this.#at, "a control character stands in this text: remove it");
    }
  }

  /** @param word what stands there, to tell the kind of fault by; it is not quoted. */
  #noValue(start: number, word: string): DocumentError {
    this.#at = start;
    const first = this.#text[start];
    if (first === undefined) return this.#refusal(start, "the text ends where a value is expected");
    if (",:]}".includes(first)) return this.#refusal(start, "a value is missing before this");
    if (/^(?:true|false|null|none)$/i.test(word)) {
      return this.#refusal(start, "JSON writes true, false and null in small letters");
    }
    if (/^[+-]?\.?[0-9]/.test(word)) {
      return this.#refusal(
        start,
        "a number is written like 1000 or 0.5, a text in quotation marks; this is neither",
      );
    }
    return this.#refusal(start, this.#stray() ?? "a text is written in double quotation marks");
  }

  /** What is wrong with the character at hand, where that alone tells. */
  #stray(): string | undefined {
    const rest = this.#text.slice(this.#at, this.#at + 2);
    if (rest.startsWith("#") || rest === "//" || rest === "/*")
      return "JSON has no comments: remove this one";
    if (rest.startsWith("'")) return "JSON takes double quotation marks only, not single ones";
    if (rest.startsWith("=")) return "a name is followed by a colon, not by =";
    if (rest.startsWith(",")) return "there is a comma too many here: remove it";
    if (rest.startsWith(";")) return "values are followed by a comma, not by a semicolon";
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

  /** A name comes for the second time. */
  #tellAgain(offset: number): void {
    // Finding the line and column takes a pass over the text.
    if (!this.#isStrict && this.#onWarning === undefined) return;
    const reason = `${describePath(this.#path)} stands here again`;
    if (this.#isStrict) throw this.#refusal(offset, `${reason}: remove one of them`);
    const place = { name: this.#name, ...placeAt(this.#text, offset) };
    this.#onWarning?.(describeAt(place, `${reason}, and the last one counts`));
  }

  #refusal(offset: number, reason: string, code: "Malformed" | "LimitExceeded" = "Malformed"): DocumentError {
    return new DocumentError(code, reason, { name: this.#name, ...placeAt(this.#text, offset) });
  }
}

/** Decides which field a caller meant by a name, and whether a value suits that field. */
import { isObject, readField } from "../../known-fields.ts";
import { findNamedToken, parseAmount } from "../../parse-amount.ts";
import { isTypo, normalize, resemblesFeeLimit, resemblesIdempotencyKey } from "../../service-restrictions.ts";
import { findTokenId } from "../../token-id.ts";
import { findUnit, STANDARD_TOKENS } from "../../tokens.ts";
import { FIELDS, type Field, type FieldName, type ValueKind } from "./call-table.ts";

/** Returns the names of an object's own and inherited fields, but not its methods. An ORM's columns are often getters. */
export function listNames(record: object): readonly string[] {
  const names = new Set<string>();
  for (let owner = record; owner !== null; owner = Object.getPrototypeOf(owner)) {
    // This recognizes the `Object.prototype` of any realm.
    if (owner !== record && Object.hasOwn(owner, "isPrototypeOf")) break;
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(owner)))
      if (owner === record || typeof value !== "function") names.add(name);
  }
  return [...names];
}

/** Returns the field that has this name, in any letter case and with any separators. */
export function findSpelled(name: string, fields: readonly FieldName[]): FieldName | undefined {
  const plain = name.toLowerCase().replace(/[_-]/g, "");
  return fields.find((field) => field.toLowerCase() === plain);
}

export interface Resemblance {
  readonly field: FieldName;
  /** Whether the name is a form of the field's own, as opposed to a synonym or a typo, which may be unrelated. */
  readonly isCertain: boolean;
}

/** Returns the first of `fields` that a name resembles. */
export function findResembled(name: string, fields: readonly FieldName[]): Resemblance | undefined {
  const plain = normalize(name);
  const form = fields.find(
    (field) => normalize(field) === plain || (field === "idempotencyKey" && resemblesIdempotencyKey(name)),
  );
  if (form !== undefined) return { field: form, isCertain: true };
  const similar = fields.find((field) => {
    const { synonyms }: Field = FIELDS[field];
    if (synonyms?.split(" ").map(normalize).includes(plain)) return true;
    return isTypo(plain, normalize(field)) || (field === "maxFee" && resemblesFeeLimit(name));
  });
  return similar && { field: similar, isCertain: false };
}

/** Returns the token that an amount names, unless it is a bare number or has a symbol that only its network knows. */
export function findAmountToken(amount: unknown): bigint | undefined {
  return typeof amount === "string"
    ? findNamedToken(amount, undefined)
    : findTokenId(readField(amount, "tokenId"));
}

/** Returns the token that an id or a standard symbol stands for. */
export function findToken(value: unknown): bigint | undefined {
  return findTokenId(value) ?? (typeof value === "string" ? findUnit(value, undefined)?.id : undefined);
}

/** The shortest printable code of an address has about 100 characters. */
const MIN_CODE_LENGTH = 90;

/**
 * Returns whether a field of this kind could take a value.
 *
 * @param tokenId The payment's token, if it is known. Only a standard token limits the symbols that an amount can have.
 */
export function canTake(kind: ValueKind, value: unknown, tokenId: bigint | undefined): boolean {
  switch (kind) {
    case "address":
      return typeof value === "string"
        ? value.length >= MIN_CODE_LENGTH
        : readField(value, "viewPublicKey") !== undefined;
    case "amount": {
      if (typeof value !== "string") return typeof (readField(value, "value") ?? value) === "bigint";
      const isStandard = STANDARD_TOKENS.some(({ id }) => id === tokenId);
      return (
        /^\s*\d[\d\s.,]*\p{L}[^:]*$/u.test(value) && (!isStandard || findAmountToken(value) !== undefined)
      );
    }
    case "callback":
      return typeof value === "function";
    case "flag":
      return typeof value === "boolean";
    case "index":
      return typeof value === "bigint";
    case "inputs":
      return Array.isArray(value) && value.length > 0 && value.every(ArrayBuffer.isView);
    // The option rejects a number, but a retry that relied on an order's number would pay twice.
    case "key":
      return value !== "" && ["string", "number", "bigint"].includes(typeof value);
    case "memos":
      return (
        value === "history" ||
        value === "none" ||
        ["sender", "paymentIntentId", "redemption"].some((name) => readField(value, name) !== undefined)
      );
    case "number":
      return typeof value === "number";
    case "partial":
      return readField(value, "minFill") !== undefined;
    case "signal":
      return typeof readField(value, "aborted") === "boolean";
    case "text":
      return typeof value === "string";
    case "token":
      return findToken(value) !== undefined;
  }
}

/** Works like `canTake`, but also accepts a quantity in a form that the field would reject, such as a plain number. */
export function couldMean(kind: ValueKind, value: unknown, tokenId: bigint | undefined): boolean {
  if (canTake(kind, value, tokenId)) return true;
  if (kind === "partial") return isObject(value) || couldMean("amount", value, tokenId);
  if (kind === "amount" && readField(value, "fill") !== undefined) return true;
  if (
    kind === "index" &&
    (value instanceof Date || canTake("address", readField(value, "address") ?? value, tokenId))
  )
    return true;
  const isNumeric = typeof value === "number" || (typeof value === "string" && /^[\d.]+$/.test(value));
  return isNumeric && (kind === "amount" || kind === "index");
}

/** Returns whether two values of a field mean the same, although they may have different forms. */
export function isSameValue(kind: ValueKind, a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (kind === "token") return findToken(a) !== undefined && findToken(a) === findToken(b);
  if (kind === "amount") {
    const [tokenA, tokenB] = [a, b].map(findAmountToken);
    return isSameData(readUnits(a), readUnits(b)) && (tokenA ?? tokenB) === (tokenB ?? tokenA);
  }
  return isSameData(a, b) || (kind === "address" && typeof a !== typeof b && String(a) === String(b));
}

/** Returns an amount in smallest units, or the value unchanged if it is not an amount in a standard token. */
function readUnits(amount: unknown): unknown {
  if (typeof amount !== "string") return readField(amount, "value") ?? amount;
  try {
    return parseAmount(amount).value;
  } catch {
    // The text is compared instead.
    return amount;
  }
}

/** The nesting of an option's value, such as a list of byte arrays, with room to spare. The limit ends a cycle. */
const MAX_DEPTH = 4;

function isSameData(a: unknown, b: unknown, depth = 0): boolean {
  if (a === b) return true;
  if (typeof a === "function" || a === undefined || b === undefined || depth > MAX_DEPTH) return false;
  if (!isObject(a) || !isObject(b)) return !isObject(a) && !isObject(b) && String(a) === String(b);
  const names = Object.keys({ ...a, ...b });
  return (
    names.length > 0 && names.every((name) => isSameData(readField(a, name), readField(b, name), depth + 1))
  );
}

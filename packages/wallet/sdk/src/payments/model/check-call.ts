/**
 * No call ignores a field that its caller could have meant as a key or a limit. JavaScript has no type checks, and
 * TypeScript accepts extra fields in a variable, so every spending call first passes its arguments through `checkCall`.
 *
 * Other extra fields are accepted, because programs pass their own database rows. Pages and hooks load this module, so it
 * must not import cryptography.
 */
import { SdkError } from "../../error.ts";
import { describeNonRecord, isObject, readField } from "../../known-fields.ts";
import { normalize, PARAMETER_GROUP, resemblesIdempotencyKey } from "../../service-restrictions.ts";
import { findTokenId } from "../../token-id.ts";
import {
  CALLS,
  type Call,
  type CallName,
  FIELDS,
  type Field,
  type FieldName,
  PAY_OPTIONS,
  type ValueKind,
} from "./call-table.ts";
import {
  canTake,
  couldMean,
  findAmountToken,
  findResembled,
  findSpelled,
  findToken,
  isSameValue,
  listNames,
} from "./field-matching.ts";

const RESTRICTING = Object.keys(FIELDS).filter(isRestricting);

function findField(name: string): Field | undefined {
  const fields: Readonly<Record<string, Field>> = FIELDS;
  return fields[name];
}

function isRestricting(name: string): name is FieldName {
  return findField(name)?.restricts === true;
}

/** The names that identify a result of the SDK: a quote, an entry, a payment, a gift, a merge step or a shortfall. */
const RESULT_MARKERS = [
  ["amount", "total"],
  ["kind", "blockIndex"],
  ["purpose", "outcome"],
  ["tx", "txHash"],
  ["createdIn"],
  ["stepsLeft"],
  ["available", "required"],
];

/** The fields that such a result reports, although they have the name of an option. */
const RESULT_FIELDS: readonly string[] = ["fee", "tombstoneBlock", "note"];

const EXPECTED: Partial<Record<ValueKind, { readonly text: string; accepts(value: unknown): boolean }>> = {
  index: { text: "a bigint, such as 7n", accepts: (value) => typeof value === "bigint" },
  key: { text: "a string; pass String(id) for a number", accepts: (value) => typeof value === "string" },
  memos: {
    text: '"history", "none" or an object; payments cannot carry text',
    accepts: (value) => isObject(value) || canTake("memos", value, undefined),
  },
  partial: {
    text: "an object with a `minFill`",
    accepts: (value) => !value || canTake("partial", value, undefined),
  },
};

/** The values with which a normalized name asks a call to send nothing. */
const DRY_RUNS = new Map([
  ...["dryrun", "isdryrun", "simulate", "validateonly"].map((name) => [name, true] as const),
  ...["submit", "broadcast"].map((name) => [name, false] as const),
]);

/** The names of a sweep's unknown options whose bigints are not amounts. */
const NOT_AN_AMOUNT = /([a-z]|^)(Id|Index|At|Time|Count|Block)$|(^|_)(id|index|at|time|count|block)$/;

/** The options objects that a call has built a payment with. A program may pass the same one to `submit` or `cancel`. */
const applied = new WeakSet<object>();

/** The warnings that were logged. The limit bounds the memory if field names come from outside. */
const warned = new Set<string>();
const MAX_WARNED = 1000;

/** The options of `usePayment`, whose key applies unless the call has one. */
export interface HookOptions {
  readonly hookOptions: unknown;
}

/**
 * Checks a call's arguments, and returns them with a copy of the options that has only the defined, known fields.
 *
 * @throws SdkError `InvalidPayment`, with the outcome `unknown` and without a key, because a misplaced key may have paid.
 */
export function checkCall<Args extends readonly unknown[]>(
  name: CallName,
  args: Args,
  hook?: HookOptions,
): Args;
export function checkCall(name: CallName, args: readonly unknown[], hook?: HookOptions): readonly unknown[] {
  return new CallCheck(name, CALLS[name], args, hook?.hookOptions).run();
}

/**
 * Checks a call that takes no arguments, such as a hook's `confirm`. An event handler's arguments pass.
 *
 * @throws The same error as `checkCall`.
 */
export function checkAction(name: string, args: readonly unknown[]): void {
  const check = new CallCheck(
    name,
    { parameters: [], advice: "pass it to `pay` or `review`" },
    [],
    undefined,
  );
  for (const argument of args.filter(isObject))
    check.checkColumns(argument, PAY_OPTIONS.filter(isRestricting));
}

class CallCheck {
  readonly #name: string;
  readonly #call: Call;
  readonly #args: readonly unknown[];
  readonly #hookOptions: unknown;
  readonly #options: unknown;
  /** The first argument, or each payee of a batch. */
  readonly #subjects: readonly unknown[];
  /** The fields that the call reads. */
  readonly #supported: readonly FieldName[];
  readonly #ignored: string[] = [];

  constructor(name: string, call: Call, args: readonly unknown[], hookOptions: unknown) {
    const { options = [], fields = [], first } = call;
    this.#name = name;
    this.#call = call;
    this.#args = args;
    this.#hookOptions = hookOptions ?? undefined;
    this.#options = args[call.parameters.indexOf("options")] ?? undefined;
    this.#subjects = call.fields ? args.slice(0, 1).flat() : args.slice(0, 1);
    this.#supported = [...options, ...fields, ...(first ? [first] : [])];
  }

  run(): readonly unknown[] {
    const { parameters, options = [], internal = [] } = this.#call;
    const own = [...options, ...internal];
    this.#requireRecord(this.#options, "the options");
    this.#requireRecord(this.#hookOptions, "the options of `usePayment`");
    for (const subject of this.#subjects) this.#checkSubject(subject);
    this.#checkValues();
    this.#checkOptions(this.#options, own, "the options");
    this.#checkOptions(this.#hookOptions, ["idempotencyKey"], "the options of `usePayment`");
    for (const extra of this.#args.slice(parameters.length)) this.#checkExtraArgument(extra);
    this.#warn();
    if (this.#call.fields && isObject(this.#options)) applied.add(this.#options);

    const defined = own.map((name) => [name, this.#readOption(name)] as const);
    const copy = this.#options && Object.fromEntries(defined.filter(([, value]) => value !== undefined));
    return parameters.map((parameter, index) => (parameter === "options" ? copy : this.#args[index]));
  }

  /** Returns a known option, unless it is a row's column that only has the same name, such as `from: "alice"`. */
  #readOption(name: string): unknown {
    const value = readField(this.#options, name);
    const { kind = "amount" } = findField(name) ?? {};
    return kind !== "amount" && !couldMean(kind, value, undefined) && this.#isColumn(name, value)
      ? undefined
      : value;
  }

  #requireRecord(value: unknown, label: string): void {
    if (value === undefined) return;
    const type = describeNonRecord(value);
    if (type === undefined) return;
    const { options = [] } = this.#call;
    const example = options.includes("idempotencyKey") ? "idempotencyKey" : options[0];
    throw this.#reject(`expected ${label} to be an object such as { ${example} }, got ${type}`);
  }

  #checkSubject(subject: unknown): void {
    const { parameters, fields, first } = this.#call;
    const type = describeNonRecord(subject);
    if (fields && type !== undefined)
      throw this.#reject(
        `expected the ${parameters[0]} to be an object such as { ${fields.slice(0, 2).join(", ")} }, got ${type}`,
      );
    const needsString = parameters[0] === "code" || (first === "idempotencyKey" && !readField(subject, "id"));
    if (readField(subject, "then") !== undefined || (needsString && typeof subject !== "string"))
      throw this.#reject(`expected the ${parameters[0]}, got ${type ?? "an object without its id or text"}`);
    if (!isObject(subject) || type !== undefined) return;

    // An object that only identifies a payment, a gift or an offer may record how it was built.
    const describesNew = fields !== undefined || first === "amount" || first === "to";
    const unsupported = describesNew
      ? this.#listUnsupported([...PAY_OPTIONS, ...(fields ? (["tokenId"] as const) : [])])
      : [];
    this.checkColumns(subject, [...this.#supported, ...unsupported], fields ?? ["tokenId"]);
    if (fields && readField(subject, "amount") === undefined && readField(subject, "value") !== undefined)
      throw this.#rejectField("value", `the ${parameters[0]}`, "amount");
    if (fields?.includes("to")) this.#checkPayee(subject);
  }

  /** Rejects the few columns without an option's name that no correct payment has, and warns about doubtful ones. */
  #checkPayee(payee: object): void {
    if (readField(payee, "to") === undefined)
      throw this.#reject(
        "the payee has no `to`, so its recipient is not a valid MobileCoin address; pass one there",
      );
    const isBare =
      typeof readField(payee, "amount") === "bigint" && readField(payee, "tokenId") === undefined;
    for (const name of Object.keys(payee)) {
      const value = readField(payee, name);
      this.#rejectDryRun(name, value);
      if (resemblesIdempotencyKey(name) && canTake("key", value, undefined) && this.#readKey() === undefined)
        throw this.#rejectField(name, "the first argument", "idempotencyKey");
      const isOtherToken = (findToken(readField(value, "id") ?? value) ?? 0n) !== 0n;
      if (isBare && isOtherToken && findResembled(name, ["tokenId"]))
        throw this.#rejectField(name, "the first argument", "tokenId");
      const limit = findSpelled(name, ["maxFee", "maxInputValue"]);
      if (limit && value !== undefined && readField(this.#options, limit) === undefined)
        this.#ignored.push(name);
    }
  }

  #rejectDryRun(name: string, value: unknown): void {
    if (!this.#call.isPreview && value !== undefined && DRY_RUNS.get(normalize(name)) === value)
      throw this.#reject(`${quote(name)} is not supported; use \`quote\` or \`prepare\` to send nothing`);
  }

  /** Rejects a row's column only if it has the name of one of `fields`, and a value that the call would otherwise lose. */
  checkColumns(row: object, fields: readonly FieldName[], own: readonly unknown[] = [], depth = 0): void {
    const isResult = RESULT_MARKERS.some((markers) => markers.every((marker) => marker in row));
    for (const name of listNames(row)) {
      if (own.includes(name) || (isResult && RESULT_FIELDS.includes(name))) continue;
      const group = depth === 0 && isGroup(name) ? readField(row, name) : undefined;
      if (isObject(group)) this.checkColumns(group, fields, [], depth + 1);
      const field = findSpelled(name, fields);
      if (field === undefined) continue;
      const value = readField(row, name);
      if (!canTake(FIELDS[field].kind, value, this.#findToken(row))) continue;
      const held = field === "tokenId" ? [this.#findToken(row)] : this.#readHeld(field, [row]);
      // Without a token of its own, the payment is in the token of a request or of a symbol that the caller chose.
      if (field === "tokenId" && held[0] === undefined) continue;
      if (!this.#holds(field, value, held)) throw this.#rejectField(name, "the first argument", field);
    }
  }

  /** Rejects the values that the call would treat as omitted or report obscurely. It reports other invalid values itself. */
  #checkValues(): void {
    for (const name of this.#call.options ?? []) {
      const value = this.#readOption(name);
      const expected = EXPECTED[FIELDS[name].kind];
      if (value !== undefined && expected !== undefined && !expected.accepts(value))
        throw this.#reject(`expected \`${name}\` to be ${expected.text}`);
    }
  }

  #checkOptions(record: unknown, own: readonly string[], label: string, depth = 0): void {
    if (!isObject(record)) return;
    for (const name of listNames(record)) {
      const value = own.includes(name) ? undefined : readField(record, name);
      if (value === undefined) continue;
      if (depth === 0 && isGroup(name)) this.#checkOptions(value, [], `\`${name}\``, depth + 1);
      const isApplied = this.#checkUnknown(name, value, label);
      if (!isApplied && depth === 0 && Object.hasOwn(record, name)) this.#ignored.push(name);
    }
  }

  /** Rejects an unknown option that could restrict the call. Returns whether the caller needs no warning about it. */
  #checkUnknown(name: string, value: unknown, label: string): boolean {
    const { rejected = [], harmless = [], spendsAll } = this.#call;
    if (findSpelled(name, harmless) !== undefined) return true;
    const refused = rejected.find((field) => field === name);
    if (refused !== undefined) throw this.#rejectField(name, label, refused);
    const isColumn = this.#isColumn(name, value);
    this.#rejectDryRun(name, value);

    const tokenId = this.#findToken(this.#subjects[0]);
    const supported = findResembled(name, this.#supported);
    const match = supported ?? findResembled(name, this.#listUnsupported(RESTRICTING));
    if (
      match === undefined ||
      (!(supported?.isCertain && isRestricting(match.field)) &&
        !couldMean(FIELDS[match.field].kind, value, tokenId))
    ) {
      const isAmount =
        canTake("amount", value, tokenId) && !(typeof value === "bigint" && NOT_AN_AMOUNT.test(name));
      if (spendsAll && isAmount) throw this.#rejectField(name, label, "reserve");
      return false;
    }

    const { field } = match;
    const held = this.#readHeld(field, this.#subjects);
    if (this.#holds(field, value, held)) return true;
    if (supported === undefined && this.#describesStoredPayment()) return true;
    const isSet = field === "tokenId" ? tokenId !== undefined : !held.includes(undefined);
    const isValid = canTake(FIELDS[field].kind, value, tokenId);
    if (isColumn && (isSet || !isValid)) return false;
    // Next to the field itself, a synonym such as `key` or `limit` is the caller's own data.
    if (!match.isCertain && !held.includes(undefined) && (field === "idempotencyKey" || !isValid))
      return false;
    throw this.#rejectField(name, label, field);
  }

  /** Checks an argument after the last parameter. The index and the list that `map` adds are harmless. */
  #checkExtraArgument(extra: unknown): void {
    if (typeof extra === "string" && extra !== this.#readKey())
      throw this.#reject(`expected at most ${this.#call.parameters.length} arguments, got another string`);
    if (!Array.isArray(extra)) this.#checkOptions(extra, [], "an extra argument");
  }

  #listUnsupported(fields: readonly FieldName[]): readonly FieldName[] {
    const { harmless = [] } = this.#call;
    return fields.filter(
      (field) => isRestricting(field) && !harmless.includes(field) && !this.#supported.includes(field),
    );
  }

  /** Returns whether the first argument has the same field, as in `pay(row, row)`. */
  #isColumn(name: string, value: unknown): boolean {
    const columns = this.#subjects.map((subject) => readField(subject, name));
    return columns.length > 0 && columns.every((column) => isSameValue("text", column, value));
  }

  /** Returns whether the options are those that created the payment that the call submits or cancels. */
  #describesStoredPayment(): boolean {
    if (this.#call.first !== "idempotencyKey" || !isObject(this.#options)) return false;
    const key = readField(this.#options, "idempotencyKey");
    return key === undefined ? applied.has(this.#options) : key === this.#readKey();
  }

  #readKey(): unknown {
    return this.#readHeld("idempotencyKey", this.#subjects)[0];
  }

  /** Returns the values that the call reads for a field, with one for each subject if the field belongs to them. */
  #readHeld(field: FieldName, subjects: readonly unknown[]): readonly unknown[] {
    const { options = [], fields = [], first } = this.#call;
    if (options.includes(field)) {
      const fallback = field === "idempotencyKey" ? readField(this.#hookOptions, field) : undefined;
      return [readField(this.#options, field) ?? fallback];
    }
    if (field === first)
      return [(field === "idempotencyKey" && readField(this.#args[0], "id")) || this.#args[0]];
    if (!fields.includes(field)) return [undefined];
    return subjects.map(
      (subject) =>
        readField(subject, field) ??
        (field === "tokenId" ? findAmountToken(readField(subject, "amount")) : undefined),
    );
  }

  #holds(field: FieldName, value: unknown, held: readonly unknown[]): boolean {
    return held.every((other) => other !== undefined && isSameValue(FIELDS[field].kind, value, other));
  }

  /** Returns the token that the call pays in, or undefined if it depends on a payment request or on the network. */
  #findToken(subject: unknown): bigint | undefined {
    const amount = this.#call.fields
      ? readField(subject, "amount")
      : this.#call.first === "amount"
        ? subject
        : undefined;
    const named = findTokenId(this.#readHeld("tokenId", [subject])[0]) ?? findAmountToken(amount);
    return named ?? (typeof amount === "bigint" ? 0n : undefined);
  }

  #rejectField(name: string, place: string, field: FieldName): SdkError {
    const {
      parameters,
      options = [],
      fields = [],
      first,
      advice = "remove it if that is acceptable",
    } = this.#call;
    const problem = `${quote(name)} has no effect in ${place}`;
    const rightPlace = options.includes(field) ? "options" : fields.includes(field) && parameters[0];
    if (rightPlace) {
      const isSet = !this.#readHeld(field, this.#subjects).includes(undefined);
      const conflict = isSet ? " only; the two values differ, so remove the wrong one" : "";
      return this.#reject(`${problem}; pass \`${field}\` in the ${rightPlace}${conflict}`);
    }
    if (field === first) return this.#reject(`${problem}; pass its value as the first argument`);
    return this.#reject(`this call does not accept ${quote(name)}; ${advice}`);
  }

  #reject(problem: string): SdkError {
    const usage = `${this.#name}(${this.#call.parameters.join(", ")})`;
    return new SdkError("InvalidPayment", `${usage}: ${problem}`, { data: { outcome: "unknown" } });
  }

  #warn(): void {
    const names = this.#ignored.filter((name) => warned.size < MAX_WARNED && !warned.has(name));
    for (const name of names) warned.add(name);
    if (names.length > 0)
      console.warn(`MobileCoin: ${this.#name} ignores the unknown options ${names.map(quote).join(", ")}`);
  }
}

function isGroup(name: string): boolean {
  return PARAMETER_GROUP.test(name) || name === "headers";
}

const MAX_QUOTED_LENGTH = 50;

function quote(name: string): string {
  return `\`${name.slice(0, MAX_QUOTED_LENGTH)}\``;
}

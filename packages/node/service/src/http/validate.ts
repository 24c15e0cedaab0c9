import { z } from "zod";
import { HttpError } from "./http-error.ts";

const U64_MAX = 2n ** 64n - 1n;
const MAX_PATH_STEP_LENGTH = 64;
/**
 * The zod parse options. Only the first issue is reported, so parsing stops early instead of producing an issue for
 * every invalid value in a long list.
 */
const PARSE_CONTEXT = { error: describeIssue, abortEarly: true };

/**
 * Decodes request data with a zod schema.
 *
 * @param name what to call the value as a whole in error messages
 * @throws HttpError `InvalidField`, naming the first field that is wrong
 */
export function validate<Schema extends z.ZodType>(
  schema: Schema,
  value: unknown,
  name = "the request",
): z.output<Schema> {
  const result = schema.safeParse(value, PARSE_CONTEXT);
  if (result.success) return result.data;
  const { path = [], message = "is invalid" } = result.error.issues[0] ?? {};
  throw new HttpError("InvalidField", `${path.length === 0 ? name : describePath(path)} ${message}`);
}

/**
 * Returns a description of an issue that is worded to follow the field's name, such as "is missing". Custom messages in
 * schemas must have the same form.
 */
function describeIssue(issue: z.core.$ZodRawIssue): string {
  if (issue.input === undefined) return "is missing";
  switch (issue.code) {
    case "invalid_type":
      return `must be ${TYPE_NAMES[issue.expected] ?? `a ${issue.expected}`}`;
    case "invalid_value":
      return `must be one of ${issue.values.join(", ")}`;
    case "too_small":
      return describeBound(issue.inclusive === false ? "more than" : "at least", issue.minimum, issue.origin);
    case "too_big":
      return describeBound(issue.inclusive === false ? "less than" : "at most", issue.maximum, issue.origin);
    case "invalid_key":
      return `is an invalid name: it ${issue.issues[0]?.message}`;
    case "unrecognized_keys":
      return `has the unknown field ${JSON.stringify(issue.keys[0]?.slice(0, MAX_PATH_STEP_LENGTH))}`;
    default:
      return "is invalid";
  }
}

const TYPE_NAMES: Readonly<Record<string, string>> = {
  array: "an array",
  boolean: "true or false",
  int: "an integer",
  number: "an integer",
  object: "an object",
  record: "an object",
  tuple: "an array",
};

function describeBound(relation: string, bound: number | bigint, origin: string): string {
  const unit = origin === "string" ? "character" : origin === "array" ? "item" : undefined;
  if (unit === undefined) return `must be ${relation} ${bound}`;
  return `must have ${relation} ${bound} ${unit}${bound === 1 ? "" : "s"}`;
}

function describePath(path: readonly PropertyKey[]): string {
  return path
    .map((step) =>
      typeof step === "number" ? `[${step}]` : `.${String(step).slice(0, MAX_PATH_STEP_LENGTH)}`,
    )
    .join("")
    .replace(/^\./, "");
}

/** Stops validating a list at the first value that fails a check. */
const ABORT = { abort: true };

const u64 = z.bigint().min(0n, ABORT).max(U64_MAX, ABORT);
const unlessMissing = (message: string) => ({
  error: ({ input }: { readonly input?: unknown }) => (input === undefined ? undefined : message),
});

/** An unsigned 64-bit integer that JSON represents as a number. */
export const u64Number = z.codec(z.union([z.int(), z.bigint()], unlessMissing("must be an integer")), u64, {
  decode: (value) => BigInt(value),
  encode: (value) => value,
});

/** An unsigned 64-bit integer that JSON represents as a decimal string, so that no client rounds it. */
export const u64String = z.codec(
  z.string().regex(/^[0-9]{1,20}$/, { message: "must have 1 to 20 decimal digits", ...ABORT }),
  u64,
  {
    decode: (digits) => BigInt(digits),
    encode: (value) => value.toString(),
  },
);

/** Declares the types that the arguments of spending calls have at run time, and reads a value of such a type. */

import { TYPES, type ValueType } from "../../check-options.ts";
import { describeNonRecord, findFieldProblem, isObject, readField } from "../../known-fields.ts";
import { findTokenId } from "../../token-id.ts";

/** An object that the SDK returns. A copy from a worker has no class, so its fields identify it. */
interface Result {
  /** The fields that it always has. */
  readonly always: readonly string[];
  readonly others: readonly string[];
}

/** The accepted forms of a value. */
export interface ArgumentType extends ValueType {
  /** The fields of the value's object form. */
  readonly fields?: Readonly<Record<string, ArgumentType>>;
  readonly required?: readonly string[];
  /** A field that excludes all others. */
  readonly exclusive?: string;
  /** A field that is valid only together with another one, and the reason that the error gives. */
  readonly dependent?: { readonly field: string; readonly needs: string; readonly reason: string };
  /** The fields that only this repository's packages pass. */
  readonly internal?: readonly string[];
  /** The results whose other fields are accepted, because they only report facts. */
  readonly results?: readonly Result[];
  /** Whether a list of such values is valid too. */
  readonly mayBeList?: true;
}

function declareResult(always: string, others = ""): Result {
  return { always: always.split(" "), others: others.split(" ") };
}

export const QUOTE = declareResult("tokenId amount fee merges total");
export const MERGE_STEP = declareResult("stepsLeft outputs tokenId amount fee", "approve");
export const PAYMENT = declareResult(
  "id purpose tokenId amount recipients outcome status attempts",
  "detail changeSubaddress createdAt cancels isCancelled isCancelRequested fee externalFee txHash tombstoneBlock " +
    "keyImages transactionOutputs receipts outputs signingRequest confirmed toJSON",
);
export const HISTORY_ENTRY = declareResult(
  "id kind origin blockIndex amount balanceChanges counterparties outputKeys",
  "time isIncomplete proceeds fee paymentId attemptId payeeCount subaddressIndex paymentRequestId",
);
export const SHORTFALL = declareResult(
  "tokenId amount fee required available",
  "outputs reserved offered pays action blocksBehind outcome idempotencyKey",
);

export const GIFT = declareResult("value tokenId note createdIn state", "code");
export const OFFER = declareResult("bytes terms");

/** The results that are amounts: a gift, a parsed request, a receipt, a paid output, and the status of a gift, a receipt or a proof. */
const AMOUNT_RESULTS = [
  GIFT,
  declareResult("value tokenId address memo paymentId"),
  declareResult("value tokenId recipient bytes", "text"),
  declareResult("value tokenId recipient publicKey confirmationNumber sharedSecret"),
  declareResult("value tokenId state", "blockIndex publicKey paymentRequestId spentIn"),
];

const isText = TYPES.string.accepts;
const isAddress = (value: unknown) => ArrayBuffer.isView(readField(value, "viewPublicKey"));

export const KEY: ArgumentType = { expected: "a string, such as String(order.id)", accepts: isText };
export const TOKEN_ID: ArgumentType = {
  expected: "a token's id, such as 0n for MOB or 1n for eUSD",
  accepts: (value) => findTokenId(value) !== undefined,
};
export const ADDRESS: ArgumentType = { expected: "a PublicAddress", accepts: isAddress };
export const RECIPIENT: ArgumentType = {
  expected: "a string or a PublicAddress; anything else is not a valid MobileCoin address",
  accepts: (value) => isText(value) || isAddress(value),
};
export const AMOUNT: ArgumentType = {
  expected: 'a string such as "12.5 MOB", a bigint or { value, tokenId }',
  accepts: (value) => isText(value) || TYPES.bigint.accepts(value),
  fields: {
    value: { ...TYPES.bigint, expected: "a bigint, as in { value: 5n, tokenId: 0n }" },
    tokenId: TOKEN_ID,
  },
  required: ["value"],
  results: AMOUNT_RESULTS,
};

const SAFEGUARDS = ["idempotencyKey", "maxFee"];

/**
 * Checks a value, and returns it with each object form replaced by a copy that has only its declared fields. A field that
 * is null counts as omitted.
 *
 * @param path The value's name in an error message, such as `options.memos`.
 * @param reject Creates the error to throw for a problem.
 */
export function readArgument(
  value: unknown,
  type: ArgumentType,
  path: string,
  reject: (problem: string) => Error,
): unknown {
  const { fields, required = [], exclusive, dependent, internal = [], results = [] } = type;
  if (type.accepts?.(value)) return value;
  if (type.mayBeList && Array.isArray(value)) {
    const { mayBeList: _, ...item } = type;
    return Array.from(value, (member, index) => readArgument(member, item, `${path}[${index}]`, reject));
  }
  const actual = describeNonRecord(value);
  if (fields === undefined || !isObject(value) || actual !== undefined)
    throw reject(`invalid \`${path}\`: got ${actual ?? "an object"}, but expected ${type.expected}`);

  const reported = results
    .filter(({ always }) => always.every((name) => name in value))
    .flatMap(({ always, others }) => [...always, ...others]);
  const problem = findFieldProblem(value, `\`${path}\``, Object.keys(fields), [...internal, ...reported]);
  if (problem !== undefined) {
    // Deleting one of these fields would silence the error, and lose its protection.
    const misplaced = SAFEGUARDS.filter(
      (name) => path.startsWith("payee") && readField(value, name) !== undefined,
    );
    const advice = `, and move \`${misplaced.join("` and `")}\` to the options`;
    throw reject(misplaced.length === 0 ? problem : problem + advice);
  }

  const copy: Record<string, unknown> = {};
  for (const name of [...Object.keys(fields), ...internal]) {
    const member = readField(value, name);
    const memberType = fields[name];
    // A result's method is not an argument, even if a field has its name.
    if (typeof member === "function" && reported.includes(name)) continue;
    if (member === undefined && !required.includes(name)) continue;
    copy[name] = memberType ? readArgument(member, memberType, `${path}.${name}`, reject) : member;
  }
  if (exclusive !== undefined && exclusive in copy && Object.keys(copy).length > 1)
    throw reject(`\`${path}.${exclusive}\` cannot be combined with other fields; remove one of them`);
  if (dependent !== undefined && dependent.field in copy && !(dependent.needs in copy))
    throw reject(`\`${path}.${dependent.field}\` requires \`${dependent.needs}\`, ${dependent.reason}`);
  return copy;
}

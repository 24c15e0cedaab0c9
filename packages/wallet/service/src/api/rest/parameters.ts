import type { IncomingMessage } from "node:http";
import { readJson, validate } from "@mobilecoin-ts/service/http";
import { z } from "zod";
import { WalletServiceError } from "../../model/error.ts";
import { isIdempotencyKeyName } from "../shared/restricting-names.ts";
import { createFieldCheck, describeUnknown, listOutsideBody, membersOf } from "../shared/unknown-fields.ts";
import { createFieldFilter, type WholeObject } from "../shared/whole-objects.ts";

/** The request body limits. The largest bodies are lists of allowed addresses. */
const BODY_LIMITS = { maxBytes: 8 * 1024 * 1024, maxElements: 100_000 };

/** A query parameter that holds a non-negative integer. */
export const queryCount = z
  .string()
  .regex(/^[0-9]{1,15}$/, "must have 1 to 15 decimal digits")
  .transform(Number);

/** The `limit` query parameter. Larger values are reduced to the maximum. */
export const pageLimit = queryCount.transform((limit) => Math.min(limit, 1000)).default(100);

interface RouteRules {
  readonly name: string;
  readonly method: string;
  readonly accepts?: readonly WholeObject[];
}

/** Returns a function that reads a route's parameters, and throws if one is invalid, misplaced or unknown. */
export function createParameterReader<Request extends z.ZodObject>(
  { name, method, accepts = [] }: RouteRules,
  request: Request,
): (incoming: IncomingMessage) => Promise<z.output<Request>> {
  const isPost = method === "POST";
  const known = Object.keys(request.shape);
  const findUnknown = createFieldCheck(name, request);
  const omitFields = createFieldFilter(accepts, known);
  return async (incoming) => {
    const outside = isPost ? listOutsideBody(incoming) : [];
    if (outside.some(([one]) => isIdempotencyKeyName(one))) {
      reject(
        known.includes("idempotency_key")
          ? `${name} reads the idempotency key only from the body: pass it as idempotency_key`
          : `${name} does not support an idempotency key: omit it, and read the current state before you retry a request`,
      );
    }

    const { upgrade, "content-length": length } = incoming.headers;
    const hasBody = isPost || (Number(length) > 0 && upgrade === undefined);
    const members = membersOf(hasBody ? await readJson(incoming, BODY_LIMITS) : {});
    if (members === undefined) reject(`${name} expects its body to be a JSON object`);
    const query = readQuery(incoming);
    for (const one of known) {
      if ((isPost ? query : members).has(one))
        reject(`${name} reads ${one} only from the ${isPost ? "body" : "query"}: pass it there`);
      if (new Set(query.getAll(one)).size > 1)
        reject(`${name} got different values for the parameter ${one}: pass it once`);
    }

    const values = Object.fromEntries(isPost ? omitFields(members) : query);
    const problem = findUnknown(values, isPost ? outside : [...members]);
    if (problem !== undefined) reject(problem);
    return validate(request, values);
  };
}

export function readQuery({ url = "" }: IncomingMessage): URLSearchParams {
  return new URLSearchParams(url.replace(/^[^?]*/, ""));
}

/** Checks parameter names. @throws WalletServiceError `InvalidArgument` for any name that is not in `known`. */
export function requireKnown(call: string, known: readonly string[], names: readonly string[]): void {
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) reject(describeUnknown(call, known, unknown));
}

function reject(problem: string): never {
  throw new WalletServiceError("InvalidArgument", problem);
}

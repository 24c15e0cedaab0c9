/**
 * A call must never do more than its caller asked for. It therefore ignores an unknown parameter only if the name
 * cannot have been meant to restrict the call.
 */
import { nearestNames } from "@mobilecoin-ts/documents";
import {
  findIntended,
  isIdempotencyKeyName,
  isRestriction,
  normalize,
} from "@mobilecoin-ts/sdk/internal/values";

export {
  isIdempotencyKeyName,
  isUnset,
  normalize,
  resemblesIdempotencyKey,
} from "@mobilecoin-ts/sdk/internal/values";

/** The names that are safe to show. Any other name could be a misplaced secret, such as a key in hex or a recovery phrase. */
const PRINTABLE_NAME = /^(?![0-9a-f]{16})[\w.[\]-]{1,40}$/i;

/** Caches the parameters by normalized name, because one request can have very many unknown names. */
const normalizedNames = new WeakMap<readonly string[], ReadonlyMap<string, string>>();

/** The parameters of a call. */
export interface ParameterRule {
  /** The name of the method or route. */
  readonly call: string;
  readonly known: readonly string[];
  /** Whether every unknown name is rejected, even a harmless one. */
  readonly isStrict: boolean;
}

/** Returns a message about the first name that the call must reject, or undefined if it may ignore all unknown names. */
export function findRejectedParameter(
  { call, known, isStrict }: ParameterRule,
  names: Iterable<string>,
): string | undefined {
  const candidates = normalizedNames.get(known) ?? new Map(known.map((name) => [normalize(name), name]));
  normalizedNames.set(known, candidates);
  for (const name of names) {
    if (known.includes(name)) continue;
    const intended = findIntended(normalize(name), candidates);
    if (!isStrict && intended === undefined && !isRestriction(name)) continue;
    const shown = formatParameterName(name);
    const suggestion = intended ?? nearestNames(shown, known, 1)[0];
    const fix =
      suggestion === undefined
        ? `its parameters are: ${known.join(", ") || "none"}`
        : `did you mean ${suggestion}?`;
    return `${call} does not support the parameter ${shown}; ${fix}`;
  }
  return undefined;
}

/** Returns whether a header has an idempotency key or requests a dry run. Proxies add headers of any other name. */
export function isRestrictingHeader(name: string): boolean {
  return isIdempotencyKeyName(name) || normalize(name) === "dryrun";
}

/** Returns a caller's parameter name for a log or an error, or a placeholder if it could be a secret. */
export function formatParameterName(name: string): string {
  return PRINTABLE_NAME.test(name) ? name : "(name withheld)";
}

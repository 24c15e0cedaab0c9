/**
 * A call must never do more than its caller asked for. It therefore ignores an unknown parameter only if the name
 * cannot have been meant to restrict the call.
 */
import { nearestNames } from "@mobilecoin-ts/documents";
import {
  COMMON_RESTRICTIONS,
  RESTRICTING_WORDS,
  RESTRICTION_SYNONYMS,
} from "@mobilecoin-ts/sdk/internal/values";

/** The names that are safe to show. Any other name could be a misplaced secret, such as a key in hex or a recovery phrase. */
const PRINTABLE_NAME = /^(?![0-9a-f]{16})[\w.[\]-]{1,40}$/i;

const RESTRICTIONS = indexRows(RESTRICTION_SYNONYMS);
const RESTRICTING_WORD = new RegExp(`(^|[^a-z])(${RESTRICTING_WORDS})($|[^a-z])`);
const COMMON = COMMON_RESTRICTIONS.map(normalize);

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

/** Returns the known name of which a normalized name is another spelling, a synonym or a mistyped form. */
function findIntended(name: string, known: ReadonlyMap<string, string>): string | undefined {
  const synonyms = resemblesIdempotencyKey(name) ? ["idempotencykey"] : RESTRICTIONS.get(name);
  const similar = [...known.keys()].find((other) => synonyms?.includes(other) ?? isTypo(name, other));
  return known.get(name) ?? known.get(name.replace(/^is/, "")) ?? (similar && known.get(similar));
}

/** Returns whether two names differ in one place, by one character, by a swap or, if they are long, by two characters. */
function isTypo(a: string, b: string): boolean {
  const [shorter, longer] = [Math.min(a.length, b.length), Math.max(a.length, b.length)];
  let shared = 0;
  while (shared < shorter && a[shared] === b[shared]) shared++;
  for (let i = 1; shared < shorter && a.at(-i) === b.at(-i); i++) shared++;
  if (longer < 5 || longer - shared > 2) return false;
  return longer >= 8 || longer - shared <= 1 || [...a].sort().join() === [...b].sort().join();
}

function isRestriction(name: string): boolean {
  const words = name.replace(/([a-z])([A-Z])/g, "$1_$2").toLowerCase();
  const normalized = normalize(name);
  if (RESTRICTIONS.has(normalized) || RESTRICTING_WORD.test(words)) return true;
  return COMMON.some((common) => isTypo(normalized, common));
}

/** Returns whether a value asks for nothing, as in `account_id: null` and `dry_run: false`, but not `submit: false`. */
export function isUnset(name: string, value: unknown): boolean {
  const isOnByDefault = RESTRICTIONS.get(normalize(name)) === RESTRICTIONS.get("submit");
  return value === null || value === isOnByDefault || value === String(isOnByDefault);
}

/** Returns whether a header has an idempotency key or requests a dry run. Proxies add headers of any other name. */
export function isRestrictingHeader(name: string): boolean {
  return isIdempotencyKeyName(name) || normalize(name) === "dryrun";
}

/** Returns whether a name may have been meant as an idempotency key, even if it is not one of its accepted spellings. */
export function resemblesIdempotencyKey(name: string): boolean {
  return /idemp|mpoten|idenpot/i.test(name);
}

/** Returns a caller's parameter name for a log or an error, or a placeholder if it could be a secret. */
export function formatParameterName(name: string): string {
  return PRINTABLE_NAME.test(name) ? name : "(name withheld)";
}

/** Returns whether a name is a spelling of `idempotency_key`, in any letter case and with any separator. */
export function isIdempotencyKeyName(name: string): boolean {
  return /^[\s_-]*(x[_-])?idempotency[\s._-]*key[\s_-]*$/i.test(name);
}

/** Removes letter case, separators, an `x-` prefix and a plural ending from a name. */
export function normalize(name: string): string {
  return name
    .toLowerCase()
    .replace(/^x[_-]|[^a-z0-9]/g, "")
    .replace(/ss?$/, "");
}

function indexRows(lines: readonly string[]): ReadonlyMap<string, readonly string[]> {
  const rows = lines.map((line) => line.split(" ").map(normalize));
  return new Map(rows.flatMap((row) => row.map((name) => [name, row] as const)));
}

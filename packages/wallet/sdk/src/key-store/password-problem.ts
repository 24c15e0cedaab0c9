export const MIN_PASSWORD_LENGTH = 8;
/** The minimum number of distinct characters. Anything less counts as a pattern. */
const MIN_DISTINCT = 5;
/** Matches all-digit passwords that are short enough to guess quickly. */
const DIGITS = /^\d{1,15}$/;
/** Matches common passwords that attackers try first. */
const COMMON =
  /^(?:passw[o0]rds?|passwort|passphrase|qwert[yz]\w*|letmein|iloveyou|mobilecoin|abcdefgh\w*)[\d!.]*$/i;

/**
 * Returns why a new password is too weak, or undefined if it is acceptable.
 *
 * It is `short` with fewer than 8 characters, and `easy` if it is a common password, a repeated pattern or a number of
 * up to 15 digits. Do not check a password that unlocks an existing wallet. A password that passes is not necessarily
 * strong.
 *
 * @param password The password that the user has chosen.
 * @returns `short`, `easy` or undefined.
 * @example
 * ```ts
 * import { findPasswordProblem } from "@mobilecoin-ts/client";
 *
 * console.log(findPasswordProblem("12345678")); // easy
 * ```
 */
export function findPasswordProblem(password: string): "short" | "easy" | undefined {
  if ([...password].length < MIN_PASSWORD_LENGTH) return "short";
  const isPattern = new Set(password.toLowerCase()).size < MIN_DISTINCT;
  return isPattern || DIGITS.test(password) || COMMON.test(password) ? "easy" : undefined;
}

import type { Finding } from "@mobilecoin-ts/operations/doctor";

/**
 * The exit status if `doctor` or `fog status` finds problems. A dedicated status lets scripts distinguish this result from
 * a failure of the command itself.
 */
export const PROBLEMS_FOUND = 3;

export function formatFinding({ kind, about, what, advice }: Finding): string {
  return `${kind}: ${about}: ${what}\n  ${advice}`;
}

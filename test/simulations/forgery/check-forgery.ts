import { TransactionError } from "../../../packages/protocol/transaction/src/error.ts";
import { rejectionOf } from "../../../packages/protocol/transaction/src/rejection.ts";
import {
  validateTransaction,
  validateTransactions,
} from "../../../packages/protocol/transaction/src/tx/validate.ts";
import { Draft } from "./draft.ts";
import type { Forgery } from "./forgery.ts";
import { memoize } from "./openings.ts";
import { type Submission, signDraft } from "./signer.ts";
import { describeVariant, type Variant } from "./variants.ts";

/** An unexpected verdict. For a forgery, the property is `accepted` or `rejected as CODE`. */
interface Violation {
  readonly property: string;
  readonly message: string;
}

/** Edits a variant's valid draft, and returns the signed result. */
export function buildSubmission(variant: Variant, edit?: (draft: Draft) => void): Submission {
  const draft = new Draft(variant);
  edit?.(draft);
  return signDraft(draft);
}

/** Returns the rest of a batch: two honest transactions, and one that is dropped early and so shifts the later indices. */
const buildNeighbors = memoize((version: number) => {
  const build = (position: 0 | 1) =>
    buildSubmission({ version, tokens: "MOB", ring: "ordinary", position }, (draft) => draft.shrink());
  const first = build(0);
  return [first, { ...first, context: { ...first.context, rootProofs: [] } }, build(1)];
});
const NEIGHBOR_ERRORS = [undefined, "InvalidLedgerContext", undefined];
const ENCLAVE_NEIGHBOR_ERRORS = [undefined, "InvalidLocalMembershipProof"];

function findInnermostCode(error: TransactionError | undefined): string | undefined {
  return error?.cause instanceof TransactionError ? findInnermostCode(error.cause) : error?.code;
}

/**
 * Verifies a forgery alone, in a batch and in the enclave. Returns the violations of the first path that has any.
 *
 * @param isQuick Skips the batch and the enclave, unless the rule needs them.
 */
export async function checkForgery(
  forgery: Forgery,
  variant: Variant,
  isQuick = false,
): Promise<Violation[]> {
  const { forge, forgeSecond, error, isEnclaveRule } = forgery;
  const forged = (forgeSecond ? [forge, forgeSecond] : [forge]).map((edit) => buildSubmission(variant, edit));
  const violations: Violation[] = [];
  const compare = (path: string, actual: string | undefined, expected: string | undefined, subject = "") => {
    if (actual === expected) return;
    const property = subject + (actual === undefined ? "accepted" : `rejected as ${actual}`);
    violations.push({ property, message: `${path} (${describeVariant(variant)})` });
  };

  const expected = isEnclaveRule ? undefined : error;
  const alone = forged.map(({ tx, context }) => rejectionOf(() => validateTransaction(tx, context)));
  for (const rejection of alone) compare("alone", findInnermostCode(rejection), expected);
  if (violations.length > 0) return violations;
  if (isQuick && !isEnclaveRule && forgeSecond === undefined) return [];

  const at = [0, 2, 3][variant.position]!;
  const batch = validateTransactions(buildNeighbors(variant.version).toSpliced(at, 0, ...forged)).map(
    findInnermostCode,
  );
  for (const code of batch.splice(at, forged.length)) compare("in a batch", code, expected);
  for (const [i, code] of batch.entries()) compare("in a batch", code, NEIGHBOR_ERRORS[i], "neighbor ");
  if (violations.length > 0) return violations;

  // Most mutation runs have returned by now, and loading the enclave would double their cost.
  const { submitToEnclave, toEnclaveResult } = await import("./enclave.ts");
  // Each transaction has its own ledger, so a forgery that reaches block formation cannot have neighbors.
  const neighbors = isEnclaveRule ? [] : buildNeighbors(variant.version).slice(0, 2);
  const results = await submitToEnclave(neighbors.toSpliced(variant.position, 0, ...forged));
  const own = results.splice(Math.min(variant.position, neighbors.length), forged.length);
  for (const [i, result] of own.entries()) {
    compare(
      "in the enclave",
      result,
      isEnclaveRule ? error : (forgery.enclaveError ?? toEnclaveResult(alone[i])),
    );
  }
  for (const [i, result] of results.entries())
    compare("in the enclave", result, ENCLAVE_NEIGHBOR_ERRORS[i], "neighbor ");
  return violations;
}

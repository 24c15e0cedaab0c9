import type { Mutation } from "../../mutations/apply-mutation.ts";

type Edit = Mutation["edits"][number];

/** A removed check, and the forgery whose verdict must change as a result. */
export interface VerifierMutation extends Mutation {
  readonly forgery: string;
}

/** Returns a function that creates edits to a file. The default replacement disables a condition. */
export function editIn(file: string, directory = "packages/protocol/transaction/src") {
  return (find: string, replace = "false"): Edit => ({ file: `${directory}/${file}`, find, replace });
}

/** Declares that the edits make the verifier accept a forgery. */
export function accept(name: string, forgery: string, ...edits: Edit[]): VerifierMutation {
  return { name, forgery, violates: "accepted", edits };
}

/** Declares that a check is redundant: without it, the check that reports `error` rejects the forgery. */
export function cover(name: string, forgery: string, error: string, ...edits: Edit[]): VerifierMutation {
  return { name, forgery, violates: `rejected as ${error}`, edits };
}

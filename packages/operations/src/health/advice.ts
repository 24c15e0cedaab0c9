/** The kind of a fix. It selects the wording for a host of `fog run`, so the text can change without affecting the remedy. */
export type AdviceCode =
  | "resizeMaps"
  | "renewReportChain"
  | "copyKey"
  | "publishKey"
  | "restoreKey"
  | "checkIngest"
  | "matchNetwork"
  | "checkDatabase"
  | "checkRescan"
  | "checkBlockSource"
  | "checkIdentity"
  | "checkRoute"
  | "matchTlsName"
  | "investigate";

/** A suggested fix. It needs a code if it names an option or a procedure that a host of `fog run` does not have. */
export type Advice = string | { readonly code?: AdviceCode | undefined; readonly text: string };

/** Returns the text of a fix, and its code if it has one. */
export function readAdvice(advice: Advice): Exclude<Advice, string> {
  return typeof advice === "string" ? { text: advice } : advice;
}

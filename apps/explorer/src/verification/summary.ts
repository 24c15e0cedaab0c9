import type { BlockReport, Check } from "../verify/report.ts";
import { words } from "./words.ts";

/** Summarizes the checks that passed, for example `contents, ID, 10 signatures`. */
export function summaryOf({ checks }: BlockReport): string {
  const holding = (subject: Check["subject"]) =>
    checks.filter((check) => check.subject === subject && check.outcome === "holds").length;
  const parts = (["contents", "id", "parent"] as const).flatMap((subject) =>
    holding(subject) > 0 ? [words[subject]] : [],
  );
  const signatures = holding("signature");
  const nodes = holding("metadata");
  if (signatures > 0) parts.push(words.signatures(signatures));
  if (nodes > 0) parts.push(words.nodes(nodes));
  return parts.join(", ");
}

import { date } from "@mobilecoin-ts/ui";
import { drillDueAt } from "../../start/drill-plan.ts";
import type { VaultAccount } from "../../vault/vault.ts";
import { words } from "./words.ts";

/** Returns a description of whether the user has verified an account's recovery phrase. */
export function phraseState(account: VaultAccount): string {
  const { provenAt, isWatched } = account;
  if (isWatched) return words.watched;
  if (provenAt === undefined) return words.phraseUnproven;
  return drillDueAt(account) <= Date.now()
    ? words.phraseDue(date(provenAt))
    : words.phraseProven(date(provenAt));
}

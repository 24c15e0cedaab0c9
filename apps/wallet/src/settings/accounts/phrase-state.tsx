import { date, Notice } from "@mobilecoin-ts/ui";
import { quizDueAt } from "../../credentials/quiz-plan.ts";
import { messages as deviceMessages } from "../../ledger-device/messages.ts";
import type { VaultAccount } from "../../vault/vault.ts";
import { messages } from "./messages.ts";

/** Explains why this wallet does not have the recovery phrase of a Ledger or view-only account. */
export function NoPhraseNotice({ account }: { readonly account: VaultAccount }) {
  return account.isLedgerDevice ? (
    <Notice title={deviceMessages.account}>{deviceMessages.accountText}</Notice>
  ) : (
    <Notice title={messages.viewOnly} />
  );
}

/** Shows whether the user has verified an account's recovery phrase, highlighted if they never have. */
export function PhraseState({ account }: { readonly account: VaultAccount }) {
  const { provenAt, isWatched, isLedgerDevice } = account;
  if (isLedgerDevice) return deviceMessages.account;
  if (isWatched) return messages.viewOnly;
  if (provenAt === undefined) return <span class="needs-attention">{messages.phraseUnverified}</span>;
  return quizDueAt(account) <= Date.now()
    ? messages.phraseDue(date(provenAt))
    : messages.phraseVerified(date(provenAt));
}

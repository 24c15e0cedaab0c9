import { DocumentError } from "@mobilecoin-ts/documents";
import { Button, Notice } from "@mobilecoin-ts/ui";
import { explainError } from "../errors/explain-error.ts";
import { messages } from "../errors/messages.ts";
import type { PartFailure } from "../session/account-parts.ts";
import "../start/start.css";

/** Shows an error, above any page, for each part of the account that could not be opened. */
export function PartFailures({ failures }: { readonly failures: readonly PartFailure[] }) {
  const errors = new Map(failures.map(({ part, error }) => [part, error]));
  const retryAll = () => {
    for (const { retry } of failures) retry();
  };
  return (
    <>
      {[...errors].map(([part, error]) => (
        <aside key={part} class="storage-warning" aria-label={messages.partFailed[part]}>
          <Notice
            tone="failed"
            title={messages.partFailed[part]}
            action={<Button onClick={retryAll}>{messages.tryAgain}</Button>}
          >
            {error instanceof DocumentError ? messages.errors.Damaged : explainError(error)}
          </Notice>
        </aside>
      ))}
    </>
  );
}

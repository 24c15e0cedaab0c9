import { Button, Notice } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { useAccount } from "../../session/index.ts";
import { useTask } from "../../start/use-task.ts";
import { messages } from "./messages.ts";

/** Searches for funds at a subaddress whose index the wallet does not know. */
export function SubaddressSearch() {
  const { wallet, refresh } = useAccount();
  const { run, isBusy, error } = useTask();
  const [percent, setPercent] = useState(0);
  const [hasSearched, setSearched] = useState(false);
  const text = messages.subaddressSearch;
  const search = async () => {
    await wallet.searchSubaddresses({
      onProgress: ({ subaddresses, of }) => setPercent(Number((100n * subaddresses) / of)),
    });
    await refresh();
    setSearched(true);
  };
  const action = isBusy ? (
    <progress value={percent} max={100} aria-label={messages.scan.offerAction} />
  ) : (
    <Button onClick={() => void run(search)}>{messages.scan.offerAction}</Button>
  );
  return (
    <Notice tone="warning" title={messages.scan.missingTitle} action={hasSearched ? undefined : action}>
      {hasSearched ? text.notFound : text.offer}
      {error !== undefined && <p role="alert">{error}</p>}
    </Notice>
  );
}

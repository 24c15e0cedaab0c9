import { Button, Notice } from "@mobilecoin-ts/ui";
import { useEffect, useRef, useState } from "preact/hooks";
import { useTask } from "../../errors/use-task.ts";
import { useAccount } from "../../session/index.ts";
import { messages } from "./messages.ts";
import { useCoverage } from "./use-coverage.ts";

/** Searches for funds at subaddresses that the wallet does not track. Leaving the page stops the search. */
export function SubaddressSearch() {
  const { wallet, refresh } = useAccount();
  const { run, isBusy, error } = useTask();
  const { untrackedSubaddresses } = useCoverage();
  const [percent, setPercent] = useState(0);
  /** The subaddresses that the last complete search looked for. */
  const [searched, setSearched] = useState<readonly string[]>();
  const running = useRef<AbortController | undefined>(undefined);
  const stop = () => running.current?.abort();
  useEffect(() => stop, []);
  const search = async () => {
    running.current = new AbortController();
    const { signal } = running.current;
    setPercent(0);
    try {
      await wallet.searchSubaddresses({
        signal,
        onProgress: ({ subaddresses, of }) => setPercent(Number((100n * subaddresses) / of)),
      });
      setSearched(untrackedSubaddresses);
    } catch (failure) {
      if (!signal.aborted) throw failure;
    }
    await refresh();
  };
  const text = messages.subaddressSearch;
  const isComplete = searched !== undefined && untrackedSubaddresses.every((key) => searched.includes(key));
  if (untrackedSubaddresses.length === 0 && !isBusy)
    return isComplete ? <Notice tone="good" title={text.complete} /> : null;
  const action = (
    <Button onClick={isBusy ? stop : () => void run(search)}>{isBusy ? text.stop : text.start}</Button>
  );
  return (
    <Notice tone="warning" title={messages.scan.missingTitle} action={isComplete ? undefined : action}>
      <p>{isComplete ? text.incomplete : text.offer}</p>
      {isBusy && <progress class="subaddress-search" value={percent} max={100} aria-label={text.start} />}
      {error !== undefined && <p role="alert">{error}</p>}
    </Notice>
  );
}

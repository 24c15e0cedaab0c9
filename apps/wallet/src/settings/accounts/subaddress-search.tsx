import { Button, Notice } from "@mobilecoin-ts/ui";
import { useEffect, useRef, useState } from "preact/hooks";
import { useAccount } from "../../session/index.ts";
import { useTask } from "../../start/use-task.ts";
import { messages } from "./messages.ts";

/** Searches for funds at subaddresses that the wallet does not track. Leaving the page stops the search. */
export function SubaddressSearch() {
  const { wallet, refresh } = useAccount();
  const { run, isBusy, error } = useTask();
  const [percent, setPercent] = useState(0);
  const [isComplete, setComplete] = useState(false);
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
      setComplete(true);
    } catch (failure) {
      if (!signal.aborted) throw failure;
    }
    await refresh();
  };
  const text = messages.subaddressSearch;
  const action = (
    <Button onClick={isBusy ? stop : () => void run(search)}>{isBusy ? text.stop : text.start}</Button>
  );
  return (
    <Notice tone="warning" title={messages.scan.missingTitle} action={isComplete ? undefined : action}>
      {isComplete ? text.incomplete : text.offer}
      {isBusy && (
        <div class="recovery-scan">
          <progress value={percent} max={100} aria-label={text.start} />
        </div>
      )}
      {error !== undefined && <p role="alert">{error}</p>}
    </Notice>
  );
}

import type { Review } from "@mobilecoin-ts/client/worker";
import { useEffect, useState } from "react";

type Load = (signal: AbortSignal) => Promise<Review>;

/** Loads one review at a time, so that a slow one never replaces the one that the user is reading. */
export function useReview() {
  const [request, setRequest] = useState<{ load: Load; isRetry: boolean }>();
  const [result, setResult] = useState<{ request: unknown; review?: Review; error?: unknown }>();
  useEffect(() => {
    if (request === undefined) return;
    const stop = new AbortController();
    request.load(stop.signal).then(
      (review) => stop.signal.aborted || setResult({ request, review }),
      (error: unknown) => stop.signal.aborted || setResult({ request, error }),
    );
    return () => stop.abort();
  }, [request]);

  const current = result?.request === request ? result : undefined;
  return {
    review: current?.review,
    error: current?.error,
    isLoading: request !== undefined && current === undefined,
    isRetry: request?.isRetry ?? false,
    open: (load: Load, { isRetry = false } = {}) => setRequest({ load, isRetry }),
    close: () => setRequest(undefined),
  };
}

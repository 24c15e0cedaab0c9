/**
 * Runs an application's listener and ignores its errors. If such an error reached the pipeline, a stored payment would
 * be reported as failed.
 */
export function callListener(listener: () => unknown): void {
  try {
    // A listener on another thread reports its errors through a promise.
    Promise.resolve(listener()).catch(() => {});
  } catch {}
}

import { once } from "node:events";
import { setImmediate } from "node:timers/promises";
import type { HandlerContext } from "@connectrpc/connect";
import type { Delivery, Requester } from "../../model/requester.ts";

/**
 * Runs a call's handler, and reports to it whether its response reaches an open connection.
 *
 * @param deadline Aborts once the client's own timer may expire before a result arrives.
 */
export async function withRequester<T>(
  context: HandlerContext,
  deadline: AbortSignal,
  handle: (requester: Requester) => Promise<T>,
): Promise<T> {
  const { signal } = context;
  const gone = new AbortController();
  const { promise: response, resolve } = Promise.withResolvers<Delivery>();
  const onGone = () => {
    gone.abort();
    resolve("lost");
  };
  signal.addEventListener("abort", onGone);
  if (signal.aborted) onGone();

  let delivery: Delivery = "error";
  try {
    const result = await handle({ gone: gone.signal, response });
    delivery = "result";
    return result;
  } finally {
    signal.removeEventListener("abort", onGone);
    // A busy process runs the deadline's timer late.
    const hasExpired = (context.timeoutMs() ?? 1) <= 0;
    if (hasExpired || (delivery === "result" && deadline.aborted)) onGone();
    // The signal also aborts when the call completes. Node.js writes the response in the next turn of its event loop.
    if (!gone.signal.aborted)
      void once(signal, "abort")
        .then(() => setImmediate())
        .then(() => resolve(delivery));
  }
}

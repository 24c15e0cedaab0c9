import { type ContextKey, createContextKey } from "@connectrpc/connect";

/**
 * The context key for a signal that is aborted when the server starts closing. Open-ended calls must end at that point.
 */
export const closingKey: ContextKey<AbortSignal> = createContextKey(new AbortController().signal, {
  description: "aborted when the server stops accepting calls",
});

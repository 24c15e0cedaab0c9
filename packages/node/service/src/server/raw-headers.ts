import { type ContextKey, createContextKey } from "@connectrpc/connect";

/** The context key for the raw request headers: alternating names and values, with one character per byte. */
export const rawHeadersKey: ContextKey<readonly string[]> = createContextKey<readonly string[]>([], {
  description: "the raw request headers",
});

import type { Http2Session } from "node:http2";

/**
 * Keeps a session's native handle alive until the handles of its streams have been freed.
 *
 * Node.js frees a stream's native handle one event loop iteration after the stream ends. If the session has also ended
 * and is garbage collected in between, any headers that the stream still holds (from rejected trailers) make the
 * session's destructor abort the process: "Assertion failed: (current_nghttp2_memory_) == (0)". A remote peer can
 * trigger this.
 *
 * @returns whether the handle was found. It is an undocumented Node.js property.
 */
export function holdNativeSession(session: Http2Session): boolean {
  const key = Object.getOwnPropertySymbols(session).find(({ description }) => description === "kHandle");
  const held: unknown = key === undefined ? undefined : Reflect.get(session, key);
  // "close" fires in the event loop iteration in which the session ends, or later. Wait two more iterations: the second
  // one covers writes that finish during the first.
  session.once("close", () => setImmediate(() => setImmediate(() => void held)));
  return held !== undefined;
}

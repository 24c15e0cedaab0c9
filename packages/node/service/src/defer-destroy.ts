import type { Http2Session } from "node:http2";

/**
 * Makes a session's `destroy` take effect later in the event loop iteration, when no input is being parsed.
 *
 * Node.js runs listeners and promise callbacks while it parses input, and destroying the session there is unsafe. It can
 * abort Node.js 26.8.1 (nodejs/node#64850), and it has caused writes to freed memory (nodejs/node#64841). Node.js itself
 * calls `destroy` when a peer sends a GOAWAY frame with an error code, so the method has to be replaced.
 */
export function deferDestroy(session: Http2Session): void {
  const destroy = session.destroy.bind(session);
  session.destroy = (error, code) => void setImmediate(destroy, error, code);
}

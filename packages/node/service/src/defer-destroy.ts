import type { Http2Session } from "node:http2";

/**
 * Makes a session's `destroy` take effect later in the event loop iteration, when no input is being parsed.
 *
 * Node.js runs listeners and promise callbacks while it parses input, and destroying the session there is unsafe. In
 * Node.js 24.18, closing a connection right after a failed call writes to freed memory, which can crash the process later
 * (nodejs/node#64841). In 22.23.3 and 22.24, a client's GOAWAY frame with an error code can abort a server that has
 * unsent responses. Node.js itself calls `destroy` in that case, so the method has to be replaced.
 */
export function deferDestroy(session: Http2Session): void {
  const destroy = session.destroy.bind(session);
  session.destroy = (error, code) => void setImmediate(destroy, error, code);
}

/**
 * How long an idle HTTP/1.1 connection stays open. This must exceed the time for which load balancers reuse one (up to
 * 60 s), because they do not retry a POST that is sent just as the server closes the connection.
 */
export const IDLE_CONNECTION_MS = 75_000;

/**
 * The idle time that an RPC server announces in its `Keep-Alive` header. A wallet on Node.js pools a connection for that
 * long, and after a change of network, each pooled connection costs it one failed attempt.
 */
export const ANNOUNCED_IDLE_MS = 20_000;

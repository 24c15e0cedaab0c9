import type { ServerResponse } from "node:http";

/** The connection on which an HTTP response will be written. */
export interface WatchedResponse {
  /** Aborts if the connection closes before the whole response is written. */
  readonly gone: AbortSignal;
  /** Resolves with whether the whole response was written to an open connection. */
  readonly isWritten: Promise<boolean>;
}

/** A response's own `close` event is too late, because the socket discards writes from the first of these on. */
const CLOSING_EVENTS = ["end", "error", "close"] as const;

/** Starts watching a response that has not ended yet. */
export function watchResponse(response: ServerResponse): WatchedResponse {
  const { socket } = response.req;
  const controller = new AbortController();
  const { promise: isWritten, resolve } = Promise.withResolvers<boolean>();
  const settle = (isOpen: boolean) => {
    for (const event of CLOSING_EVENTS) socket.off(event, onClosing);
    response.off("finish", onFinish);
    if (!isOpen) controller.abort();
    resolve(isOpen);
  };
  const onClosing = () => settle(false);
  // Node.js also reports a response as finished if its write has failed.
  const onFinish = () => settle(!socket.destroyed && !socket.errored);
  for (const event of CLOSING_EVENTS) socket.on(event, onClosing);
  response.on("finish", onFinish);
  if (socket.destroyed || socket.readableEnded) onClosing();
  return { gone: controller.signal, isWritten };
}

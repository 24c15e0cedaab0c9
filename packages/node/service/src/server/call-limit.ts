import { Code, ConnectError, type ContextKey, createContextKey, type Interceptor } from "@connectrpc/connect";
import { isHeldService } from "./held-requests.ts";

/** The context key for an object that identifies a call's connection. */
export const connectionKey: ContextKey<object | undefined> = createContextKey<object | undefined>(undefined, {
  description: "the connection on which the request arrived",
});

/**
 * Returns an interceptor that rejects calls while too many are in progress. Stream limits are not enough, because a
 * client can reset a stream and open another while the handler keeps running. Requests that have not fully arrived are
 * not counted: they cause no work yet, and counting them would be a cheap way to lock out other clients.
 */
export function callLimit(limits: { readonly connection: number; readonly listener: number }): Interceptor {
  const callsByConnection = new WeakMap<object, number>();
  let all = 0;
  return (next) => async (request) => {
    if (isHeldService(request.service)) return next(request);
    const connection = request.contextValues.get(connectionKey) ?? request;
    const add = (change: 1 | -1): void => {
      all += change;
      callsByConnection.set(connection, (callsByConnection.get(connection) ?? 0) + change);
    };
    if (all >= limits.listener || (callsByConnection.get(connection) ?? 0) >= limits.connection)
      throw new ConnectError("too many calls are in progress; retry later", Code.Unavailable);
    add(1);
    try {
      return await next(request);
    } finally {
      add(-1);
    }
  };
}

import { Code, ConnectError, type HandlerContext } from "@connectrpc/connect";
import type { ClientServiceOptions } from "./options.ts";

/**
 * The number of pending values at which the node starts rejecting client requests. It leaves room for a full proposal,
 * the values that arrive during its slot, and a burst of the same size.
 */
const MAX_PENDING_VALUES = 3_000;

/** Returns the error to send if the node cannot currently serve clients, or undefined if it can. */
export function unavailableError({ worker }: Pick<ClientServiceOptions, "worker">): ConnectError | undefined {
  if (worker.pendingValues >= MAX_PENDING_VALUES) {
    return new ConnectError("Temporarily over capacity", Code.Unavailable);
  }
  return worker.acceptsTransactions
    ? undefined
    : new ConnectError("Temporarily not serving requests", Code.Unavailable);
}

/**
 * Checks that a client request can be served.
 *
 * @throws ConnectError if the chain id is wrong, the caller is not authorized, or the node is not serving.
 */
export function requireServing(
  options: Pick<ClientServiceOptions, "checkChainId" | "authenticate" | "worker">,
  context: HandlerContext,
): void {
  options.checkChainId(context);
  options.authenticate(context);
  const unavailable = unavailableError(options);
  if (unavailable !== undefined) throw unavailable;
}

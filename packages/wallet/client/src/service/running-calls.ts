import type { WithdrawalId } from "./client-types.ts";
import { ServiceClientError } from "./error.ts";

/** The calls of all clients in this process, because an application may create a client for each request. */
const running = new Map<AbortController, string>();

/** Tracks the calls that may send a withdrawal again, so that a cancellation with the same API key can stop them. */
export class RunningCalls {
  readonly #apiKey: string | undefined;

  constructor(apiKey: string | undefined) {
    this.#apiKey = apiKey;
  }

  /** Runs a call with a signal that aborts if `stop` is called for its withdrawal. */
  async run<T>(id: WithdrawalId, call: (stopped: AbortSignal) => Promise<T>): Promise<T> {
    const controller = new AbortController();
    running.set(controller, this.#identify(id));
    try {
      return await call(controller.signal);
    } finally {
      running.delete(controller);
    }
  }

  stop(id: WithdrawalId): void {
    const reason = new ServiceClientError(
      "OutcomeUnknown",
      "the call was stopped by a request to cancel its withdrawal: call withdrawals.settle with cancel to get the final status",
      { data: { idempotency_key: id.idempotency_key, is_cancel_requested: "true" } },
    );
    const wanted = this.#identify(id);
    for (const [controller, name] of running) if (name === wanted) controller.abort(reason);
  }

  #identify({ account_id, idempotency_key }: WithdrawalId): string {
    return JSON.stringify([this.#apiKey, account_id, idempotency_key]);
  }
}

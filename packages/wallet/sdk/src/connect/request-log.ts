import { Code, ConnectError } from "@connectrpc/connect";
import { systemClock } from "@mobilecoin-ts/runtime";
import type { RequestEntry, RequestListener } from "../network/request-entry.ts";
import type { ServiceTransport } from "./service-transport.ts";

/** Reports a connection's requests to the logs of the wallets that use it. */
export class RequestLog {
  readonly #logs = new Set<RequestListener>();

  /** Calls `log`, which must not throw, after each request. Returns an unsubscribe function. */
  readonly watch = (log: RequestListener): (() => void) => {
    this.#logs.add(log);
    return () => this.#logs.delete(log);
  };

  /** Returns a transport that reports each of its calls. */
  wrap(service: RequestEntry["service"], transport: ServiceTransport): ServiceTransport {
    return {
      ...transport,
      unary: async (method, ...call) => {
        const startedAt = systemClock.now();
        const report = (result: string) => {
          const durationMs = Math.round(systemClock.now() - startedAt);
          for (const log of this.#logs)
            log({ type: "request", service, method: method.name, durationMs, result });
        };
        try {
          const response = await transport.unary(method, ...call);
          report("ok");
          return response;
        } catch (error) {
          // The message can contain a URL, a credential or any text from the server.
          report(Code[ConnectError.from(error).code] ?? "Unknown");
          throw error;
        }
      },
    };
  }
}

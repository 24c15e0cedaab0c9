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
        const report = this.#start(service, method.name);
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

  /** Runs and reports a request for an archive's file, which returns undefined if the file is missing. */
  readonly observeArchive = async <T>(request: () => Promise<T | undefined>): Promise<T | undefined> => {
    const report = this.#start("archive", "GET");
    try {
      const file = await request();
      report(file === undefined ? Code[Code.NotFound] : "ok");
      return file;
    } catch (error) {
      report(Code[ConnectError.from(error, Code.Unavailable).code]);
      throw error;
    }
  };

  /** Starts timing a request, and returns the function that reports its result. */
  #start(service: RequestEntry["service"], method: string): (result: string) => void {
    const startedAt = systemClock.now();
    return (result) => {
      const durationMs = Math.round(systemClock.now() - startedAt);
      for (const log of this.#logs) log({ type: "request", service, method, durationMs, result });
    };
  }
}

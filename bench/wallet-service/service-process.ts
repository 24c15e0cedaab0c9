import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { z } from "zod";

/** A wallet service in its own process. The process's first message is its URL, and it exits when it is disconnected. */
export class ServiceProcess implements AsyncDisposable {
  url = "";
  readonly #child: ChildProcess;
  readonly #exited = new AbortController();

  private constructor(child: ChildProcess) {
    this.#child = child;
    child.once("exit", () => this.#exited.abort(new Error("the wallet service exited")));
  }

  /** @param module The name of the process's main module in this directory. */
  static async start(module: string, args: readonly string[]): Promise<ServiceProcess> {
    const execArgv = ["--expose-gc"];
    const service = new ServiceProcess(fork(new URL(module, import.meta.url), args, { execArgv }));
    service.url = z.string().parse(await service.#receive());
    return service;
  }

  /** Sends a message to the process, and returns its response. */
  request(message: string): Promise<unknown> {
    this.#child.send(message);
    return this.#receive();
  }

  /** Starts a JSON-RPC call. */
  post(method: string, params: object): Promise<Response> {
    const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
    const headers = { "content-type": "application/json" };
    return fetch(new URL("/wallet/v2", this.url), { method: "POST", headers, body });
  }

  /** Returns the result of a JSON-RPC call. Throws if the call fails. */
  async call<T>(method: string, params: object, result: z.ZodType<T>): Promise<T> {
    const response: unknown = await (await this.post(method, params)).json();
    const parsed = z.object({ result: z.looseObject({}) }).safeParse(response);
    if (!parsed.success) throw new Error(`${method} failed: ${JSON.stringify(response)}`);
    return result.parse(parsed.data.result);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#exited.signal.aborted) return;
    this.#child.disconnect();
    await once(this.#child, "exit");
  }

  async #receive(): Promise<unknown> {
    return (await once(this.#child, "message", { signal: this.#exited.signal }))[0];
  }
}

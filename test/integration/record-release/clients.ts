/** Clients of the CLI and the wallet service, which the recorder and the release checks share. */
import { PassThrough } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { z } from "zod";
import type { CommandContext } from "../../../apps/cli/src/context/command-context.ts";
import { runWords } from "../../../apps/cli/src/program.ts";
import { startMobilecoin } from "../../testkit/cli/mobilecoin.ts";

/** The latest expiry that an invoice can have, in the year 2106. */
export const LATEST_EXPIRY = "4294967295";

/** The fields of an invoice that tests use. Other fields are kept, so that they can be compared. */
export const invoiceSchema = z.looseObject({
  id: z.string(),
  state: z.string(),
  payment_request: z.string(),
});

export const invoiceEventsSchema = z.object({
  invoice_events: z.array(z.looseObject({ id: z.string(), cursor: z.string() })),
});

export const withdrawalsSchema = z.object({
  withdrawals: z.array(z.looseObject({ id: z.string(), cursor: z.string() })),
});

/** Runs a CLI command in this process, and returns its standard output. Throws if the command fails. */
export async function runCommand(words: readonly string[], running?: CommandContext["running"]) {
  const terminal = { out: new PassThrough({ encoding: "utf8" }), err: new PassThrough({ encoding: "utf8" }) };
  process.exitCode = undefined;
  await runWords(words, { terminal, ...(running && { running }) });
  if (process.exitCode) throw new Error(`mobilecoin ${words.join(" ")} failed: ${terminal.err.read()}`);
  return String(terminal.out.read() ?? "");
}

/** Starts a CLI server, and waits until its output matches `ready`. Disposal stops it gracefully. Throws if it exits first. */
export async function startServer(words: readonly string[], ready: RegExp) {
  const command = startMobilecoin(words);
  const [match] = await command.says(ready);
  return {
    match,
    async [Symbol.asyncDispose]() {
      command.kill("SIGTERM");
      await command.ended;
    },
  };
}

/**
 * Works like `startServer`, but saves the seconds that a new process needs to load the sources. Disposal stops every CLI server
 * in this process.
 */
export async function startServerHere(words: readonly string[], ready: RegExp) {
  const out = new PassThrough({ encoding: "utf8" });
  const started = Promise.withResolvers<string>();
  let output = "";
  out.on("data", (text: string) => {
    output += text;
    const match = ready.exec(output);
    if (match !== null) started.resolve(match[0]);
  });

  const ended = runWords(words, { terminal: { out, err: out } });
  const match = await Promise.race([started.promise, ended.then(() => undefined)]);
  if (match === undefined) throw new Error(`mobilecoin ${words.join(" ")} exited: ${output}`);
  return {
    match,
    async [Symbol.asyncDispose]() {
      process.emit("SIGINT");
      await ended;
    },
  };
}

/** Calls `read` until `isDone` accepts its result, and returns that result. Throws after two minutes. */
export async function readUntil<T>(read: () => Promise<T>, isDone: (value: T) => boolean): Promise<T> {
  const deadline = performance.now() + 120_000;
  for (;;) {
    const value = await read();
    if (isDone(value)) return value;
    if (performance.now() > deadline)
      throw new Error(`timed out; the last value was ${JSON.stringify(value)}`);
    await sleep(20);
  }
}

/** Calls a wallet service over HTTP. Every method throws if the response is an error or does not match its schema. */
export class ServiceClient {
  readonly #url: string;
  readonly #apiKey: string;

  constructor(url: string, apiKey = "") {
    this.#url = url;
    this.#apiKey = apiKey;
  }

  /** Requests a route, with POST if there is a body. */
  async request<T>(path: string, schema: z.ZodType<T>, body?: object): Promise<T> {
    const response = await fetch(this.#url + path, {
      headers: { "x-api-key": this.#apiKey, "content-type": "application/json", connection: "close" },
      ...(body && { method: "POST", body: JSON.stringify(body) }),
    });
    const text = await response.text();
    const parsed = schema.safeParse(JSON.parse(text));
    if (!response.ok || !parsed.success) throw new Error(`unexpected response from ${path}: ${text}`);
    return parsed.data;
  }

  /** Calls a JSON-RPC v2 method, and returns its result. */
  async call<T>(method: string, params: object, result: z.ZodType<T>): Promise<T> {
    const body = { jsonrpc: "2.0", id: 1, method, params };
    return (await this.request("/wallet/v2", z.object({ result }), body)).result;
  }

  async createInvoice(request: object) {
    return (await this.request("/invoices", z.object({ invoice: invoiceSchema }), request)).invoice;
  }

  async getInvoice(id: string) {
    return (await this.request(`/invoices?id=${id}`, z.object({ invoice: invoiceSchema }))).invoice;
  }

  /** Sends a payment, waits until it has succeeded, and returns the id of its log. */
  async pay(request: object, method = "build_and_submit_transaction"): Promise<string> {
    const schema = z.object({ transaction_log: z.object({ id: z.string(), status: z.string() }) });
    const { id } = (await this.call(method, request, schema)).transaction_log;
    await readUntil(
      () => this.call("get_transaction_log", { transaction_log_id: id }, schema),
      ({ transaction_log }) => transaction_log.status === "succeeded",
    );
    return id;
  }
}

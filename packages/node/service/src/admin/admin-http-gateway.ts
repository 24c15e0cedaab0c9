import type { IncomingMessage } from "node:http";
import { Code, ConnectError, createClient, type Transport } from "@connectrpc/connect";
import { AdminAPI } from "@mobilecoin-ts/wire/gen/admin_pb";
import { HttpError } from "../http/http-error.ts";
import { readText } from "../http/read-body.ts";
import { type Logger, silentLogger } from "../logger.ts";
import {
  type HttpAnswer,
  type HttpPages,
  metricsAnswer,
  startHttpPages,
  textAnswer,
} from "../server/http-pages.ts";
import { guardAdminPages } from "./admin-guard.ts";

export interface AdminHttpGatewayOptions {
  /** A connection to the service's admin listener. */
  readonly transport: Transport;
  readonly host: string;
  /** The port to listen on. 0 selects a free port. */
  readonly port: number;
  /** The token that callers need in order to change the log filter. Without one, they can do so only on loopback. */
  readonly adminToken?: string | undefined;
  readonly logger?: Logger;
}

export type AdminHttpGateway = HttpPages;

/** The size limit of the form body, which has only one field. */
const MAX_FORM_BYTES = 16 * 1024;
const CALL_TIMEOUT_MS = 10_000;

/**
 * Starts an HTTP gateway to a service's admin API, with a web page for operators: `GET /`, `GET /info`, `POST
 * /set-rust-log` and `GET /metrics` (04 section 2.9.4).
 *
 * @throws ServiceError `Listen`
 */
export async function startAdminHttpGateway(options: AdminHttpGatewayOptions): Promise<AdminHttpGateway> {
  const { host, port, logger = silentLogger } = options;
  const admin = createClient(AdminAPI, options.transport);
  const call = { timeoutMs: CALL_TIMEOUT_MS };
  const info = () => withFailureMessage("Failed getting info", admin.getInfo({}, call));
  const pages: Readonly<Record<string, (request: IncomingMessage) => Promise<HttpAnswer>>> = {
    "GET /": async () => html(page(await info())),
    "GET /info": async () => {
      const { name, id, buildInfoJson, configJson, rustLog } = await info();
      const [build, config] = [buildInfoJson, configJson].map(parsed);
      return json({ name, id, build_info: build, config, rust_log: rustLog });
    },
    "POST /set-rust-log": async (request) => {
      const rustLog = new URLSearchParams(await readText(request, MAX_FORM_BYTES)).get("rust_log");
      if (rustLog === null) return textAnswer(400, "The form field rust_log is missing.\n");
      await withFailureMessage("failed setting rust_log", admin.setRustLog({ rustLog }, call));
      return { status: 303, type: "text/plain; charset=utf-8", body: "", location: "/" };
    },
    "GET /metrics": async () => {
      const { metrics } = await withFailureMessage(
        "failed getting metrics",
        admin.getPrometheusMetrics({}, call),
      );
      return metricsAnswer(metrics);
    },
  };
  return startHttpPages({
    host,
    port,
    pages: guardAdminPages(host, options.adminToken, pages),
    onFailure: (error) => failure(error, logger),
    logger,
  });
}

const html = (body: string): HttpAnswer => ({ status: 200, type: "text/html; charset=utf-8", body });
const json = (value: object): HttpAnswer => ({
  status: 200,
  type: "application/json",
  body: JSON.stringify(value),
});

/** A failed admin call, worded like the errors of the reference's gateway. */
class CallFailure extends Error {
  readonly reason: ConnectError;

  constructor(what: string, reason: ConnectError) {
    super(`${what}: ${reason.rawMessage}`, { cause: reason });
    this.reason = reason;
  }
}

async function withFailureMessage<T>(what: string, call: Promise<T>): Promise<T> {
  return call.catch((error: unknown) => {
    throw new CallFailure(what, ConnectError.from(error));
  });
}

function failure(error: unknown, logger: Logger): HttpAnswer {
  if (error instanceof HttpError) return textAnswer(error.status, `${error.message}\n`);
  const text = error instanceof Error ? error.message : String(error);
  const code = error instanceof CallFailure ? error.reason.code : undefined;
  if (code === Code.InvalidArgument) return textAnswer(400, `${text}\n`);
  logger.warn({ err: error }, "admin API request failed");
  return textAnswer(502, `${text}\n`);
}

/** Parses JSON, or returns the raw text if the service sent invalid JSON. */
function parsed(jsonText: string): unknown {
  try {
    return JSON.parse(jsonText);
  } catch {
    return jsonText;
  }
}

interface Info {
  readonly name: string;
  readonly id: string;
  readonly buildInfoJson: string;
  readonly configJson: string;
  readonly rustLog: string;
}

function page(info: Info): string {
  const block = (value: string) => `<pre>${escapeHtml(JSON.stringify(parsed(value), null, 2))}</pre>`;
  return `<!DOCTYPE html>
<html lang="en">
<head><meta charset="utf-8"><title>${escapeHtml(info.name)} - ${escapeHtml(info.id)}</title>
<style>body{font-family:sans-serif;margin:2rem}pre{background:#eee;padding:1rem;overflow:auto}</style></head>
<body>
<h1>${escapeHtml(info.name)}</h1>
<p>${escapeHtml(info.id)}</p>
<h2>Log filter</h2>
<form method="post" action="/set-rust-log">
<input name="rust_log" size="60" value="${escapeHtml(info.rustLog)}" aria-label="Log filter">
<button>Set</button>
</form>
<h2>Configuration</h2>
${block(info.configJson)}
<h2>Build</h2>
${block(info.buildInfoJson)}
<p><a href="/metrics">Metrics</a> <a href="/info">Information as JSON</a></p>
</body>
</html>
`;
}

const ENTITIES: Readonly<Record<string, string>> = {
  "&": "&amp;",
  "<": "&lt;",
  ">": "&gt;",
  '"': "&quot;",
  "'": "&#39;",
};

function escapeHtml(value: string): string {
  return value.replace(/[&<>"']/g, (character) => ENTITIES[character] ?? character);
}

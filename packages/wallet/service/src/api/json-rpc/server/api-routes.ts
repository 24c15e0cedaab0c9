import type { ServerResponse } from "node:http";
import {
  type HttpApp,
  RESPONSE_SENT,
  readText,
  requireJsonType,
  reserveBody,
  sendJson,
  sendText,
} from "@mobilecoin-ts/service/http";
import { callerOf } from "../../shared/caller.ts";
import { listOutsideBody } from "../../shared/unknown-fields.ts";
import { formatJsonLine, type JsonText } from "../../shared/values/json.ts";
import { type WatchedResponse, watchResponse } from "../../shared/watch-response.ts";
import type { JsonRpcApi } from "../api.ts";
import { helpText, openRpcDocument } from "../description.ts";

/** The maximum size of a request body, which is enough for the key images of 100,000 outputs. */
export const MAX_BODY_BYTES = 32 * 1024 * 1024;

/** Adds the routes of one API version: calls by POST, and its help and OpenRPC document by GET. */
export function addApiRoutes(app: HttpApp, path: string, api: JsonRpcApi, version: string): void {
  let description: string | undefined;
  app.post(path, async (c) => {
    const request = c.env.incoming;
    const caller = callerOf(request);
    const rejection = api.authenticate(caller);
    if (rejection !== undefined) return sendJson(c, rejection.status, rejection.body);
    requireJsonType(request);
    const text = await readText(request, MAX_BODY_BYTES);
    let watched: WatchedResponse | undefined;
    const watch = () => {
      watched ??= watchResponse(c.env.outgoing);
      return watched;
    };
    const { status, body } = await api.answer(text, caller, listOutsideBody(request), watch);
    if (typeof body === "string") return sendJson(c, status, body);
    await sendChunks(c.env.outgoing, body);
    return RESPONSE_SENT;
  });
  app.get(path, (c) => sendText(c, 200, helpText(api, path)));
  app.get(`${path}/openrpc.json`, (c) => {
    description ??= formatJsonLine(openRpcDocument(api, version));
    return sendJson(c, 200, description);
  });
}

/**
 * Sends a long response as fast as the client reads it. If it throws, the server's error boundary closes the connection
 * without the final chunk, so that neither the HTTP message nor the JSON in it is complete.
 */
async function sendChunks(response: ServerResponse, chunks: JsonText): Promise<void> {
  response.writeHead(200, { "content-type": "application/json" });
  for await (const chunk of chunks) {
    if (!(await reserveBody(response, Buffer.from(chunk)).write())) return;
  }
  response.end();
}

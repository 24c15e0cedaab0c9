import { type HttpApp, readText, requireJsonType, sendJson, sendText } from "@mobilecoin-ts/service/http";
import { callerOf } from "../../pages/caller.ts";
import { hasIdempotencyKeyOutsideBody } from "../../pages/misplaced-idempotency-key.ts";
import type { JsonRpcApi } from "../api.ts";
import { helpText, openRpcDocument } from "../description.ts";
import { formatJsonLine } from "../values/json.ts";

/** The maximum size of a request body, which is enough for the key images of 100,000 outputs. */
const MAX_BODY_BYTES = 32 * 1024 * 1024;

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
    const { status, body } = await api.answer(text, caller, {
      hasMisplacedKey: hasIdempotencyKeyOutsideBody(request),
    });
    return sendJson(c, status, body);
  });
  app.get(path, (c) => sendText(c, 200, helpText(api, path)));
  app.get(`${path}/openrpc.json`, (c) => {
    description ??= formatJsonLine(openRpcDocument(api, version));
    return sendJson(c, 200, description);
  });
}

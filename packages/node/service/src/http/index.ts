export { RESPONSE_ALREADY_SENT as RESPONSE_SENT } from "@hono/node-server/utils/response";
export { reserveBody } from "../server/unsent-responses.ts";
export {
  type HttpApp,
  type HttpContext,
  httpApp,
  listenerRoute,
  type NodeHandler,
  nodeListener,
  nodeRoute,
  routeListener,
  send,
  sendJson,
  sendText,
} from "./app.ts";
export { errorLocation, HttpError } from "./http-error.ts";
export { readBytes, readText, requireJsonType } from "./read-body.ts";
export { parseJsonDocument, plainJson, readJson } from "./read-json.ts";
export {
  normalizeOrigin,
  type RequestHead,
  type RequestPolicyOptions,
  requestPolicy,
} from "./request-policy.ts";
export {
  type HttpServer,
  type HttpServerOptions,
  rejectConnection,
  requireAllowedHost,
  routePath,
  startHttpServer,
  type UpgradeListener,
} from "./start-http-server.ts";
export { u64Number, u64String, validate } from "./validate.ts";

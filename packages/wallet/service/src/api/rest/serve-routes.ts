import type { IncomingMessage, RequestListener } from "node:http";
import type { Logger } from "@mobilecoin-ts/service";
import {
  rejectConnection,
  requireAllowedHost,
  routeListener,
  sendJson,
  type UpgradeListener,
} from "@mobilecoin-ts/service/http";
import { WebSocketServer } from "ws";
import { callerOf, requiresKey } from "../shared/caller.ts";
import { createFollower, feedQuery } from "./feeds/feed-routes.ts";
import { sendMessages } from "./feeds/message-stream.ts";
import { pageError } from "./page-error.ts";
import { createParameterReader } from "./parameters.ts";
import type { Route, RouteServices } from "./route.ts";
import { ROUTES } from "./routes.ts";

/** Returns the listeners of all routes. The guard checks each caller before a route can read the request. */
export function serveRoutes(services: RouteServices, logger: Logger) {
  const pages: Record<string, RequestListener> = {};
  const upgrades: Record<string, UpgradeListener> = {};
  // Clients only listen, so a client that sends more than a heartbeat is disconnected.
  const sockets = new WebSocketServer({ noServer: true, maxPayload: 1024, perMessageDeflate: false });
  for (const route of ROUTES) {
    pages[route.name] = routeListener(async (http) => {
      try {
        return await route.respond({ ...(await authorize(services, route, http.env.incoming)), http });
      } catch (error) {
        if (http.env.outgoing.headersSent) throw error;
        const { status, body } = pageError(error, logger);
        return sendJson(http, status, body);
      }
    }, logger);
    const { feed } = route;
    if (feed === undefined) continue;
    const readParameters = createParameterReader(route, feedQuery);
    upgrades[route.path] = async (request, socket, head) => {
      socket.on("error", () => socket.destroy());
      try {
        const context = await authorize(services, route, request);
        const query = await readParameters(request);
        const follower = await createFollower(services.sources[feed.topic], query, request, context);
        sockets.handleUpgrade(request, socket, head, (client) => void sendMessages(client, follower));
      } catch (error) {
        const { status, body } = pageError(error, logger);
        rejectConnection(socket, status, "application/json", body);
      }
    };
  }
  return { pages, upgrades };
}

/** Checks a caller's access to a route. @throws WalletServiceError `Unauthorized`, `Forbidden`, `RateLimited` */
async function authorize(
  services: RouteServices,
  { name, scope, narrowScope }: Route,
  request: IncomingMessage,
) {
  const caller = callerOf(request);
  // These routes can be mounted on any server, so they check the host themselves instead of relying on the server.
  try {
    requireAllowedHost(request);
  } catch (rejection) {
    if (caller.apiKey === undefined || !requiresKey(services.guard)) throw rejection;
  }
  const call = { caller, method: name, scope, narrowScope };
  return { ...services, call, key: await services.guard.identify(call) };
}

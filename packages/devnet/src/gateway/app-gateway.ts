import { join, posix } from "node:path";
import type { Credentials } from "@mobilecoin-ts/sdk";
import { type MetricsRegistry, metricsAnswer, staticFiles } from "@mobilecoin-ts/service";
import {
  type HttpContext,
  type NodeHandler,
  nodeRoute,
  send,
  sendJson,
  startHttpServer,
} from "@mobilecoin-ts/service/http";
import { jsonApp, parseBody, readBody, reply } from "../json-api.ts";
import type { FaucetRequests, FaucetResponse } from "./faucet-requests.ts";
import { LANDING_PAGE_POLICY, landingPage, requestOfForm } from "./landing-page.ts";

export interface AppGatewayOptions {
  /** The loopback port to listen on. */
  readonly port: number;
  /** Returns the network in the SDK's JSON format. */
  readonly network: () => Promise<string>;
  /** Returns new Fog credentials, if Fog requires any. */
  readonly issueFogCredentials?: (() => Credentials) | undefined;
  readonly faucet: FaucetRequests;
  /** Handles the paths under `/api/v1/`. */
  readonly explorer: NodeHandler;
  /** The metrics registries, keyed by service name. Each registry is served at `/metrics/SERVICE`. */
  readonly metrics: Readonly<Record<string, MetricsRegistry>>;
  /** The directories of the nodes' archives, by the path at which each is served. */
  readonly archives: ReadonlyMap<string, string>;
  /** The directory of the built web apps, if they are served. */
  readonly webApps: string | undefined;
}

/**
 * Starts the gateway, which serves the network description, the faucet, the explorer and the archives to local apps and web pages.
 *
 * Pages of any origin can call it. Its root shows the live tour, whose guides are under `/guides/`. Without `webApps`, or
 * with Fog credentials, the root is a static page with links and the faucet's form.
 *
 * @throws ServiceError `Listen`
 */
export async function startAppGateway(options: AppGatewayOptions): Promise<AsyncDisposable> {
  const { port, network, issueFogCredentials, faucet, explorer, metrics, archives, webApps } = options;
  const needsCredentials = issueFogCredentials !== undefined;
  const showPage = (c: HttpContext, response?: FaucetResponse): Response => {
    c.env.outgoing.setHeader("content-security-policy", LANDING_PAGE_POLICY);
    const page = landingPage({ hasWebApps: webApps !== undefined, needsCredentials }, response);
    return send(c, response?.status ?? 200, "text/html; charset=utf-8", page);
  };
  const app = jsonApp("GET /network.json and POST /faucet; see / for more");
  /** Routes the paths under `/name/` to a handler. Also redirects `/name` to `/name/`, so that relative links work. */
  const mount = (name: string, handler: NodeHandler): void => {
    // The redirect is relative, so that it works under a proxy's path prefix.
    app.use(`/${name}`, async (c, next) =>
      c.env.incoming.url?.startsWith(`/${name}/`) ? next() : c.redirect(`${posix.basename(name)}/`, 308),
    );
    app.use(`/${name}/*`, nodeRoute(handler));
  };

  app.get("/network.json", async (c) => sendJson(c, 200, await network()));
  // The web wallet offers only the services listed here, because other hosts can serve the same network without them.
  app.get("/services.json", (c) => reply(c, 200, { faucet: true, explorer: webApps !== undefined }));
  // The web wallet and the command line have no backend of their own. The description never includes these credentials.
  app.get("/fog-credentials", (c) => reply(c, 200, issueFogCredentials?.() ?? {}));
  app.get("/faucet", (c) => c.redirect("/#faucet", 303));
  app.post("/faucet", async (c) => {
    const text = await readBody(c);
    if (text.startsWith("address=")) {
      const response = await faucet.answer(requestOfForm(text));
      // The tour submits the same form from a script, and shows the problem next to its field.
      if (c.req.header("accept") !== "application/json") return showPage(c, response);
      return reply(c, response.status, { problem: response.problem });
    }
    const { status, body } = await faucet.answer(parseBody(text));
    return reply(c, status, body);
  });
  for (const [service, registry] of Object.entries(metrics)) {
    app.get(`/metrics/${service}`, async (c) => {
      const { status, type, body } = metricsAnswer(await registry.text());
      return send(c, status, type, body);
    });
  }
  mount("api/v1", explorer);
  for (const [path, directory] of archives) mount(path, staticFiles(directory, `/${path}/`));
  const hasTour = webApps !== undefined && !needsCredentials;
  if (webApps !== undefined) {
    // The explorer looks for its API in its own directory first, and takes its link to the tour from that response.
    mount("explorer/api/v1", (request, response) => {
      request.url = request.url?.slice("/explorer".length);
      if (hasTour && request.url === "/api/v1/status") response.setHeader("link", '<../../../>; rel="up"');
      return explorer(request, response);
    });
    for (const name of ["wallet", "explorer"]) mount(name, staticFiles(join(webApps, name), `/${name}/`));
  }
  // The tour is the home page. It comes after the other routes, so that its files cannot hide them.
  if (hasTour) app.use("*", nodeRoute(staticFiles(join(webApps, "tour"))));
  app.get("/", (c) => showPage(c));

  // Allow any origin: apps under development can be served from anywhere, and nothing here is secret or valuable.
  const server = await startHttpServer({
    ...{ host: "127.0.0.1", port, app, allowedHosts: ["*"], allowedOrigins: ["*"] },
    corsHeaders: { "access-control-allow-private-network": "true", "access-control-max-age": "7200" },
  });
  return { [Symbol.asyncDispose]: () => server.close({ graceMs: 0 }) };
}

import { send, startHttpServer } from "@mobilecoin-ts/service/http";
import { jsonApp } from "../json-api.ts";
import { LANDING_PAGE_POLICY, NO_FOG_PAGE } from "./landing-page.ts";

/**
 * Serves a home page that explains why a network without Fog has no tour. Every other path returns an error.
 *
 * @throws ServiceError `Listen`
 */
export async function serveNoFogPage(port: number): Promise<AsyncDisposable> {
  const app = jsonApp("only GET /, because this network has no Fog; restart it without --no-fog");
  app.get("/", (c) => {
    c.env.outgoing.setHeader("content-security-policy", LANDING_PAGE_POLICY);
    return send(c, 200, "text/html; charset=utf-8", NO_FOG_PAGE);
  });
  const server = await startHttpServer({
    host: "127.0.0.1",
    port,
    app,
    allowedHosts: ["*"],
    allowedOrigins: ["*"],
  });
  return { [Symbol.asyncDispose]: () => server.close({ graceMs: 0 }) };
}

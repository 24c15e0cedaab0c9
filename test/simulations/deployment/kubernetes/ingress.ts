import { createServer as createHttp1Server } from "node:http";
import {
  type ClientHttp2Session,
  connect,
  createServer as createHttp2Server,
  type IncomingHttpHeaders,
  type ServerHttp2Stream,
} from "node:http2";
import { createServer as createTlsServer } from "node:tls";
import type { ManifestOf } from "../../../testkit/kubernetes/manifests.ts";
import type { Sandbox } from "../sandbox/sandbox.ts";
import {
  type Backend,
  forwardHttp1,
  forwardHttp2,
  forwardPlain,
  type Route,
  type Target,
} from "./forward.ts";
import type { Endpoint, Services } from "./services.ts";
import type { Storage } from "./storage.ts";

/**
 * Serves Ingress objects in place of HAProxy. It terminates TLS, routes by path, and balances requests in turn unless a
 * cookie names a pod.
 */
export class IngressController {
  readonly #sandbox: Sandbox;
  readonly #services: Services;
  readonly #storage: Storage;
  readonly #namespace: string;
  readonly #sessions = new Map<string, ClientHttp2Session>();
  #requests = 0;

  constructor(sandbox: Sandbox, services: Services, storage: Storage, namespace: string) {
    this.#sandbox = sandbox;
    this.#services = services;
    this.#storage = storage;
    this.#namespace = namespace;
  }

  expose(ingress: ManifestOf<"Ingress">): void {
    const { tls, rules } = ingress.spec;
    const secret = this.#storage.entries("secret", tls[0].secretName);
    const route: Route = (headers) => this.#route(ingress, headers);
    const speaksHttp2 = ingress.metadata.annotations["haproxy.org/server-proto"] === "h2";
    const http1 = createHttp1Server((request, response) => {
      if (speaksHttp2) forwardHttp1(request, response, route);
      else
        forwardPlain(request, response, this.#choose(ingress, { ...request.headers, ":path": request.url }));
    });
    const http2 = createHttp2Server().on("stream", (stream: ServerHttp2Stream, headers) =>
      forwardHttp2(stream, headers, route),
    );
    const options = {
      cert: secret.get("tls.crt"),
      key: secret.get("tls.key"),
      ALPNProtocols: speaksHttp2 ? ["h2", "http/1.1"] : ["http/1.1"],
      noDelay: true,
    };
    createTlsServer(options, (socket) =>
      (socket.alpnProtocol === "h2" ? http2 : http1).emit("connection", socket),
    ).listen(443, this.#sandbox.network.addLocalAddress([rules[0].host]));
  }

  #choose({ metadata, spec }: ManifestOf<"Ingress">, headers: IncomingHttpHeaders): Target | undefined {
    const requested = `${headers[":path"]}/`;
    const route = spec.rules[0].http.paths.find(({ path }) =>
      requested.startsWith(path.replace(/\/?$/, "/")),
    );
    if (route === undefined) {
      this.#sandbox.fail(new Error(`the Ingress ${metadata.name} has no route for ${headers[":path"]}`));
      return undefined;
    }
    const { name, port } = route.backend.service;
    const cookie = this.#services.cookieOf(name);
    const endpoints = [...this.#services.endpoints({ namespace: this.#namespace }, name, port.name)];
    const cookies = headers.cookie?.split("; ") ?? [];
    const chosen =
      endpoints.find(([pod]) => cookies.includes(`${cookie}=${pod}`)) ??
      endpoints[this.#requests++ % endpoints.length];
    if (chosen === undefined) return undefined;
    return { ...chosen[1], cookies: cookie === undefined ? [] : [`${cookie}=${chosen[0]}; path=/`] };
  }

  #route(ingress: ManifestOf<"Ingress">, headers: IncomingHttpHeaders): Backend | undefined {
    const target = this.#choose(ingress, headers);
    if (target === undefined) return undefined;
    // A request that fails also closes, which the forwarder reports to the client.
    const request = this.#session(target)
      .request({ ...headers, ":scheme": "http" })
      .on("error", () => undefined);
    return { request, cookies: target.cookies };
  }

  #session({ host, port }: Endpoint): ClientHttp2Session {
    const url = `http://${host}:${port}`;
    const open = this.#sessions.get(url);
    if (open !== undefined && !open.closed && !open.destroyed) return open;
    // The session's streams report its errors.
    const session = connect(url).on("error", () => undefined);
    this.#sessions.set(url, session);
    return session;
  }
}

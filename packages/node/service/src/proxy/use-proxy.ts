import http from "node:http";
import https from "node:https";
import type { Socket } from "node:net";
import { Agent, type AgentConnectOpts } from "agent-base";
import { type buildConnector, Agent as FetchAgent, getGlobalDispatcher, setGlobalDispatcher } from "undici";
import { getActiveProxy, setActiveProxy } from "../client/active-proxy.ts";
import { ServiceError } from "../error.ts";
import { openTunnel, parseProxyUrl } from "./tunnel.ts";

/**
 * Routes this thread's new connections through a proxy: gRPC, the global `fetch`, and the default agents of `node:http`
 * and `node:https`. The proxy resolves all host names. If it fails, requests fail, and nothing connects directly. Call
 * this function before you open a wallet. Disposing the result restores direct connections.
 *
 * @param url `socks5://host:port` or `http://host:port`, optionally with `user:password@` before the host.
 * @throws ServiceError `Proxy` if the URL is invalid or a proxy is already set.
 */
export function useProxy(url: string): Disposable {
  const proxy = parseProxyUrl(url);
  if (getActiveProxy() !== undefined)
    throw new ServiceError("Proxy", "a proxy is already set; dispose of it first");

  // For a request with `agent: false`, Node.js calls the default agent's constructor without arguments.
  class TunnelAgent extends Agent {
    async connect(_request: http.ClientRequest, options: AgentConnectOpts): Promise<Socket> {
      const { host = "localhost", port } = options;
      return (
        await openTunnel(proxy, { host, port, tls: options.secureEndpoint ? options : undefined })
      ).resume();
    }
  }

  const connectForFetch = ({ protocol, hostname, port }: buildConnector.Options) => {
    const tls = protocol === "https:" ? { ALPNProtocols: ["http/1.1"] } : undefined;
    return openTunnel(proxy, { host: hostname, port: Number(port || (tls ? 443 : 80)), tls });
  };
  const dispatcher = new FetchAgent({
    connect: (options, done) =>
      void connectForFetch(options).then(
        (socket) => done(null, socket),
        (error) => done(error, null),
      ),
  });

  const previous = { dispatcher: getGlobalDispatcher(), http: http.globalAgent, https: https.globalAgent };
  const agent = new TunnelAgent();
  setActiveProxy({ agent, openTunnel: (target) => openTunnel(proxy, target) });
  setGlobalDispatcher(dispatcher);
  http.globalAgent = agent;
  https.globalAgent = agent;
  return {
    [Symbol.dispose]() {
      if (getActiveProxy()?.agent !== agent) return;
      setActiveProxy(undefined);
      setGlobalDispatcher(previous.dispatcher);
      http.globalAgent = previous.http;
      https.globalAgent = previous.https;
      void dispatcher.destroy();
    },
  };
}

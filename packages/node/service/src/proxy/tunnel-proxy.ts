import { randomUUID } from "node:crypto";
import type { ClientRequest } from "node:http";
import type { Socket } from "node:net";
import type { ConnectionProxy } from "@mobilecoin-ts/runtime/internal";
import { Agent, type AgentConnectOpts } from "agent-base";
// Bun replaces the bare name "undici" with a module that ignores dispatchers and connects directly.
import { Agent as Dispatcher, fetch, type RequestInit as UndiciRequestInit } from "undici/index.js";
import type { ActiveProxy, TunnelTarget } from "../client/active-proxy.ts";
import { openTunnel, type ProxyAddress, parseProxyUrl } from "./tunnel.ts";

/**
 * Returns a proxy for the `proxy` option of a wallet's connection, on Node.js, Bun or Deno. The proxy resolves all host
 * names. If it fails, requests fail, and nothing connects directly. Unless the URL has a login, each connection gets its
 * own SOCKS login, so that Tor uses separate circuits.
 *
 * TLS and attested sessions still end at the destination. Attestation collateral arrives with the evidence, so it needs
 * no other request, and the only local DNS query is for the proxy's own host name.
 *
 * The proxy covers only the requests of the connection that receives it, so send your own with `proxy.fetch(url)`. An
 * HTTP proxy must allow `CONNECT` to every port that you use. Percent-encode special characters in a login. Deno needs
 * `--allow-env`, and `--allow-net` for the proxy.
 *
 * Without a proxy, the runtime may apply `HTTP_PROXY`. To reach a devnet on Bun or Deno, then set
 * `NO_PROXY=localhost,127.0.0.1`.
 *
 * @param url `socks5://host:port` or `http://host:port`, optionally with `user:password@` before the host. `socks5h:`
 * means the same as `socks5:`.
 * @throws ServiceError `Proxy` if the URL is invalid.
 * @example
 * ```ts
 * import { openWallet, testnet } from "mobilecoin-ts/sdk";
 * import { fileStore } from "mobilecoin-ts/sdk/files";
 * import { createProxy } from "mobilecoin-ts/sdk/proxy";
 *
 * declare const mnemonic: string; // The recovery phrase.
 *
 * const proxy = createProxy("socks5://127.0.0.1:9050");
 * const store = fileStore("./wallet");
 * await using wallet = await openWallet({ network: testnet, account: mnemonic, store, connect: { proxy } });
 * ```
 */
export function createProxy(url: string): ConnectionProxy {
  return new TunnelProxy(parseProxyUrl(url));
}

/** A proxy with one login and one connection pool. Idle connections close automatically. */
export class TunnelProxy implements ActiveProxy {
  readonly #address: ProxyAddress;
  readonly #isolationKey = randomUUID();
  readonly agent: Agent = createAgent(this);
  readonly dispatcher: Dispatcher = new Dispatcher({
    connect: ({ protocol, hostname, port }, done) => {
      const tls = protocol === "https:" ? { ALPNProtocols: ["http/1.1"] } : undefined;
      this.openTunnel({ host: hostname, port: Number(port || (tls ? 443 : 80)), tls }).then(
        // On Deno, undici receives nothing from a paused socket.
        (socket) => done(null, socket.resume()),
        (error) => done(error, null),
      );
    },
  });

  constructor(address: ProxyAddress) {
    this.#address = address;
  }

  openTunnel(target: TunnelTarget): Promise<Socket> {
    return openTunnel(this.#address, this.#isolationKey, target);
  }

  // The built-in `fetch` of Bun and Deno ignores dispatchers. Undici's has the same interface, but declares its own types.
  readonly fetch: ConnectionProxy["fetch"] = (url, init) =>
    fetch(url, {
      ...(init as UndiciRequestInit),
      dispatcher: this.dispatcher,
    }) as Promise<unknown> as Promise<Response>;

  isolate(): TunnelProxy {
    return new TunnelProxy(this.#address);
  }
}

function createAgent(proxy: ActiveProxy): Agent {
  // For a request with `agent: false`, Node.js calls the default agent's constructor without arguments.
  class TunnelAgent extends Agent {
    async connect(_request: ClientRequest, options: AgentConnectOpts): Promise<Socket> {
      const { host = "localhost", port } = options;
      return (
        await proxy.openTunnel({ host, port, tls: options.secureEndpoint ? options : undefined })
      ).resume();
    }
  }
  return new TunnelAgent();
}

import type { Agent } from "node:http";
import { isIPv4, type Socket } from "node:net";
import type { ConnectionOptions } from "node:tls";
import { ServiceError } from "../error.ts";

export interface TunnelTarget {
  readonly host: string;
  readonly port: number;
  /** The options for TLS inside the tunnel. The certificate must match `servername`, which defaults to the host. */
  readonly tls: ConnectionOptions | undefined;
  readonly signal?: AbortSignal;
}

/** The proxy that `useProxy` has installed. This module holds it, so that other processes do not load proxy libraries. */
export interface ActiveProxy {
  /** Opens a connection through the proxy, which resolves the host name. */
  openTunnel(target: TunnelTarget): Promise<Socket>;
  /** An agent for `node:http` and `node:https` that opens a tunnel for each request. */
  readonly agent: Agent;
}

let active: ActiveProxy | undefined;

/** Returns the proxy that every outgoing connection must use, or undefined if connections are direct. */
export function getActiveProxy(): ActiveProxy | undefined {
  return active;
}

export function setActiveProxy(proxy: ActiveProxy | undefined): void {
  active = proxy;
}

/**
 * Checks the host of a connection that cannot use a proxy. While a proxy is set, such a connection must stay on this
 * machine and need no DNS query.
 *
 * @throws ServiceError `Proxy` unless the host is a loopback address or the path of a Unix socket.
 */
export function requireNoProxyBypass(host: string): void {
  if (active === undefined || host.startsWith("/") || host === "::1") return;
  if (isIPv4(host) && host.startsWith("127.")) return;
  throw new ServiceError(
    "Proxy",
    `a connection to ${host} would bypass the proxy; use a loopback address such as 127.0.0.1`,
  );
}

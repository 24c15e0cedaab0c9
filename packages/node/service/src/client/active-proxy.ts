import type { Agent } from "node:http";
import { isIPv4, type Socket } from "node:net";
import type { ConnectionOptions } from "node:tls";
import { type ConnectionProxy, getDefaultProxy, setDefaultProxy } from "@mobilecoin-ts/runtime/internal";
import { ServiceError } from "../error.ts";

export interface TunnelTarget {
  readonly host: string;
  readonly port: number;
  /** The options for TLS inside the tunnel. The certificate must match `servername`, which defaults to the host. */
  readonly tls: ConnectionOptions | undefined;
  readonly signal?: AbortSignal;
}

/** A proxy for transports that need sockets. This module has only its type, so that other processes do not load proxy libraries. */
export interface ActiveProxy extends ConnectionProxy {
  /** Opens a connection through the proxy, which resolves the host name. */
  openTunnel(target: TunnelTarget): Promise<Socket>;
  /** An agent for `node:http` and `node:https` that opens a tunnel for each request. */
  readonly agent: Agent;
  isolate(): ActiveProxy;
}

/** The descriptions of the connections to other machines that cannot use a proxy and are never closed. */
const permanentBypasses = new Set<string>();

/** Returns the proxy that `useProxy` has set, or undefined if connections are direct by default. */
export function getActiveProxy(): ActiveProxy | undefined {
  const proxy = getDefaultProxy();
  return proxy === undefined ? undefined : requireTunnels(proxy);
}

/** Sets or removes the default proxy. @throws ServiceError `Proxy` if a permanent connection would bypass it. */
export function setActiveProxy(proxy: ActiveProxy | undefined): void {
  const [bypass] = permanentBypasses;
  if (proxy !== undefined && bypass !== undefined) throw bypassError(bypass);
  setDefaultProxy(proxy);
}

/** Returns the proxy unchanged. @throws ServiceError `Proxy` if it cannot open sockets. */
export function requireTunnels(proxy: ConnectionProxy): ActiveProxy {
  if (canOpenTunnels(proxy)) return proxy;
  throw new ServiceError("Proxy", "invalid `proxy` option: expected the result of createProxy(url)");
}

function canOpenTunnels(proxy: ConnectionProxy): proxy is ActiveProxy {
  // The `in` operator would throw an error that repeats a URL, including its login.
  return typeof proxy === "object" && "openTunnel" in proxy;
}

/**
 * Checks the host of a connection that cannot use a proxy. While a proxy is set, such a connection must stay on this
 * machine and need no DNS query.
 *
 * @throws ServiceError `Proxy` unless the host is a loopback address or the path of a Unix socket.
 */
export function requireNoProxyBypass(host: string): void {
  if (getDefaultProxy() === undefined || host.startsWith("/") || isLoopback(host)) return;
  throw bypassError(`a connection to ${host}`);
}

/**
 * Registers a destination that is contacted directly for the rest of the process's life. Unless it is a loopback address,
 * a proxy can no longer be set.
 *
 * @param setting The name of the setting that specifies the host.
 * @throws ServiceError `Proxy` if a proxy is already set and the host is not a loopback address.
 */
export function registerDirectHost(setting: string, host: string): void {
  if (isLoopback(host)) return;
  const bypass = `the connection to ${host} (${setting})`;
  if (getDefaultProxy() !== undefined) throw bypassError(bypass);
  permanentBypasses.add(bypass);
}

export function isLoopback(host: string): boolean {
  return host === "::1" || (isIPv4(host) && host.startsWith("127."));
}

function bypassError(connection: string): ServiceError {
  return new ServiceError(
    "Proxy",
    `${connection} would bypass the proxy; use a loopback address such as 127.0.0.1`,
  );
}

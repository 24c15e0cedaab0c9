import { once } from "node:events";
import { connect, isIP, isIPv6, type Socket } from "node:net";
import { connect as connectTls, TLSSocket } from "node:tls";
import { abortable, reasonOf, systemClock, withTimeLimit } from "@mobilecoin-ts/runtime";
import { basicAuthorization } from "@mobilecoin-ts/wire";
import { SocksClient } from "socks";
import { Client } from "undici/index.js";
import type { TunnelTarget } from "../client/active-proxy.ts";
import { ServiceError } from "../error.ts";

const TIMEOUT_MS = 30_000;
const MAX_SOCKS_LOGIN_BYTES = 255;
/** The SOCKS library's messages for a wrong and a missing login. Its errors have no codes. */
const SOCKS_LOGIN_ERRORS = [
  "Socks5 Authentication failed",
  "Received invalid Socks5 initial handshake (no accepted authentication type)",
];

class LoginError extends Error {
  override readonly message =
    "the proxy rejected the login; check the user name and password in the proxy URL";
}

export interface ProxyAddress {
  readonly isSocks: boolean;
  readonly host: string;
  readonly port: number;
  readonly username: string;
  readonly password: string;
}

/** Parses a proxy URL. @throws ServiceError `Proxy`, whose message never repeats the URL. */
export function parseProxyUrl(text: string): ProxyAddress {
  const invalid = new ServiceError(
    "Proxy",
    "invalid proxy URL: expected socks5://[user:password@]host:port or http://[user:password@]host:port, with special characters percent-encoded",
  );
  const url = URL.parse(text);
  if (url === null || !["socks5:", "socks5h:", "http:"].includes(url.protocol)) throw invalid;
  // An unescaped character in a password would turn the user name into the host.
  if (url.hostname === "" || !/^\/?$/.test(url.pathname + url.search + url.hash)) throw invalid;
  const isSocks = url.protocol !== "http:";
  const decode = (part: string): string => {
    try {
      return decodeURIComponent(part);
    } catch {
      throw invalid;
    }
  };
  const [username, password] = [decode(url.username), decode(url.password)];
  if (isSocks && [username, password].some((part) => Buffer.byteLength(part) > MAX_SOCKS_LOGIN_BYTES)) {
    const problem = `a SOCKS user name or password can have at most ${MAX_SOCKS_LOGIN_BYTES} bytes`;
    throw new ServiceError("Proxy", `invalid proxy URL: ${problem}`);
  }
  const port = Number(url.port || (isSocks ? 1080 : 80));
  return { isSocks, host: removeBrackets(url.hostname), port, username, password };
}

/**
 * Opens a connection through a proxy, which resolves the host name.
 *
 * @param isolationKey The SOCKS login to offer if the proxy's URL has none. Tor separates circuits by login.
 * @throws Error with the code `ECONNREFUSED`. In that case, the destination has received no request.
 */
export async function openTunnel(
  proxy: ProxyAddress,
  isolationKey: string,
  target: TunnelTarget,
): Promise<Socket> {
  if (!proxy.isSocks || proxy.username + proxy.password !== "") return connectThrough(proxy, target);
  try {
    return await connectThrough({ ...proxy, username: isolationKey, password: isolationKey }, target);
  } catch (error) {
    // Tor accepts every login. A proxy that checks logins may still accept clients without one.
    if (!(error instanceof Error && error.cause instanceof LoginError)) throw error;
    return connectThrough(proxy, target);
  }
}

async function connectThrough(
  proxy: ProxyAddress,
  { host: hostname, port, tls, signal }: TunnelTarget,
): Promise<Socket> {
  const host = removeBrackets(hostname);
  let socket = connect({ host: proxy.host, port: proxy.port, noDelay: true });
  // Each owner of the socket reports its errors. This listener covers the moments between two owners.
  socket.on("error", () => {});
  try {
    await withTimeLimit(systemClock, TIMEOUT_MS, signal, "the connection timed out", async (limited) => {
      await once(socket, "connect", { signal: limited });
      await abortable((proxy.isSocks ? requestSocks : requestConnect)(socket, proxy, host, port), limited);
      if (tls === undefined) return;
      const servername = tls.servername || (isIP(host) === 0 ? host : "");
      socket = connectTls({ ...tls, socket, host, servername });
      await once(socket, "secureConnect", { signal: limited });
    });
    return socket;
  } catch (error) {
    socket.destroy();
    const message = `cannot reach ${formatAuthority(host, port)} through the proxy at ${formatAuthority(proxy.host, proxy.port)}: ${reasonOf(error)}`;
    // Other errors are not attached, because those of the SOCKS library contain the credentials.
    const options = socket instanceof TLSSocket || error instanceof LoginError ? { cause: error } : {};
    throw Object.assign(new Error(message, options), { code: "ECONNREFUSED" });
  }
}

async function requestSocks(socket: Socket, proxy: ProxyAddress, host: string, port: number): Promise<void> {
  await SocksClient.createConnection({
    command: "connect",
    existing_socket: socket,
    proxy: { type: 5, host: proxy.host, port: proxy.port, userId: proxy.username, password: proxy.password },
    destination: { host, port },
  }).catch((error: unknown) => {
    throw SOCKS_LOGIN_ERRORS.includes(reasonOf(error)) ? new LoginError() : error;
  });
  // The library returns any bytes that followed its handshake in the next iteration of the event loop, as a `data`
  // event. An HTTP/2 server speaks first, so put those bytes back for the next reader.
  const early: Uint8Array[] = [];
  const collect = (chunk: Uint8Array) => early.push(chunk);
  socket.on("data", collect);
  await new Promise((resolve) => setImmediate(resolve));
  socket.pause().off("data", collect);
  if (early.length > 0) socket.unshift(Buffer.concat(early));
}

async function requestConnect(
  socket: Socket,
  proxy: ProxyAddress,
  host: string,
  port: number,
): Promise<void> {
  const { username, password } = proxy;
  const path = formatAuthority(host, port);
  const client = new Client(`http://${formatAuthority(proxy.host, proxy.port)}`, {
    connect: (_, done) => queueMicrotask(() => done(null, socket)),
  });
  const { statusCode } = await client.connect({
    path,
    headers: {
      host: path,
      ...(username + password !== "" && { "proxy-authorization": basicAuthorization(username, password) }),
    },
  });
  if (statusCode === 407) throw new LoginError();
  if (statusCode < 200 || statusCode > 299) throw new Error(`the proxy responded with status ${statusCode}`);
}

function formatAuthority(host: string, port: number): string {
  return `${isIPv6(host) ? `[${host}]` : host}:${port}`;
}

/** Returns a URL's host name without the brackets around an IPv6 address. */
function removeBrackets(hostname: string): string {
  return hostname.replace(/^\[|\]$/g, "");
}

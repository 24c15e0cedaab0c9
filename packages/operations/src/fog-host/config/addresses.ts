import { ServiceUri } from "@mobilecoin-ts/wire";
import { type Setting, SettingError, type SiteConfig } from "./fog-toml.ts";
import type { Address } from "./site-settings.ts";

export const LOOPBACK = "127.0.0.1";
export const PEER_PORT = 8090;
const ADMIN_PORT = 8800;
const PROXIED_PORT = 3225;

export function isLoopback(host: string): boolean {
  return /^(localhost|127(\.\d+){3}|\[::1\])$/i.test(host);
}

export function isWildcard(host: string): boolean {
  return host === "0.0.0.0" || host === "[::]";
}

export function formatAddress({ host, port }: Address): string {
  return `${host}:${port}`;
}

/** Parses `host:port`. @throws SettingError */
function parseAddress(setting: Setting, text: string): Address {
  const [, host, port] = /^([\w.-]+|\[[\da-f:.]+\]):([1-9]\d*)$/i.exec(text) ?? [];
  if (host !== undefined && URL.canParse(`http://${text}`)) return { host, port: Number(port) };
  throw new SettingError(setting, 'must be a host and a port from 1 to 65535, such as "127.0.0.1:8443"');
}

/** Parses the public URL. @throws SettingError */
export function parsePublicUrl(url: string): ServiceUri {
  if (/^(insecure-)?fog:\/\/([a-z\d.-]+|\[[\da-f:]+\])(:[1-9]\d*)?\/?$/.test(url) && URL.canParse(url))
    return new ServiceUri("fogReport", url);
  throw new SettingError(
    "url",
    'must be a lowercase Fog URL without a path or credentials, such as "fog://fog.example.com" or, without TLS, "insecure-fog://localhost:8600"',
  );
}

/** Returns a host's three addresses, with their defaults. @throws SettingError */
export function readAddresses(config: SiteConfig): Record<"listen" | "admin" | "peerAddress", Address> {
  const { useTls, host, port } = parsePublicUrl(config.url);
  const direct = isLoopback(host) ? host.replace("localhost", LOOPBACK) : "0.0.0.0";
  const isProxied = useTls && config.tlsCertificate === undefined;
  return {
    listen: parseAddress(
      "listen",
      config.listen ?? (isProxied ? `${LOOPBACK}:${PROXIED_PORT}` : `${direct}:${port}`),
    ),
    admin: parseAddress("admin", config.admin ?? `${LOOPBACK}:${ADMIN_PORT}`),
    peerAddress: parseAddress("peerAddress", config.peerAddress ?? `${LOOPBACK}:${PEER_PORT}`),
  };
}

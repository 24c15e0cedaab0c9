import type { Network } from "@mobilecoin-ts/sdk";
import { SERVICES } from "@mobilecoin-ts/wire";
import { STORAGE_KEYS } from "../browser/local-storage.ts";
import { PRESET_ENDPOINT } from "./rates/rate-preset.ts";

/** The origins that the page may connect to, or undefined while connections are unrestricted. */
let allowed: ReadonlySet<string> | undefined;

/** Returns the URLs of all of a network's services, or only its gateway's URL if it has one. */
export function servicesOf({
  consensus,
  fogView,
  fogLedger,
  fog,
  reportServers = [],
  gateway,
}: Network): readonly string[] {
  if (gateway !== undefined) return [gateway.url];
  return [
    ...consensus,
    ...fogView,
    ...fogLedger,
    ...(fog === undefined ? [] : [fog.reportUrl]),
    ...reportServers,
  ];
}

/**
 * Restricts the page, and any workers it starts later, to these services and the page's own server. Call this before
 * the worker starts. Browsers only let a page tighten its policy, so later calls just return whether the given services
 * are allowed.
 *
 * @param services URLs such as `https://rates.example/mob` or `fog-view://fog.example:443/`
 * @throws Error if a URL is invalid
 */
export function allowConnections(services: Iterable<string>): boolean {
  const origins = [...services].map(originOf);
  if (allowed !== undefined) return origins.every((origin) => allowed?.has(origin));
  allowed = new Set(origins);
  const policy = document.createElement("meta");
  policy.httpEquiv = "Content-Security-Policy";
  // Allowing the preset price endpoint contacts no server, and lets the user opt in without a reload.
  policy.content = `connect-src ${["'self'", PRESET_ENDPOINT, ...allowed].join(" ")}`;
  document.head.append(policy);
  return true;
}

/** Returns whether the page may connect to a server, given as `host:port`, or as `host` for the default port. */
export function mayConnect(host: string): boolean {
  // Strip the default port if it was specified.
  const { host: short } = new URL(`https://${host}`);
  return allowed === undefined || [...allowed].some((origin) => new URL(origin).host === short);
}

/** Returns the Fog report servers of recipients that the user has allowed the wallet to contact. */
export function addedServers(): readonly string[] {
  return JSON.parse(localStorage.getItem(STORAGE_KEYS.servers) ?? "[]");
}

/** Allows connections to a server after the next reload. `host` has the format that `mayConnect` accepts. */
export function addServer(host: string): void {
  localStorage.setItem(
    STORAGE_KEYS.servers,
    JSON.stringify([...new Set([...addedServers(), originOf(`https://${host}`)])]),
  );
}

/** Returns a service's browser origin, such as `https://host:port`. Throws if the URL is invalid. */
export function originOf(service: string): string {
  const [, insecure, scheme] = /^(insecure-)?([\w-]+):/.exec(service) ?? [];
  const kind = Object.values(SERVICES).find((known) => known.scheme === scheme);
  // Browsers do not know the default ports of custom schemes.
  const port = insecure === undefined ? kind?.securePort : kind?.insecurePort;
  const plain =
    kind === undefined ? service : service.replace(/^[\w-]+/, insecure === undefined ? "https" : "http");
  const url = URL.canParse(plain) ? new URL(plain) : undefined;
  if (url === undefined || !/^https?:\/\/[\w.-]+(?::\d+)?$/.test(url.origin)) {
    throw new Error(`invalid service URL: ${service}`);
  }
  const hasPort = /^[\w-]+:\/\/[^/]*:\d+(?:\/|$)/.test(plain);
  if (port !== undefined && !hasPort) url.port = String(port);
  return url.origin;
}

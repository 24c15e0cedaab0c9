import { isIPv4, isIPv6 } from "node:net";

/**
 * Returns the key under which a client's requests are counted: its IPv4 address, or the /64 network of its IPv6 address.
 *
 * @param peer The address of the connection's other end.
 * @param forwardedFor The `X-Forwarded-For` header.
 * @param trustedProxies The number of proxies that append to the header. Entries before theirs come from the client, and
 * are ignored.
 */
export function clientKey(peer: string, forwardedFor: string, trustedProxies: number): string {
  const forwarded = trustedProxies === 0 ? undefined : forwardedFor.split(",").at(-trustedProxies);
  return keyOf(forwarded?.trim() ?? "") ?? keyOf(peer) ?? "unknown";
}

function keyOf(text: string): string | undefined {
  // Some proxies append the port, and dual-stack sockets report IPv4 addresses in IPv6 form.
  const [, ipv4 = ""] = /^(?:::ffff:)?([\d.]+)(?::\d+)?$/i.exec(text) ?? [];
  if (isIPv4(ipv4)) return ipv4;
  const ipv6 = /^\[(.+)\](?::\d+)?$/.exec(text)?.[1] ?? text;
  if (!isIPv6(ipv6)) return undefined;
  const [head = [], tail = []] = ipv6.split("::").map((part) => part.split(":").filter(Boolean));
  const groups = [...head, ...Array.from({ length: 8 - head.length - tail.length }, () => "0"), ...tail];
  return groups
    .slice(0, 4)
    .map((group) => Number.parseInt(group, 16).toString(16))
    .join(":");
}

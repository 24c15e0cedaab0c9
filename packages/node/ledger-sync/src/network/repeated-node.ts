import type { ServiceUri } from "@mobilecoin-ts/wire";

/** Returns a description of the first two URIs that name the same node, or undefined if all nodes differ. */
export function findRepeatedNode(uris: readonly ServiceUri[]): string | undefined {
  const seen = new Map<string, ServiceUri>();
  for (const uri of uris) {
    const earlier = seen.get(serverOf(uri));
    if (earlier !== undefined)
      return `${earlier} and ${uri} are the same node, which would count twice in the quorum`;
    seen.set(serverOf(uri), uri);
  }
  return undefined;
}

/**
 * Returns a name that is equal for different spellings of one server's address. Names are not resolved, because
 * different nodes may share the IP address of a load balancer.
 */
function serverOf({ useTls, tlsHostnameOverride, host, port }: ServiceUri): string {
  const name = ((useTls ? tlsHostnameOverride : undefined) ?? host).toLowerCase().replace(/\.$/, "");
  return `${["127.0.0.1", "[::1]"].includes(name) ? "localhost" : name}:${port}`;
}

import { hostname, networkInterfaces } from "node:os";
import {
  formatAddress,
  isLoopback,
  isWildcard,
  LOOPBACK,
  PEER_PORT,
  parsePublicUrl,
  readAddresses,
} from "../config/addresses.ts";
import { SettingError, type SiteConfig } from "../config/fog-toml.ts";
import type { Address } from "../config/site-settings.ts";

const PRIVATE_IPV4 = /^(10|192\.168|172\.(1[6-9]|2\d|3[01])|100\.(6[4-9]|[7-9]\d|1[01]\d|12[0-7]))\./;
/** Other machines cannot reach the bridges of containers and virtual machines. */
const BRIDGE = /^(docker|br-|virbr|cni|podman|lx[cd]br)/;

type Addresses = Record<"listen" | "admin" | "peerAddress", string>;

/**
 * Returns a new host's addresses. Those without a flag follow `model`, and avoid the ports of the other hosts on this
 * machine.
 *
 * @throws SettingError
 */
export function chooseAddresses(
  flags: Pick<SiteConfig, keyof Addresses>,
  model: SiteConfig,
  others: readonly SiteConfig[],
): Addresses {
  const own = Object.entries(networkInterfaces()).flatMap(([name, list = []]) =>
    BRIDGE.test(name) ? [] : list.map(({ address }) => address),
  );
  const isLocal = isLoopback(parsePublicUrl(model.url).host);
  const peerHost = isLocal ? LOOPBACK : (own.find((address) => PRIVATE_IPV4.test(address)) ?? LOOPBACK);
  const wanted = readAddresses({ ...model, peerAddress: `${peerHost}:${PEER_PORT}`, ...flags });
  const hosts = others.map(readAddresses);
  const areAllReachable =
    isLocal || hosts.every(({ peerAddress }) => !isLoopback(peerAddress.host) && !isLoopback(peerHost));
  if (flags.peerAddress === undefined && !areAllReachable) {
    throw new SettingError(
      "peerAddress",
      "is required, because this host or another one has no private network address; hosts on different machines each need a peer_address that the others can reach",
    );
  }

  const isHere = (host: string) =>
    isLoopback(host) || [...own, hostname(), wanted.peerAddress.host].includes(host);
  const taken = new Set(
    hosts
      .filter(({ peerAddress }) => isHere(peerAddress.host))
      .flatMap((host) => Object.values(host).map(({ port }) => port)),
  );
  const choose = ({ host, port }: Address, flag: string | undefined) => {
    let free = port;
    while (flag === undefined && taken.has(free)) free += free < 1_024 ? 8_000 : 1;
    taken.add(free);
    return (
      flag ??
      formatAddress({ host: isHere(host) || isWildcard(host) ? host : wanted.peerAddress.host, port: free })
    );
  };
  return {
    listen: choose(wanted.listen, flags.listen),
    admin: choose(wanted.admin, flags.admin),
    peerAddress: choose(wanted.peerAddress, flags.peerAddress),
  };
}

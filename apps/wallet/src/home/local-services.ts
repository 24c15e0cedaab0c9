import type { Network } from "@mobilecoin-ts/sdk";
import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { servedNetwork } from "../network/served-network.ts";
import { useSession } from "../session/index.ts";
import { discoverServices, type LocalServices, NO_SERVICES } from "./discover-services.ts";

const discovered = signal<{ readonly network: Network; readonly services: LocalServices } | undefined>(
  undefined,
);

/** Returns the services that the page's own server hosts for the current network. No other server is contacted. */
export function useLocalServices(): LocalServices {
  const { network } = useSession();
  useEffect(() => {
    // Only development networks have a faucet and a bundled explorer.
    if (network.developmentRoot === undefined || discovered.value?.network === network) return;
    // After a failure, the next screen that needs the services tries again.
    discover(network).catch(() => {});
  }, [network]);
  return discovered.value?.network === network ? discovered.value.services : NO_SERVICES;
}

async function discover(network: Network): Promise<void> {
  const served = await servedNetwork();
  const isServed =
    served?.chainId === network.chainId && served.consensus.join() === network.consensus.join();
  discovered.value = { network, services: isServed ? await discoverServices(document.baseURI) : NO_SERVICES };
}

import type { Network } from "@mobilecoin-ts/sdk";
import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { servedNetwork } from "../served-network.ts";
import { useSession } from "../session/index.ts";

/** The services that this page's server hosts alongside the wallet. */
export interface LocalServices {
  /** The faucet URL. */
  readonly faucet: string;
  /** The explorer URL, with a trailing slash. */
  readonly explorer: string;
}

const found = signal<{ readonly network: Network; readonly services: LocalServices } | undefined>(undefined);

/** Returns the current network's local services if its server hosts this page. No other server is contacted. */
export function useLocalServices(): LocalServices | undefined {
  const { network } = useSession();
  useEffect(() => {
    // Only local networks have a development root.
    if (network.developmentRoot === undefined || found.value?.network === network) return;
    servedNetwork().then(
      (served) => {
        if (served === undefined || !isSame(served, network)) return;
        const at = (path: string) => new URL(path, document.baseURI).href;
        found.value = { network, services: { faucet: at("../faucet"), explorer: at("../explorer/") } };
      },
      () => {},
    );
  }, [network]);
  return found.value?.network === network ? found.value.services : undefined;
}

function isSame(a: Network, b: Network): boolean {
  return a.chainId === b.chainId && a.consensus.join() === b.consensus.join();
}

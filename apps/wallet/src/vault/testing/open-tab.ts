import { type FogAccess, type LedgerAccess, memoryStore, type Store } from "@mobilecoin-ts/sdk";
import { PageVault } from "../page-vault.ts";
import { serveVault } from "../worker/serve-vault.ts";

const emptyLedger: LedgerAccess = {
  isDevnet: true,
  networkState: async () => ({ blockCount: 0n, txOutCount: 0n, blockVersion: 4, minimumFees: new Map() }),
  blocks: async function* () {},
  provenTxOuts: async () => [],
  propose: async () => ({ accepted: false, result: "NoInputs", message: "nothing to spend" }),
};

/** The broadcast channel of each simulated browser, keyed by its store. */
const channels = new WeakMap<Store, string>();

/**
 * Simulates a browser tab in this thread: a page and a worker on top of `store`. Password hashing uses a minimal cost.
 */
export function openTab(
  store: Store,
  walletStore: Store = memoryStore(),
  network: LedgerAccess | FogAccess = emptyLedger,
): Promise<PageVault> {
  const channel = channels.get(store) ?? crypto.randomUUID();
  channels.set(store, channel);
  const start = async () => {
    const { port1, port2 } = new MessageChannel();
    const cost = { memoryKib: 8, passes: 1 };
    serveVault({ store, cost, wallets: { network, store: walletStore }, scope: port2 });
    port2.start();
    const terminate = () => port1.close();
    return { postMessage: port1.postMessage.bind(port1), addEventListener: () => {}, terminate };
  };
  return PageVault.open(start, channel);
}

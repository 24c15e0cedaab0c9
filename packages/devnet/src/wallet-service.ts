import type { WalletService } from "@mobilecoin-ts/wallet-service";
import type { NetworkAccess } from "./client/network-access.ts";
import { walletServiceFolder } from "./data-directory.ts";
import { portOf } from "./fog/service-urls.ts";
import { devnetAccount, devnetAccountName } from "./ledger/devnet-accounts.ts";
import { DEVNET_CHAIN_ID } from "./plan/network-file.ts";
import { clientResponderId } from "./plan/network-plan.ts";
import type { NetworkPlan } from "./plan/plan-types.ts";

/**
 * The index of the funded account that the wallet service uses. The other accounts are in use: the first two fund the
 * Fog accounts, and the last one funds the faucet.
 */
const ACCOUNT = 2;

/** The wallet password. It is not secret, because the keys that it protects are public too. */
const PASSPHRASE = "devnet";

/**
 * Starts the network's wallet service, if it has one, and imports a funded account on first use.
 *
 * @throws ServiceError `Listen`.
 */
export async function openWalletService(
  { dataDir, services, nodes }: NetworkPlan,
  ledger: NetworkAccess,
): Promise<WalletService | undefined> {
  if (services?.walletService === undefined) return undefined;
  // Import lazily, so that networks without a wallet service start faster.
  const { startWalletService } = await import("@mobilecoin-ts/wallet-service");
  const service = await startWalletService({
    ...{ folder: walletServiceFolder(dataDir), passphrase: PASSPHRASE, scryptCostLog2: 4, network: ledger },
    // The service listens on loopback, and its account's keys are public.
    noApiKey: true,
    port: portOf(services.walletService),
    ...(services.checkout !== undefined && {
      checkout: {
        port: portOf(services.checkout),
        publicUrl: services.checkout,
        shopName: "Devnet shop",
        walletUrl: services.wallet,
      },
    }),
    facts: {
      chainId: DEVNET_CHAIN_ID,
      peers: nodes.map((node) => `insecure-mc://${clientResponderId(node)}/`),
    },
  });
  if (service.engine.accounts.length === 0) {
    await service.engine.importAccount(
      { accountKey: devnetAccount(ACCOUNT) },
      { name: devnetAccountName(ACCOUNT) },
    );
  }
  return service;
}

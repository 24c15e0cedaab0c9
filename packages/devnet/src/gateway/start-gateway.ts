import { formatNetwork } from "@mobilecoin-ts/sdk";
import { NetworkAccess } from "../client/network-access.ts";
import type { DevnetFog } from "../fog/devnet-fog.ts";
import { SeenBlocks } from "../fog/seen-blocks.ts";
import { listPublicFogUrls, portOf } from "../fog/service-urls.ts";
import type { DevnetNodeStatus } from "../nodes/devnet-node-status.ts";
import { markOwnCall } from "../nodes/node-faults.ts";
import { nodeArchiveFolder } from "../plan/network-plan.ts";
import type { NetworkPlan } from "../plan/plan-types.ts";
import { ExplorerRoutes } from "./explorer-routes.ts";
import { Faucet } from "./faucet.ts";
import { formatArchivePath, servedNetwork } from "./served-network.ts";
import { waitForFog } from "./wait-for-fog.ts";

/** A running gateway, which gives apps access to a Fog-enabled network. */
export interface Gateway extends AsyncDisposable {
  readonly faucet: Faucet;
  readonly seen: Pick<SeenBlocks, "until">;
}

export interface GatewayOptions {
  /** The directory of the web apps to serve, if any. */
  readonly webApps: string | undefined;
  /** Returns the status of each node. */
  readonly status: () => Promise<readonly DevnetNodeStatus[]>;
  /** Called with the reason if the gateway starts before wallets can see all blocks. */
  readonly onWarning: ((warning: string) => void) | undefined;
}

/**
 * Starts the gateway for local apps once Fog wallets can see all blocks, or after five seconds.
 *
 * @throws ServiceError `Listen`.
 */
export async function startGateway(
  plan: NetworkPlan,
  fog: DevnetFog,
  { webApps, status, onWarning }: GatewayOptions,
): Promise<Gateway> {
  const { services } = plan;
  if (services === undefined) throw new Error("the network plan has no URLs for the Fog services");
  await using parts = new AsyncDisposableStack();
  const ledger = parts.use(await NetworkAccess.open(plan, 0, [markOwnCall]));
  const seen = parts.use(await SeenBlocks.open(services, ledger, plan.dataDir, fog));
  await waitForFog(seen, ledger.store.blockCount() - 1n, { onWarning });
  const faucet = parts.use(await Faucet.open(plan, ledger, seen));
  const explorer = parts.use(new ExplorerRoutes(plan, ledger, status));
  // Import lazily, so that nodes and commands that only use a network do not have to load Hono and zod.
  const { startAppGateway } = await import("./app-gateway.ts");
  const { FaucetRequests } = await import("./faucet-requests.ts");
  parts.use(
    await startAppGateway({
      port: portOf(services.app),
      network: async () => formatNetwork(await servedNetwork(plan, fog.info)),
      issueFogCredentials: fog.issueCredentials,
      faucet: new FaucetRequests(faucet, listPublicFogUrls(services)),
      explorer: explorer.handle,
      metrics: { ...fog.metrics, explorer: explorer.metrics },
      archives: new Map(plan.nodes.map((node) => [formatArchivePath(node), nodeArchiveFolder(node)])),
      webApps,
    }),
  );
  const open = parts.move();
  return { faucet, seen, [Symbol.asyncDispose]: () => open.disposeAsync() };
}

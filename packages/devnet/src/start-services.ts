import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import type { NetworkAccess } from "./client/network-access.ts";
import type { DevnetOptions } from "./devnet-options.ts";
import type { DevnetFog } from "./fog/devnet-fog.ts";
import { startFog } from "./fog/start-fog.ts";
import { type Gateway, startGateway } from "./gateway/start-gateway.ts";
import type { DevnetNodeStatus } from "./nodes/devnet-node-status.ts";
import type { NetworkPlan } from "./plan/plan-types.ts";
import { openWalletService } from "./wallet-service.ts";

/** The running services of a network with Fog. */
export interface Services extends AsyncDisposable {
  readonly fog: DevnetFog;
  readonly gateway: Gateway;
}

/**
 * Starts Fog, the wallet service and the gateway for a network whose nodes are running. The services take ownership of
 * the database, and close it even if startup fails.
 */
export async function startServices(
  plan: NetworkPlan,
  ledger: NetworkAccess,
  database: Promise<RecoveryDatabase>,
  options: DevnetOptions,
  status: () => Promise<readonly DevnetNodeStatus[]>,
): Promise<Services> {
  await using parts = new AsyncDisposableStack();
  // Both failures are reported below, where the promises are awaited.
  const openedDatabase = database.catch(() => undefined);
  parts.defer(async () => (await openedDatabase)?.[Symbol.asyncDispose]());
  const walletService = openWalletService(plan, ledger);
  const openedService = walletService.catch(() => undefined);
  parts.defer(async () => (await openedService)?.close());
  const fog = parts.use(await startFog(plan, ledger, await database, options));
  await walletService;
  const { webApps, onWarning } = options;
  const gateway = parts.use(await startGateway(plan, fog, { webApps, status, onWarning }));
  const running = parts.move();
  return { fog, gateway, [Symbol.asyncDispose]: () => running.disposeAsync() };
}

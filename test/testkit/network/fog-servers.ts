import { ownIdentity } from "@mobilecoin-ts/attestation";
import { type BlockProvider, ledgerBlocks, signatureTimestamps } from "@mobilecoin-ts/fog-blocks";
import { startFogLedger } from "@mobilecoin-ts/fog-ledger";
import { type FogViewOptions, startFogView } from "@mobilecoin-ts/fog-view";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { MetricsRegistry } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { openFog } from "../../../packages/devnet/src/fog/fog-access.ts";
import { TEST_AUTHORITY, testSite } from "../../../packages/fog/view/src/testing/test-site.ts";
import { waitUntil } from "../time/wait-until.ts";

export type FogServers = Awaited<ReturnType<typeof startFogServers>>;

export function provideBlocks(ledger: LedgerStore): BlockProvider {
  return ledgerBlocks({ ledger, timestamps: signatureTimestamps(ledger) });
}

/** Starts a Fog view server and a Fog ledger server in this process, on loopback. They stop with `resources`. */
export async function startFogServers(
  resources: AsyncDisposableStack,
  database: RecoveryDatabase,
  store: LedgerStore,
  settings: Partial<Pick<FogViewOptions, "responderId" | "pollIntervalMs" | "onFatal">> = {},
) {
  const common = { ...resources.use(await testSite()), ...settings };
  const startView = (listen: ServiceUri) =>
    startFogView({ ...common, metrics: new MetricsRegistry(), database, listen });
  let view = await startView(new ServiceUri("fogView", "insecure-fog-view://127.0.0.1:0/"));
  resources.defer(() => view.close());
  const listen = new ServiceUri("fogLedger", "insecure-fog-ledger://127.0.0.1:0/");
  const ledger = resources.use(await startFogLedger({ ...common, provider: provideBlocks(store), listen }));

  const uris = { view: view.uri, ledger: ledger.uri };
  const trust = {
    view: [ownIdentity(view.measurement!.mrEnclave)],
    ledger: [ownIdentity(ledger.measurement!.mrEnclave)],
    root: (await TEST_AUTHORITY).root,
  };
  const waitUntilReady = () => waitUntil("Fog's servers", () => view.isReady() && ledger.isReady());
  return {
    uris,
    trust,
    ledgerMetrics: common.metrics,
    waitUntilReady,
    /** Opens a connection with its own sessions, as a wallet would. */
    connect: () => openFog(uris, trust, ""),
    stopLedger: () => ledger.close(),
    async restartView(): Promise<void> {
      await view.close();
      view = await startView(uris.view);
      await waitUntilReady();
    },
  };
}

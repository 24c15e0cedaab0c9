import { join } from "node:path";
import { parseCertificate } from "@mobilecoin-ts/attestation";
import { loadOrCreateDevelopmentAuthority } from "@mobilecoin-ts/attestation/files";
import { DEVNET_CHAIN_ID, type Devnet } from "@mobilecoin-ts/devnet";
import { createDevelopmentReportSigner } from "@mobilecoin-ts/fog";
import { startIngestServer } from "@mobilecoin-ts/fog-ingest";
import { startFogLedger } from "@mobilecoin-ts/fog-ledger";
import { startReportServer } from "@mobilecoin-ts/fog-report";
import { startFogView } from "@mobilecoin-ts/fog-view";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import type { Network } from "@mobilecoin-ts/sdk";
import { createLogger, MetricsRegistry } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { authorityFolder, sealFolder } from "../../../packages/devnet/src/data-directory.ts";
import { LiveBlocks } from "../../../packages/devnet/src/fog/live-blocks.ts";
import { waitUntil } from "../../testkit/time/wait-until.ts";
import type { Host } from "./haproxy.ts";
import type { SlowLink } from "./slow-link.ts";
import { startSlowRouter } from "./slow-router.ts";

const LOOPBACK = { host: "127.0.0.1", port: 0 };

export interface FogOperator extends Host, AsyncDisposable {
  /** The operator's part of a network description. */
  readonly services: Required<Pick<Network, "fog" | "fogView" | "fogLedger">>;
  /** The number of key images in each request that Fog ledger has received. */
  readonly keyImageRequests: readonly number[];
}

/**
 * Starts a Fog operator with its own authority, ingress key and database, whose services share the link's host name.
 * Resolves once every replica has loaded the chain.
 */
export async function startFogOperator(
  devnet: Devnet,
  link: SlowLink,
  replicas: { readonly view: number; readonly ledger: number },
): Promise<FogOperator> {
  const { dataDir } = devnet;
  await using parts = new AsyncDisposableStack();
  const authority = await loadOrCreateDevelopmentAuthority(authorityFolder(dataDir));
  const site = { kind: "worker", authority, sealFolder: sealFolder(dataDir) } as const;
  const blocks = new LiveBlocks(() => devnet.store);
  const database = parts.use(await RecoveryDatabase.embedded());
  const settings = () => ({
    site,
    database,
    chainId: DEVNET_CHAIN_ID,
    responderId: link.address,
    pollIntervalMs: 250,
    logger: createLogger({ name: "mc_fog", level: process.env.MC_LOG ?? "error" }),
    metrics: new MetricsRegistry(),
    onFatal(error: unknown) {
      throw error;
    },
  });

  const ingest = parts.use(
    await startIngestServer({
      ...settings(),
      localNodeId: link.address,
      clientListen: LOOPBACK,
      peerListen: LOOPBACK,
      blocks,
      enclave: site,
      stateFile: join(dataDir, `ingest-${link.address}`),
      userCapacity: 1024,
      pubkeyExpiryWindow: 100n,
    }),
  );
  await ingest.activate();
  const signer = await createDevelopmentReportSigner(new Date());
  const report = parts.use(
    await startReportServer({
      ...settings(),
      signer,
      listen: new ServiceUri("fogReport", "insecure-fog://127.0.0.1:0/"),
    }),
  );
  const views = [];
  const ledgers = [];
  for (let i = 0; i < replicas.view; i++) {
    const view = await startFogView({
      ...settings(),
      listen: new ServiceUri("fogView", "insecure-fog-view://127.0.0.1:0/"),
      mapCapacity: 4096,
    });
    views.push(parts.use(view));
  }
  for (let i = 0; i < replicas.ledger; i++) {
    const ledger = await startFogLedger({
      ...settings(),
      provider: blocks,
      listen: new ServiceUri("fogLedger", "insecure-fog-ledger://127.0.0.1:0/"),
      mapCapacity: 2 ** Math.ceil(Math.log2(2 * Number(devnet.store.txOutCount()))),
    });
    ledgers.push(parts.use(ledger));
  }
  for (const server of [...views, ...ledgers]) await waitUntil("a Fog server", () => server.isReady());
  const keyImageRequests: number[] = [];
  const routers = await Array.fromAsync(ledgers, async ({ uri }) =>
    parts.use(await startSlowRouter(uri, (count) => keyImageRequests.push(count))),
  );

  const running = parts.move();
  return {
    socketPath: link.socketPath,
    backends: [
      { kind: "report", replicas: [report.uri.address] },
      { kind: "view", replicas: views.map(({ uri }) => uri.address) },
      { kind: "ledger", replicas: routers.map(({ address }) => address) },
    ],
    services: {
      fog: {
        reportUrl: `fog://${link.address}`,
        reportId: "",
        authoritySpki: parseCertificate(signer.chain.at(-1)!).spki,
      },
      fogView: [`fog-view://${link.address}/`],
      fogLedger: [`fog-ledger://${link.address}/`],
    },
    keyImageRequests,
    [Symbol.asyncDispose]: () => running.disposeAsync(),
  };
}

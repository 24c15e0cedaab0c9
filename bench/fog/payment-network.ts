/** Runs a network whose Fog consists of separate processes with their default settings, and follows it with `ledger-sync`. */
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Devnet, nodeArchiveFolder } from "@mobilecoin-ts/devnet";
import { authorityFolder, fogFolder } from "../../packages/devnet/src/data-directory.ts";
import { servedNetwork } from "../../packages/devnet/src/gateway/served-network.ts";
import { freePorts } from "../../packages/devnet/src/ports.ts";
import { temporaryPostgres } from "../../testkit/postgres/temporary-postgres.ts";
import { launch, run, serve } from "./server-commands.ts";

/** Starts the network, and returns its description and its validators. Disposing of `resources` stops it. */
export async function startPaymentNetwork(resources: AsyncDisposableStack) {
  const directory = resources.use(mkdtempDisposableSync(join(tmpdir(), "fog-bench-"))).path;
  // Each benchmark has a dedicated process, so this affects only the commands below.
  process.chdir(directory);
  const dataDir = join(directory, "devnet");
  const described = await createFogFiles(dataDir);
  const trustFile = join(dataDir, "trusted-identities.json");
  const identities = readFileSync(trustFile);
  const devnet = resources.use(await Devnet.start(dataDir, { fog: false, processes: true }));
  // A start without Fog removes the ingest enclave, which the devnet's accounts need in order to pay a Fog address.
  writeFileSync(trustFile, identities);
  const archive = nodeArchiveFolder(devnet.plan.nodes[0]!);
  writeFileSync("watcher.toml", `[[sources]]\ntx_source_url = "${archive}"\n`);

  const env = {
    ...process.env,
    DATABASE_URL: resources.use(temporaryPostgres()).url,
    MC_CHAIN_ID: described.chainId,
    MC_PEER: described.consensus.join(),
    MC_TX_SOURCE_URL: archive,
    MC_LEDGER_DB: "ledger",
    MC_WATCHER_DB: "watcher",
    MC_DEVELOPMENT_ROOT: authorityFolder(dataDir),
    MC_SIGNING_CHAIN: join(fogFolder(dataDir), "report-chain.pem"),
    MC_SIGNING_KEY: join(fogFolder(dataDir), "report-key.pem"),
    MC_SEAL_FOLDER: "seal",
    MC_OMAP_CAPACITY: "65536",
    MC_PUBKEY_EXPIRY_WINDOW: "100",
  };
  const [view, ledger, report, ingest, peer] = (await freePorts(5)).map((port) => `127.0.0.1:${port}`);
  const network = {
    ...described,
    fogView: [`insecure-fog-view://${view}/`],
    fogLedger: [`insecure-fog-ledger://${ledger}/`],
    fog: { ...described.fog!, reportUrl: `insecure-fog://${report}` },
  };
  const start = (line: string) => serve(resources, line, env);

  await Promise.all([run("fog-sql-recovery-db-migrations", env), run("ledger-sync --once", env)]);
  launch(resources, "ledger-sync", env);
  await start(
    "watcher serve --sources-path watcher.toml --client-listen-uri insecure-watcher://127.0.0.1:0/",
  );
  await Promise.all([
    start(
      `fog-ingest-server --state-file ingest.state --local-node-id ${peer} --peers insecure-igp://${peer}/
        --peer-listen-uri insecure-igp://${peer}/ --client-listen-uri insecure-fog-ingest://${ingest}/`,
    ).then(() => run(`fog-ingest-client --uri insecure-fog-ingest://${ingest}/ activate`, env)),
    start(`fog-report-server --client-listen-uri ${network.fog.reportUrl}/`),
    start(`fog-view --client-responder-id ${view} --client-listen-uri ${network.fogView}`),
    start(`fog-ledger --client-responder-id ${ledger} --client-listen-uri ${network.fogLedger}`),
  ]);
  return { network, devnet };
}

/** Runs the devnet's own Fog once, for its certificates and enclave identities. Returns the network's description. */
async function createFogFiles(dataDir: string) {
  await using resources = new AsyncDisposableStack();
  const databaseUrl = resources.use(temporaryPostgres()).url;
  const devnet = resources.use(await Devnet.start(dataDir, { fog: true, anyPorts: true, databaseUrl }));
  return await servedNetwork(devnet.plan, devnet.fog!.info);
}

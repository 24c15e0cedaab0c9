/** Starts Fog as separate servers, which the upgrade guide covers. The tutorial runs a single host instead. */
import type { Deployment } from "./deployment.ts";

/** The flags that describe these servers to wallets. */
export const FOG_FLAGS = [
  "--fog-report insecure-fog://localhost:4622 --fog-authority fog/certificates/root.pem",
  "--fog-view insecure-fog-view://localhost:4655/ --fog-ledger insecure-fog-ledger://localhost:4660/",
].join(" ");

/** Starts every server on the first node's ledger, with the certificates that the tutorial's `fog init` has created. */
export async function startSeparateFog(deployment: Deployment, databaseUrl: string): Promise<void> {
  await deployment.shell(`export DATABASE_URL='${databaseUrl}' MC_LEDGER_DB=node1/ledger
export MC_PUBKEY_EXPIRY_WINDOW=4 MC_POLL_INTERVAL_MS=50 MC_AUTOMATIC_FAILOVER=true
mobilecoin fog-sql-recovery-db-migrations`);
  const start = (command: string) => deployment.run({ isServer: true, commands: `mobilecoin ${command}` });
  await start(`fog-report-server --client-listen-uri insecure-fog://127.0.0.1:4622/ \\
  --signing-chain fog/certificates/report-chain.pem --signing-key fog/certificates/report.key`);
  await startIngestCluster(deployment, { ingest1: 4631, ingest2: 4632 });
  await deployment.shell("mobilecoin fog-ingest-client --uri insecure-fog-ingest://localhost:4641/ activate");
  await start(`fog-view --client-responder-id localhost:4655 --client-listen-uri insecure-fog-view://127.0.0.1:4655/ \\
  --omap-capacity 10000 $ENCLAVE`);
  await start(`fog-ledger --client-responder-id localhost:4660 --client-listen-uri insecure-fog-ledger://127.0.0.1:4660/ \\
  --omap-capacity 10000 --oblivious-outputs 10000 $ENCLAVE`);
}

/** Starts a unit for each name. @param peerPorts A server's client port is 10 above its peer port. */
export async function startIngestCluster(
  deployment: Deployment,
  peerPorts: Readonly<Record<string, number>>,
): Promise<void> {
  const peers = Object.values(peerPorts).map((port) => `insecure-igp://localhost:${port}/`);
  for (const [name, port] of Object.entries(peerPorts)) {
    const commands = `export MC_PEERS=${peers.join()}
mobilecoin fog-ingest-server --local-node-id localhost:${port} --peer-listen-uri insecure-igp://127.0.0.1:${port}/ \\
  --client-listen-uri insecure-fog-ingest://127.0.0.1:${port + 10}/ --state-file ${name}.state \\
  --enclave-mode worker --development-root attestation --seal-folder ${name}.seal`;
    await deployment.run({ isServer: true, commands });
  }
}

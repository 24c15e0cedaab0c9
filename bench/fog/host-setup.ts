/** Sets up a `fog run` host with its default settings and PostgreSQL, on a devnet with three validators. */
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setDefaultCACertificates } from "node:tls";
import { AccountKey } from "@mobilecoin-ts/account";
import { Devnet } from "@mobilecoin-ts/devnet";
import { memoryStore, type OpenWallet, openWallet, parseNetwork } from "@mobilecoin-ts/sdk";
import { freePorts } from "../../packages/node/service/src/run/free-ports.ts";
import { selfSigned } from "../../packages/node/service/src/testing/self-signed.ts";
import { readSiteSettings } from "../../packages/operations/src/fog-host/config/read-settings.ts";
import { temporaryPostgres } from "../../test/testkit/postgres/temporary-postgres.ts";
import { listProcessTree } from "../../test/testkit/runs/process-tree.ts";
import { waitUntil } from "../../test/testkit/time/wait-until.ts";
import { run, serve } from "./server-commands.ts";

/** Starts the devnet and PostgreSQL in a new working directory, and runs `fog init`. Returns the host's settings and database. */
export async function initHost(resources: AsyncDisposableStack, { useTls }: { readonly useTls: boolean }) {
  const directory = resources.use(mkdtempDisposableSync(join(tmpdir(), "fog-host-"))).path;
  // Each benchmark has a dedicated process, so this affects only its own commands.
  process.chdir(directory);
  const { url } = resources.use(temporaryPostgres());
  resources.use(
    await Devnet.start(join(directory, "devnet"), { fog: false, processes: true, anyPorts: true }),
  );

  const [client, admin, peer] = await freePorts(3);
  const publicPort = useTls
    ? `--url fog://localhost:${client} ${createCertificate(directory)}`
    : `--url insecure-fog://localhost:${client}`;
  await run(
    `fog init --dir fog --data-dir devnet --network local ${publicPort}
      --admin 127.0.0.1:${admin} --peer-address 127.0.0.1:${peer} --database ${url}`,
  );
  return { site: await readSiteSettings(join(directory, "fog")), databaseUrl: url };
}

/** Runs a host with TLS. Returns its settings, its process ids, its description for wallets and an account with 1 MOB. */
export async function startFundedHost(resources: AsyncDisposableStack) {
  const { site } = await initHost(resources, { useTls: true });
  const others = new Set(listProcessTree(process.pid));
  await serve(resources, "fog run --dir fog");
  const pids = listProcessTree(process.pid).filter((pid) => !others.has(pid));

  const network = parseNetwork(readFileSync(site.files.wallets, "utf8"));
  const account = AccountKey.random(undefined, network.fog);
  await using wallet = await openWallet({ account, network, store: memoryStore() });
  await run(
    `send --from devnet-0 --to ${wallet.address} --amount 1 --yes --network fog/wallets.json --data-dir devnet`,
  );
  await waitForFunds(wallet);
  return { site, pids, network, account };
}

/** Syncs a wallet until it has a balance. Throws if a sync fails, or after two minutes. */
export async function waitForFunds(wallet: OpenWallet): Promise<void> {
  const hasFunds = async () => (await wallet.sync()).balance().total > 0n;
  await waitUntil("the payment", hasFunds, { intervalMs: 200, timeoutMs: 120_000 });
}

/** Creates a certificate that this process and its children trust, and returns the flags that install it. */
function createCertificate(directory: string): string {
  const { cert, key } = selfSigned("localhost");
  writeFileSync("tls.crt", cert);
  writeFileSync("tls.key", key, { mode: 0o600 });
  setDefaultCACertificates([cert]);
  process.env.NODE_EXTRA_CA_CERTS = join(directory, "tls.crt");
  return "--tls-certificate tls.crt --tls-key tls.key";
}

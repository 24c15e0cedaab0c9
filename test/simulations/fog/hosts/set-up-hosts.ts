import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { getCACertificates, setDefaultCACertificates } from "node:tls";
import { ownIdentity } from "@mobilecoin-ts/attestation";
import { loadOrCreateDevelopmentAuthority } from "@mobilecoin-ts/attestation/files";
import { formatNetwork, type Network, parseNetwork } from "@mobilecoin-ts/sdk";
import { freePorts } from "../../../../packages/node/service/src/run/free-ports.ts";
import { selfSigned } from "../../../../packages/node/service/src/testing/self-signed.ts";
import { serveLedgerArchive } from "../../../testkit/ledger/serve-archive.ts";
import { startNode } from "../failover/chain-node.ts";
import type { Site } from "../failover/site.ts";
import { CERTIFICATE_FILE, FogHost, KEY_FILE } from "./fog-host.ts";
import { startLoadBalancer } from "./load-balancer.ts";

export interface Deployment {
  readonly site: Site;
  readonly hosts: readonly [FogHost, FogHost];
  /** The description that `fog init` wrote for wallets. */
  readonly network: Network;
}

/** Serves the chain, starts the load balancer, and runs `fog init` and `fog join`. It does not start the hosts. */
export async function setUpHosts(site: Site, resources: AsyncDisposableStack): Promise<Deployment> {
  const { cwd } = site.shell;
  const node = resources.use(await startNode(site.chain));
  const archive = resources.use(await serveLedgerArchive(() => site.chain.ledger));
  const { root } = await loadOrCreateDevelopmentAuthority(join(cwd, "attestation"));
  const description = formatNetwork({
    name: "Scripted chain",
    chainId: "local",
    asOf: new Date().toISOString().slice(0, 10),
    consensus: [node.uri.href],
    archives: [`http://${archive.address}/`],
    fogView: [],
    fogLedger: [],
    tokens: [{ id: 0n, symbol: "MOB", decimals: 12 }],
    // No client attests the node.
    trust: { consensus: [ownIdentity(new Uint8Array(32))], fogIngest: [], fogView: [], fogLedger: [] },
    developmentRoot: root.der,
  });
  writeFileSync(join(cwd, "network.json"), description);

  const { cert, key } = selfSigned("localhost");
  writeFileSync(join(cwd, CERTIFICATE_FILE), cert);
  writeFileSync(join(cwd, KEY_FILE), key, { mode: 0o600 });
  resources.adopt(getCACertificates(), setDefaultCACertificates);
  setDefaultCACertificates([cert]);

  const archivePort = Number(archive.address.split(":")[1]);
  const hosts = [
    await FogHost.create(site, "a", archivePort),
    await FogHost.create(site, "b", archivePort),
  ] as const;
  const [port = 0] = await freePorts(1);
  await startLoadBalancer(site, port, hosts);
  await site.createDatabase();
  await hosts[0].setUp(
    `init --network network.json --development-root attestation --url fog://localhost:${port} --tls-certificate ${CERTIFICATE_FILE} --tls-key ${KEY_FILE}`,
  );
  await hosts[1].setUp("join --token-file a/token");
  return { site, hosts, network: parseNetwork(readFileSync(join(cwd, "a/wallets.json"), "utf8")) };
}

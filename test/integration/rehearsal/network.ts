import { cpSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { getCACertificates, setDefaultCACertificates } from "node:tls";
import type { PublicAddress } from "@mobilecoin-ts/account";
import { clientResponderId, Devnet, nodeArchiveFolder, nodeLedgerFolder } from "@mobilecoin-ts/devnet";
import { archiveBlockPath, encodeArchiveBlock } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { writeFileAtomically } from "@mobilecoin-ts/runtime/files";
import { createIdempotencyKey, formatNetwork, mainnet, type Network, openWallet } from "@mobilecoin-ts/sdk";
import { MAX_OUTPUTS } from "@mobilecoin-ts/transaction";
import { claimDirectory } from "../../../packages/devnet/src/data-directory.ts";
import { fogEnclaves } from "../../../packages/devnet/src/fog/devnet-fog.ts";
import { choosePlan } from "../../../packages/devnet/src/plan/choose-plan.ts";
import { settleNetworkPlan } from "../../../packages/devnet/src/plan/network-plan.ts";
import { readTrustedEnclave, writeTrustedFog } from "../../../packages/devnet/src/plan/trusted-enclave.ts";
import { selfSigned } from "../../../packages/node/service/src/testing/self-signed.ts";
import { serveLedgerArchive } from "../../testkit/ledger/serve-archive.ts";
import type { RelayOptions } from "../../testkit/network/relay.ts";
import { describeDevnet } from "../failures/wallet-service-process.ts";
import { generateChain, TREASURY } from "./chain.ts";
import { startFogOperator } from "./fog-operator.ts";
import { type Backend, type Haproxy, type Host, startHaproxy } from "./haproxy.ts";
import { startSlowLink, TOR, TRICKLE } from "./slow-link.ts";

const ARCHIVE_COUNT = 10;
/** One of a transaction's outputs is the change. */
const MAX_PAYEES = MAX_OUTPUTS - 1;

/** The report server in the addresses of Signal's users. The second Fog operator plays its part. */
const SIGNAL_REPORT_HOST = "fog-rpt-prd.namda.net";

export interface Rehearsal extends AsyncDisposable {
  readonly directory: string;
  readonly devnet: Devnet;
  readonly haproxy: Haproxy;
  /** The counterpart of the main network's preset. Every URL in it is a slow link on loopback. */
  readonly network: Network;
  readonly networkFile: string;
  /** The archives as a user of Tor reaches them. */
  readonly torArchives: readonly string[];
  /** The network as the second Fog operator's users see it. */
  readonly signalNetwork: Network;
  /** The environment for commands, which makes them trust HAProxy's certificate. */
  readonly env: NodeJS.ProcessEnv;
  /** The number of key images in each request that Fog ledger has received. */
  readonly keyImageRequests: readonly number[];
  /** Pays an address `outputCount` outputs of `amount` each, and waits for the blocks. Calls must not overlap. */
  fund(to: PublicAddress, amount: bigint, outputCount?: number): Promise<void>;
}

export async function startRehearsal(blockCount: number): Promise<Rehearsal> {
  await using parts = new AsyncDisposableStack();
  const directory = parts.use(mkdtempDisposableSync(join(tmpdir(), "rehearsal-"))).path;
  const devnet = parts.use(await startValidators(join(directory, "net"), await generateChain(blockCount)));
  const { dataDir } = devnet;
  writeTrustedFog(dataDir, await fogEnclaves());

  const openLink = async (name: string, link?: RelayOptions) =>
    parts.use(await startSlowLink(join(directory, `${name}.sock`), link));
  const ownFog = parts.use(await startFogOperator(devnet, await openLink("fog"), { view: 2, ledger: 2 }));
  // Fog ledger is the same for all operators, and loading the chain into it dominates the startup time.
  const signalFog = parts.use(
    await startFogOperator(devnet, await openLink("signal"), { view: 1, ledger: 0 }),
  );
  const hosts: Host[] = [ownFog, signalFog];
  const expose = async (kind: Backend["kind"], server: string, link?: RelayOptions): Promise<string> => {
    const { socketPath, address } = await openLink(`${kind}${hosts.length}`, link);
    hosts.push({ socketPath, backends: [{ kind, replicas: [server] }] });
    return address;
  };
  const consensus = await Array.fromAsync(devnet.plan.nodes, async (node) => {
    const address = await expose("consensus", `127.0.0.1:${node.clientPort}`);
    return `mc://${address}/?responder-id=${clientResponderId(node)}`;
  });
  const archive = parts.use(await serveLedgerArchive(() => devnet.store));
  const exposeArchives = (linkOf: (i: number) => RelayOptions | undefined) =>
    Array.fromAsync(
      { length: ARCHIVE_COUNT },
      async (_, i) => `https://${await expose("archive", archive.address, linkOf(i))}/`,
    );
  const archives = await exposeArchives((i) => (i === 0 ? TRICKLE : undefined));
  const torArchives = await exposeArchives(() => TOR);

  const { cert, key } = selfSigned("localhost");
  const certificateFile = join(directory, "certificate.pem");
  writeFileSync(certificateFile, cert);
  parts.adopt(getCACertificates(), setDefaultCACertificates);
  setDefaultCACertificates([cert]);
  const haproxy = parts.use(await startHaproxy(directory, cert + key, hosts));

  const isSignalListed = mainnet.reportServers?.some((uri) => new URL(uri).hostname === SIGNAL_REPORT_HOST);
  const network: Network = {
    ...(await describeDevnet(devnet)),
    ...ownFog.services,
    name: "Rehearsal",
    consensus,
    archives,
    reportServers: isSignalListed ? [signalFog.services.fog.reportUrl] : [],
    tokens: mainnet.tokens,
    trust: {
      consensus: [readTrustedEnclave(dataDir)],
      fogIngest: [readTrustedEnclave(dataDir, "fog-ingest")],
      fogView: [readTrustedEnclave(dataDir, "fog-view")],
      fogLedger: [readTrustedEnclave(dataDir, "fog-ledger")],
    },
  };
  const networkFile = join(directory, "network.json");
  writeFileSync(networkFile, formatNetwork(network));
  const treasury = parts.use(
    await openWallet({ network: devnet.ledger, account: TREASURY, firstBlock: BigInt(blockCount - 1) }),
  );

  const running = parts.move();
  return {
    directory,
    devnet,
    haproxy,
    network,
    networkFile,
    torArchives,
    signalNetwork: { ...network, ...signalFog.services, fogLedger: network.fogLedger },
    env: { ...process.env, NODE_EXTRA_CA_CERTS: certificateFile, MC_PASSWORD: "plum rocket window tango" },
    keyImageRequests: ownFog.keyImageRequests,
    async fund(to, amount, outputCount = 1) {
      for (let left = outputCount; left > 0; left -= MAX_PAYEES) {
        const payees = Array.from({ length: Math.min(left, MAX_PAYEES) }, () => ({ to, amount }));
        await (await treasury.pay(payees, { idempotencyKey: createIdempotencyKey() })).confirmed({
          pollInterval: 50,
        });
      }
    },
    [Symbol.asyncDispose]: () => running.disposeAsync(),
  };
}

/** Starts three validators, each on a copy of the chain. */
async function startValidators(dataDir: string, chain: string): Promise<Devnet> {
  claimDirectory(dataDir);
  const { nodes } = await settleNetworkPlan(choosePlan(dataDir, { topology: "dense3" }), true);
  for (const node of nodes) {
    cpSync(chain, nodeLedgerFolder(node), { recursive: true });
    // A node resumes publishing after the newest file in its archive, so this file keeps it from exporting the chain.
    await using store = LedgerStore.open(nodeLedgerFolder(node), { readOnly: true });
    const { index } = store.latestBlock();
    await writeFileAtomically(
      join(nodeArchiveFolder(node), archiveBlockPath(index)),
      encodeArchiveBlock(store.blockData(index)),
    );
  }
  return Devnet.start(dataDir);
}

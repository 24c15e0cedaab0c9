import { mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { loadOrCreateDevelopmentAuthority } from "@mobilecoin-ts/attestation/files";
import {
  formatNetworkConfig,
  networkFileFormat,
  parseNetworkConfig,
  TEST_MINTING_TRUST_ROOT_SEED,
} from "@mobilecoin-ts/consensus";
import { SealedKeyFile, startValidator, type ValidatorOptions } from "@mobilecoin-ts/consensus/node";
import { bytesToHex, ed25519PublicKey } from "@mobilecoin-ts/crypto";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { EnclaveError } from "@mobilecoin-ts/enclave";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { type CorsPolicy, createLogger, MetricsRegistry } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { authorityFolder, sealFolder } from "../data-directory.ts";
import { DEVNET_CHAIN_ID } from "../plan/network-file.ts";
import {
  clientResponderId,
  networkFile,
  nodeArchiveFolder,
  nodeLedgerFolder,
  peerResponderId,
} from "../plan/network-plan.ts";
import type { NetworkPlan, NodePlan } from "../plan/plan-types.ts";
import { devnetConfig } from "../plan/tokens-file.ts";
import { readStatedEnclave } from "../plan/trusted-enclave.ts";
import { blockEvents } from "./block-events.ts";
import { faultInterceptor, type NodeFaults } from "./node-faults.ts";
import type { NodeHost, NodeStatus } from "./node-host.ts";
import { Publisher } from "./publisher.ts";

/**
 * How long a node may lag before it fetches missing blocks from its peers, in milliseconds. The delay is short because
 * all peers are local.
 */
const BEHIND_GRACE_MS = 2_000;

/**
 * Returns the CORS policy of a devnet's nodes and Fog. It allows any origin, which is safe because nothing on a devnet
 * has value. It also allows cookies, because a wallet first tries to send them, and browsers log every rejected attempt.
 * With `MC_DEVNET_CORS=off` it allows none, like the public networks.
 */
export function devnetCors(): CorsPolicy {
  return { origins: process.env.MC_DEVNET_CORS === "off" ? [] : "*", allowsAnyCookies: true };
}

/**
 * Runs a local node in this process, with its enclave in a worker thread, and publishes its blocks.
 *
 * @throws Any startup error from the node. Nothing is left running in that case.
 */
export async function runNode(
  plan: NetworkPlan,
  node: NodePlan,
  onFatal: (error: unknown) => void,
  { enclaveWorkers = 0, ...access }: Pick<ValidatorOptions, "authenticator" | "enclaveWorkers"> = {},
): Promise<NodeHost> {
  const { dataDir } = plan;
  mkdirSync(nodeArchiveFolder(node), { recursive: true });
  const logger = createLogger({ name: "mc_consensus", level: process.env.MC_LOG ?? "error" }).child({
    node: node.name,
  });
  await using parts = new AsyncDisposableStack();
  const store = parts.use(LedgerStore.open(nodeLedgerFolder(node), { create: true }));
  const publishing = parts.use(
    new Publisher(store, nodeArchiveFolder(node), (error) =>
      logger.error({ err: error }, "blocks could not be published"),
    ),
  );
  const onBlock = (): void => {
    publishing.publish();
    blockEvents.emit("block");
  };
  const file = networkFile(node);
  const network = parseNetworkConfig(readTextFile(file), networkFileFormat(file));
  const { MC_SCP_DEBUG_DUMP: scpLogs } = process.env;
  const statedAs = readStatedEnclave(dataDir);
  const sealedKeyFile = new SealedKeyFile(join(node.folder, "sealed-block-signing-key"));
  let faults: NodeFaults = {};
  const options: ValidatorOptions = {
    chainId: DEVNET_CHAIN_ID,
    peerResponderId: peerResponderId(node),
    clientResponderId: clientResponderId(node),
    messageSigningSeed: node.messageSigningSeed,
    network,
    describeConfig: () => ({
      config: { public_key: [...ed25519PublicKey(node.messageSigningSeed)] },
      network: JSON.parse(formatNetworkConfig(network)),
    }),
    config: devnetConfig(plan),
    store,
    enclave: {
      kind: "worker",
      authority: await loadOrCreateDevelopmentAuthority(authorityFolder(dataDir)),
      sealFolder: sealFolder(dataDir),
      ...(statedAs === undefined ? {} : { statedAs }),
    },
    enclaveWorkers,
    sealedKeyFile,
    mintingTrustRoot: ed25519PublicKey(TEST_MINTING_TRUST_ROOT_SEED),
    peerListenUri: new ServiceUri("consensusPeer", `insecure-mcp://127.0.0.1:${node.peerPort}/`),
    clientListenUri: new ServiceUri("consensusClient", `insecure-mc://127.0.0.1:${node.clientPort}/`),
    adminListenUri: new ServiceUri("admin", `insecure-mca://127.0.0.1:${node.adminPort}/`),
    cors: devnetCors(),
    clientInterceptors: [
      faultInterceptor(
        () => faults,
        () => store.blockCount(),
      ),
    ],
    logger,
    metrics: new MetricsRegistry({ program: "consensus_service" }),
    behindGraceMs: BEHIND_GRACE_MS,
    ...(scpLogs === undefined ? {} : { scpLogFolder: join(scpLogs, node.name) }),
    ...access,
    onBlock,
    onFatal,
  };
  const validator = await startValidator(options).catch((error: unknown) => {
    if (!isSealedElsewhere(error)) throw error;
    // The key was sealed by a different enclave version. Replace the key, because nothing on a devnet depends on a
    // stable block-signing key.
    logger.warn("the enclave has changed: the node will sign blocks with a new key");
    rmSync(sealedKeyFile.path);
    return startValidator(options);
  });
  parts.use(validator);
  onBlock();

  const running = parts.move();
  const stop = (): Promise<void> => running.disposeAsync();
  return {
    status: async (): Promise<NodeStatus> => {
      const {
        blockCount,
        lastBlockId,
        peers,
        cachedTxs,
        pendingValues,
        phase,
        behind,
        lastExternalizedSlot,
      } = validator.node.status;
      return {
        name: node.name,
        running: true,
        blockCount,
        lastBlockId: bytesToHex(lastBlockId),
        peers,
        cachedTxs,
        pendingValues,
        lastSlot: lastExternalizedSlot,
        phase,
        behind,
        cpuMs: undefined,
      };
    },
    cutOff: async (peers) => validator.node.cutOff(new Set(peers)),
    fail: async (newFaults) => {
      faults = newFaults;
      validator.node.stall(newFaults.stalled === true);
    },
    stop,
    kill: stop,
  };
}

/** Returns whether an enclave failed to start because its key was sealed by another enclave or on another machine. */
function isSealedElsewhere(error: unknown): boolean {
  return error instanceof EnclaveError && error.remote?.code === "IntelSealing";
}

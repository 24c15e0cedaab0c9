import { ed25519PublicKey, encodeEd25519PublicDer, hexToBytes } from "@mobilecoin-ts/crypto";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { enclaveSite } from "@mobilecoin-ts/operations/enclaves";
import { HEX_KEY, parseSignerKey, parseTrustRoot } from "@mobilecoin-ts/operations/trust";
import type { NodeSettings } from "@mobilecoin-ts/operations/validator";
import {
  type Closeable,
  type CorsPolicy,
  createLogger,
  gracefulRun,
  MetricsRegistry,
} from "@mobilecoin-ts/service";
import { blockVersion } from "@mobilecoin-ts/transaction";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { logOption } from "../../../options/environment.ts";
import { required, uriOf } from "../../../options/service-options.ts";
import { examples, parseWholeNumber } from "../../../options/shared-options.ts";
import { addEnclaveOptions } from "../../../server/enclave-options.ts";
import {
  addTokenOptions,
  adminOption,
  authenticatorOf,
  corsOption,
  MAX_INTEGER_OPTION,
  type TokenOptions,
} from "../../../server/server-options.ts";
import { watchServerResources } from "../../../server/server-resources.ts";
import { addSimulationOptions } from "../../../server/simulation-options.ts";
import { Progress } from "../../../terminal/progress.ts";
import { printLine } from "../../../terminal/terminal.ts";

const MAX_WORKERS = 256;

const NODE_HELP = `
Health:
  The client port reports NOT_SERVING while the node has no quorum, is stalled, is catching up, does not know its
  peers' keys, waits because of its votes, has forked, is halted or is stopping. The peer and admin ports report it
  only during shutdown. A liveness probe on the client port must request the service named "liveness".

A node detects a lost quorum within about 6 seconds, or 20 if packets are dropped. It is stalled after 30 seconds
without a block if transactions are pending, if peers that its quorum needs are ahead, or if its stored votes hold
it in a slot. In both cases, it recovers automatically, and still accepts transactions unless it is waiting.

After ten seconds behind its peers, a node downloads blocks from its tx_source_urls. It trusts a block only if it
has no quorum without the peers that confirm it, so one stopped validator can keep another from catching up.

Limits:
  Proposal  1,000 values and 40 MiB of transactions per slot
  Block     240 MiB of transactions and proofs; those with the lowest priority wait for the next block
  Clients   "Temporarily over capacity" while 3,000 values are pending, or 64 MiB of requests wait for the enclave
  Cache     20,000 transactions and 1 GiB, half of which is reserved for those that consensus messages mention

Reference nodes limit only the number of transactions, so they can agree on a block that exceeds the enclave's limit
of 256 MiB. The node then downloads it, which succeeds only if those nodes form a quorum with it.

Consensus takes several round trips per block, so latency between nodes matters more than bandwidth.

Memory:
  The node itself needs a few hundred megabytes. The rest of its machine's memory is for an SGX enclave and for
  caching the ledger, which makes membership proofs much faster.
  Each enclave worker takes about 19 MB. Set --enclave-workers to 0 if several nodes share a machine. On SGX, the
  manifest must reserve the workers (see: mobilecoin enclave manifest --help).

On Linux, the node saves memory by replacing its process at startup with one that has \`--max-semi-space-size=4\`,
\`--heap-growing-percent=50\`, and values for \`MALLOC_ARENA_MAX\`, \`MALLOC_MMAP_THRESHOLD_\` and \`MALLOC_TRIM_THRESHOLD_\`.
Your own values take precedence, and MC_TUNE_MEMORY=0 disables all of them. Set them yourself if the node runs under
--inspect or inherits a descriptor, such as a flock lock or /dev/fd/3, because its process is then not replaced.`;

interface NodeOptions extends NodeSettings, TokenOptions {
  readonly enclaveWorkers?: number;
  readonly peerListenUri: ServiceUri;
  readonly clientListenUri: ServiceUri;
  readonly adminListenUri?: ServiceUri;
  readonly scpDebugDump?: string;
  readonly sealedBlockSigningKey: string;
  readonly haltAtBlock?: number;
  readonly lostVotes?: boolean;
  readonly unsafeQuorum?: boolean;
  readonly clientTrackingCapacity: number;
  readonly corsOrigins?: CorsPolicy;
  readonly log: string;
}

/** Adds `mobilecoin consensus-node`, which runs one validator from files in the reference formats (04 section 2.15). */
export function addConsensusNodeCommand(program: Command, { terminal }: CommandContext): void {
  const command = program
    .command("consensus-node")
    .description(
      "run a consensus node with a simulated enclave, or on SGX under Gramine (not yet tested on hardware)",
    )
    .addOption(required("--chain-id <id>", "chain id of the network", "MC_CHAIN_ID"))
    .addOption(
      required(
        "--peer-responder-id <host:port>",
        "address that peers use to reach this node",
        "MC_PEER_RESPONDER_ID",
      ),
    )
    .addOption(
      required(
        "--client-responder-id <host:port>",
        "address that clients use to reach this node",
        "MC_CLIENT_RESPONDER_ID",
      ),
    )
    .addOption(
      required(
        "--msg-signer-key <key>",
        "private key that signs consensus messages: the path or contents of a PEM file from mobilecoin network new-key, or base64-encoded DER",
        "MC_MSG_SIGNER_KEY",
      ),
    )
    .addOption(
      required("--network <file>", ".toml or .json file with the peers and the quorum set", "MC_NETWORK"),
    )
    .addOption(
      new Option("--peer-listen-uri <uri>", "URI to listen on for peers")
        .env("MC_PEER_LISTEN_URI")
        .argParser(uriOf("consensusPeer"))
        .default(uriOf("consensusPeer")("insecure-mcp://0.0.0.0:8080/"), "insecure-mcp://0.0.0.0:8080/"),
    )
    .addOption(
      new Option("--client-listen-uri <uri>", "URI to listen on for clients")
        .env("MC_CLIENT_LISTEN_URI")
        .argParser(uriOf("consensusClient"))
        .default(uriOf("consensusClient")("insecure-mc://0.0.0.0:3223/"), "insecure-mc://0.0.0.0:3223/"),
    )
    .addOption(adminOption())
    .addOption(required("--ledger-path <folder>", "directory of the node's ledger", "MC_LEDGER_PATH"))
    .addOption(
      new Option(
        "--origin-block-path <folder>",
        "if the ledger is empty, initialize it with a full copy of this ledger or archive directory",
      ).env("MC_ORIGIN_BLOCK_PATH"),
    )
    .addOption(
      new Option(
        "--scp-debug-dump <folder>",
        "log all consensus messages to this directory (print them with: mobilecoin consensus-tool scp-log)",
      ).env("MC_SCP_DEBUG_DUMP"),
    )
    .addOption(
      required(
        "--sealed-block-signing-key <file>",
        "file that stores the enclave's sealed block signing key; the node stores its votes next to it, so it needs a durable disk",
        "MC_SEALED_BLOCK_SIGNING_KEY",
      ),
    );
  addTokenOptions(command)
    .addOption(
      new Option("--tokens <file>", "token configuration file, tokens.json (default: token 0 only)").env(
        "MC_TOKENS",
      ),
    )
    .addOption(
      new Option("--block-version <n>", "version of the blocks that the node creates, 0 to 4")
        .env("MC_BLOCK_VERSION")
        .default(0)
        .argParser(parseWholeNumber(0, 4)),
    )
    .addOption(
      new Option(
        "--halt-at-block <index>",
        "stop voting and reject transactions once the ledger has this block, but keep serving blocks",
      )
        .env("MC_HALT_AT_BLOCK")
        .argParser(parseWholeNumber(0, Number.MAX_SAFE_INTEGER)),
    )
    .addOption(
      new Option(
        "--lost-votes",
        "after a lost disk, do not vote until the peers have decided a new block, even across restarts (ignored once votes are stored)",
      ).env("MC_LOST_VOTES"),
    )
    .addOption(
      new Option(
        "--unsafe-quorum",
        "let a new node start although its quorum set allows honest nodes to fork the chain",
      ).env("MC_UNSAFE_QUORUM"),
    )
    .addOption(
      new Option("--client-tracking-capacity <n>", "maximum number of client sessions to track")
        .env("MC_CLIENT_TRACKING_CAPACITY")
        .default(10_000)
        .argParser(parseWholeNumber(1, MAX_INTEGER_OPTION)),
    )
    .addOption(
      new Option(
        "--minting-trust-root <key>",
        "public key that signs the governor list: the path or contents of a PEM file, or 64 hex digits (default: the reference's test key, whose private key is public)",
      )
        .env("MC_MINTING_TRUST_ROOT")
        .argParser(parseTrustRoot),
    )
    .addOption(
      new Option(
        "--fee-spend-public-key <hex>",
        "spend public key of the address that receives fees (required, except on the chain local)",
      )
        .env("MC_FEE_SPEND_PUBLIC_KEY")
        .argParser(parseKey),
    )
    .addOption(
      new Option(
        "--fee-view-public-key <hex>",
        "view public key of the address that receives fees (required, except on the chain local)",
      )
        .env("MC_FEE_VIEW_PUBLIC_KEY")
        .argParser(parseKey),
    )
    .addOption(corsOption())
    .addOption(logOption());
  addSimulationOptions(addEnclaveOptions(command))
    .addOption(
      new Option(
        "--enclave-workers <n>",
        "extra enclave threads for validation (default: one per core, at most 8; none with one core or gramine)",
      )
        .env("MC_ENCLAVE_WORKERS")
        .argParser(parseWholeNumber(0, MAX_WORKERS)),
    )
    .addHelpText("after", NODE_HELP)
    .addHelpText(
      "after",
      examples(
        "mobilecoin consensus-node --chain-id local --peer-responder-id localhost:3300 --client-responder-id localhost:3200 \\\n" +
          "      --msg-signer-key messages.pem --network network.toml --tokens tokens.json --block-version 4 \\\n" +
          "      --ledger-path ledger --sealed-block-signing-key sealed-key --development-root attestation --seal-folder seal",
        "mobilecoin consensus-node ... --enclave-mode gramine --gramine-manifest consensus",
      ),
    )
    .action((options: NodeOptions) => runConsensusNode(options, (line) => printLine(terminal, line)));
}

async function runConsensusNode(options: NodeOptions, print: (line: string) => void): Promise<void> {
  const {
    DEFAULT_TOKENS_CONFIG,
    formatNetworkConfig,
    networkFileFormat,
    parseNetworkConfig,
    parseTokensConfig,
    resolveNetworkConfig,
  } = await import("@mobilecoin-ts/consensus");
  const { compileEarly, SealedKeyFile, startValidator } = await import("@mobilecoin-ts/consensus/node");
  const { LedgerStore } = await import("@mobilecoin-ts/ledger-store");
  const { findQuorumSplit, readFeeRecipient, requireSafeFirstStart } = await import(
    "@mobilecoin-ts/operations/validator"
  );
  const { chainId, peerResponderId, clientResponderId } = options;
  const messageSigningSeed = parseSignerKey(options.msgSignerKey);
  const authenticator = authenticatorOf(options);
  const enclave = await enclaveSite(options, chainId);
  const feeRecipient = readFeeRecipient(options);
  const logger = createLogger({ name: "mc_consensus", level: options.log });
  const reading = (name: string) => ({
    name,
    onWarning(warning: string) {
      logger.warn(warning);
      print(`warning: ${warning}`);
    },
  });
  const networkFormat = networkFileFormat(options.network);
  const network = parseNetworkConfig(readTextFile(options.network), networkFormat, reading(options.network));
  const publicKey = ed25519PublicKey(messageSigningSeed);
  const split = findQuorumSplit(resolveNetworkConfig(network, peerResponderId), {
    responderId: peerResponderId,
    publicKey,
  });
  if (split !== undefined) {
    requireSafeFirstStart(options, split);
    logger.warn(
      { reason: split.what, advice: split.advice },
      "the quorum set allows two disjoint quorums; raise the threshold in the network file as advised, and restart the node",
    );
    print(`warning: ${options.network}: ${split.what}; ${split.advice}`);
  }
  const tokens =
    options.tokens === undefined
      ? DEFAULT_TOKENS_CONFIG
      : parseTokensConfig(readTextFile(options.tokens), reading(options.tokens));
  const metrics = new MetricsRegistry({ program: "consensus_service", processMetrics: true });
  using _resources = watchServerResources(options, logger, metrics);
  const failed = new AbortController();
  const onFatal = (error: unknown): void => {
    logger.fatal({ err: error }, "fatal error, stopping the node");
    process.exitCode = 1;
    failed.abort();
  };
  const start = async (keep: <T extends Closeable>(part: T) => T, stop: AbortSignal): Promise<void> => {
    if (options.originBlockPath !== undefined) {
      await initializeFromOrigin(options.ledgerPath, options.originBlockPath, stop, print);
    }
    const store = keep(LedgerStore.open(options.ledgerPath, { create: true }));
    const { adminListenUri, enclaveWorkers, mintingTrustRoot, scpDebugDump, corsOrigins } = options;
    keep(
      await startValidator({
        chainId,
        peerResponderId,
        clientResponderId,
        messageSigningSeed,
        network,
        config: { ...tokens, blockVersion: blockVersion(options.blockVersion) },
        store,
        enclave,
        sealedKeyFile: new SealedKeyFile(options.sealedBlockSigningKey),
        peerListenUri: options.peerListenUri,
        clientListenUri: options.clientListenUri,
        haltAtBlock: options.haltAtBlock === undefined ? undefined : BigInt(options.haltAtBlock),
        lostVotes: options.lostVotes,
        trackedSessions: options.clientTrackingCapacity,
        ...(adminListenUri === undefined ? {} : { adminListenUri }),
        ...(enclaveWorkers === undefined ? {} : { enclaveWorkers }),
        ...(corsOrigins === undefined ? {} : { cors: corsOrigins }),
        ...(mintingTrustRoot === undefined ? {} : { mintingTrustRoot }),
        ...(feeRecipient === undefined ? {} : { feeRecipient }),
        ...(scpDebugDump === undefined ? {} : { scpLogFolder: scpDebugDump }),
        authenticator,
        signal: stop,
        logger,
        metrics,
        describeConfig: () => describeConfig(options, publicKey, formatNetworkConfig(network)),
        onFatal,
      }),
    );
    if (network.broadcastPeers.length > 0) compileEarly();
    print(
      `Consensus node ${peerResponderId}: client API at ${options.clientListenUri.href}, peer API at ${options.peerListenUri.href} (Ctrl-C to stop)`,
    );
  };
  // Ignore startup errors if the operator has already asked the node to stop.
  const ignoreIfStopped = (stop: AbortSignal) => (error: unknown) => {
    if (!stop.aborted) throw error;
  };
  await gracefulRun((keep, stop) => start(keep, stop).catch(ignoreIfStopped(stop)), {
    logger,
    stop: failed.signal,
  });
}

/** Initializes an empty ledger with a copy of another ledger. */
async function initializeFromOrigin(
  ledger: string,
  origin: string,
  signal: AbortSignal,
  print: (line: string) => void,
): Promise<void> {
  const { copyOriginLedger } = await import("@mobilecoin-ts/ledger-store");
  const progress = new Progress();
  const isCopied = await copyOriginLedger(ledger, origin, {
    signal,
    onIndexing: (share) => progress.showIndexing(share),
    onStored: (blockIndex) => progress.show(`block ${blockIndex} copied from ${origin}`),
  });
  progress.done();
  if (isCopied) print(`Initialized the ledger with a copy of ${origin}.`);
}

/** Returns the `config` and `network` fields that the admin service reports (04 section 2.9.4). */
function describeConfig(options: NodeOptions, publicKey: Uint8Array, networkJson: string): object {
  const base64Url = Buffer.from(encodeEd25519PublicDer(publicKey)).toString("base64url");
  return {
    config: {
      public_key: [...publicKey],
      peer_responder_id: options.peerResponderId,
      client_responder_id: options.clientResponderId,
      message_pubkey: base64Url.padEnd(Math.ceil(base64Url.length / 4) * 4, "="),
      network: options.network,
      peer_listen_uri: options.peerListenUri.href,
      client_listen_uri: options.clientListenUri.href,
      admin_listen_uri: options.adminListenUri?.href ?? null,
      ledger_path: options.ledgerPath,
      scp_debug_dump: options.scpDebugDump ?? null,
      client_auth_token_enabled: options.clientAuthTokenSecret !== undefined,
      client_auth_token_max_lifetime: options.clientAuthTokenMaxLifetime,
    },
    network: JSON.parse(networkJson),
  };
}

function parseKey(text: string): Uint8Array {
  if (!HEX_KEY.test(text)) throw new InvalidArgumentError("expected 64 hex digits");
  return hexToBytes(text);
}

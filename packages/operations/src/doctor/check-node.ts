import {
  DEFAULT_TOKENS_CONFIG,
  networkFileFormat,
  parseNetworkConfig,
  parseTokensConfig,
  type ResolvedNetwork,
  resolveNetworkConfig,
  type TokensConfig,
  validateBlockchainConfig,
} from "@mobilecoin-ts/consensus";
import { bytesToHex, ed25519PublicKey, equalBytes } from "@mobilecoin-ts/crypto";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { archiveFetcher } from "@mobilecoin-ts/ledger-sync";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { blockVersion } from "@mobilecoin-ts/transaction";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { DEFAULT_TIMEOUT_SECONDS } from "../defaults.ts";
import { findKeyFile, parseSignerKey } from "../trust/node-keys.ts";
import { UserError } from "../user-error.ts";
import type { NodeSettings } from "../validator/node-settings.ts";
import { findQuorumSplit } from "../validator/quorum-split.ts";
import { readFeeRecipient } from "../validator/start-checks.ts";
import { compareRules, feesOf } from "./check-consensus.ts";
import { checkFile } from "./check-files.ts";
import { checkHandshakes } from "./check-handshakes.ts";
import { checkLedger, type LedgerState } from "./check-ledger.ts";
import { checkService } from "./check-service.ts";
import { compareChains } from "./compare-chains.ts";
import { Findings } from "./findings.ts";

const TIME_LIMIT_MS = DEFAULT_TIMEOUT_SECONDS * 1000;

/** Checks that a consensus node's options are consistent with each other and with its peers and archives. */
export async function checkNode(findings: Findings, options: Partial<NodeSettings>): Promise<void> {
  const { msgSignerKey, ledgerPath, originBlockPath } = options;
  const seed =
    msgSignerKey === undefined
      ? undefined
      : findings.trying(
          "--msg-signer-key",
          () => parseSignerKey(msgSignerKey),
          "check the path, or generate a new node's key with: mobilecoin network new-key messages.pem",
        );
  const keyFile = seed && findKeyFile(msgSignerKey ?? "");
  if (keyFile !== undefined) checkFile(findings, "--msg-signer-key", keyFile, false);
  const tokens = checkTokens(findings, options);
  const fees = checkFeeKeys(findings, options);
  // Ignore unreadable directories here, because `checkOptions` already reports them.
  const stateOf = async (directory: string | undefined) =>
    directory === undefined ? undefined : checkLedger(new Findings(), "", directory, false);
  const ledger = (await stateOf(ledgerPath)) ?? (await stateOf(originBlockPath));
  checkState(findings, options, ledger);
  const network = checkNetwork(findings, options, seed && ed25519PublicKey(seed));
  if (network === undefined) return;
  const localState = {
    about: "this configuration",
    state: {
      rules: {
        ...(tokens === undefined ? {} : { "minimum fees": feesOf(tokens.fees) }),
        "block version": `${options.blockVersion ?? 0}`,
      },
    },
  };
  const responding: ServiceUri[] = [];
  const [peers] = await Promise.all([
    Promise.all(
      network.resolved.broadcastPeers.map(async ({ uri }) => {
        const check = {
          findings: new Findings(),
          about: `${uri}`,
          chainId: options.chainId,
          timeoutMs: TIME_LIMIT_MS,
        };
        const state = await checkService(check, uri);
        if (state.rules !== undefined) responding.push(uri);
        findings.include(check.about, check.findings);
        compareRules(findings, [localState, { about: check.about, state }]);
        return { about: check.about, state };
      }),
    ),
    ...network.archives.map((url) => checkArchive(findings, url, ledger)),
  ]);
  const own = ledger === undefined ? [] : [{ about: `the ledger in ${ledger.directory}`, state: ledger }];
  await compareChains(findings, [...own, ...peers], { chainId: options.chainId, timeoutMs: TIME_LIMIT_MS });
  if (tokens !== undefined && fees !== undefined)
    await checkHandshakes(findings, options, { tokens, ...fees }, responding);
}

function checkFeeKeys(findings: Findings, options: Partial<NodeSettings>) {
  try {
    return { feeRecipient: readFeeRecipient(options) };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    findings.problem("--fee-spend-public-key", error.message, error.advice ?? "");
    return undefined;
  }
}

function checkTokens(findings: Findings, options: Partial<NodeSettings>): TokensConfig | undefined {
  const { tokens: file, mintingTrustRoot } = options;
  return findings.trying(
    "--tokens",
    () => {
      const tokens =
        file === undefined ? DEFAULT_TOKENS_CONFIG : parseTokensConfig(readTextFile(file), { name: file });
      validateBlockchainConfig(
        { ...tokens, blockVersion: blockVersion(options.blockVersion ?? 0) },
        mintingTrustRoot,
      );
      return tokens;
    },
    "correct the file, or copy it from another node: all nodes use the same file",
  );
}

function checkState(
  findings: Findings,
  { ledgerPath, blockVersion: version = 0 }: Partial<NodeSettings>,
  ledger: LedgerState | undefined,
): void {
  if (ledgerPath === undefined) return;
  if (ledger === undefined) {
    findings.problem(
      "--ledger-path",
      `${ledgerPath} contains no blocks, but a node needs at least the origin block`,
      "pass --origin-block-path with the network's origin ledger, another node's ledger or an archive",
    );
  } else if (ledger.blockVersion > version) {
    findings.problem(
      "--block-version",
      `the ledger has blocks of version ${ledger.blockVersion}, so the node cannot append blocks of version ${version}`,
      `pass --block-version ${ledger.blockVersion}, or the version that the other nodes use`,
    );
  }
}

function checkNetwork(
  findings: Findings,
  { network: file, peerResponderId }: Partial<NodeSettings>,
  publicKey: Uint8Array | undefined,
): { readonly resolved: ResolvedNetwork; readonly archives: readonly string[] } | undefined {
  if (file === undefined || peerResponderId === undefined) return undefined;
  const found = findings.trying(
    "--network",
    () => {
      const config = parseNetworkConfig(readTextFile(file), networkFileFormat(file), { name: file });
      return { config, resolved: resolveNetworkConfig(config, peerResponderId) };
    },
    "correct the file, or regenerate it with: mobilecoin network configure",
  );
  if (found === undefined) return undefined;
  const { config, resolved } = found;
  const split = findQuorumSplit(resolved, { responderId: peerResponderId, publicKey });
  if (split !== undefined) findings.problem("--network", split.what, split.advice);
  for (const { uri, nodeId } of [...resolved.broadcastPeers, ...resolved.knownPeers]) {
    if (publicKey === undefined || !equalBytes(nodeId.publicKey, publicKey)) continue;
    findings.problem(
      "--msg-signer-key",
      `${uri} has the same key, ${bytesToHex(publicKey)}, but each node must have a unique key`,
      "generate a separate key for each node, and correct consensus-msg-key in the network files",
    );
  }
  return { resolved, archives: config.txSourceUrls };
}

/** Checks that an archive is readable and belongs to the same chain. */
async function checkArchive(findings: Findings, url: string, ledger: LedgerState | undefined): Promise<void> {
  findings.checked(url);
  const advice =
    "check that the node publishes to this archive with mobilecoin ledger-distribution, or correct tx_source_urls";
  try {
    const fetcher = archiveFetcher([url], { mergeBuckets: [] });
    const origin = await fetcher.block(0n, { signal: AbortSignal.timeout(TIME_LIMIT_MS) });
    if (origin === undefined) findings.warning(url, "the archive has no blocks", advice);
    else if (ledger !== undefined && !equalBytes(origin.block.id, ledger.originId)) {
      findings.problem(
        url,
        "the archive belongs to another chain: its origin block differs from the ledger's",
        "correct tx_source_urls, or recreate the ledger from the correct origin block",
      );
    }
  } catch (error) {
    findings.warning(url, `cannot read the archive: ${reasonOf(error)}`, advice);
  }
}

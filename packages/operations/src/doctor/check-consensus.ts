import { createClient, type Transport } from "@connectrpc/connect";
import { parseQuote } from "@mobilecoin-ts/attestation";
import { AttestedConnection, lastBlockInfoOf } from "@mobilecoin-ts/connection";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { grpcEvidenceSource } from "@mobilecoin-ts/ledger-sync";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { ConsensusClientAPI } from "@mobilecoin-ts/wire/gen/consensus_client_pb";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { verifierFor } from "./enclave-trust.ts";
import type { Findings } from "./findings.ts";
import { createServedChain } from "./remote-chain.ts";
import { isOtherChain, isWithheld, reportFailure } from "./report-failure.ts";
import type { Height, ServerCheck, ServerState } from "./server-check.ts";

export const REJECTED_HANDSHAKE_ADVICE =
  "the peer is running, so compare the settings that both nodes must share: the release or --enclave-css, the attestation root, --fee-spend-public-key and --fee-view-public-key, --minting-trust-root, tokens.json, --block-version and --chain-id; also check that the peer's URI matches its --peer-responder-id";

const WITHHELD = "the node does not offer that method to this client";

/** Queries a node through its client API. With a network description, it also attests the node as a wallet does. */
export async function queryNode(
  check: ServerCheck,
  transport: Transport,
  uri: ServiceUri,
): Promise<ServerState> {
  const lastBlock = lastBlockInfoOf(await createClient(BlockchainAPI, transport).getLastBlockInfo({}));
  const config = await fetchConfig(check, transport, uri);
  const enclave = await (check.network === undefined
    ? measurementOf(check, transport, config?.clientResponderId || uri.responderId)
    : attestedMeasurementOf(check, transport, uri));
  if (enclave === undefined && check.network === undefined) {
    check.findings.warning(
      check.about,
      "the node's enclave was not compared with the others, because the node did not present its evidence",
      "pass --network to see why attestation fails, or read the node's log",
    );
  }
  const tokens = Object.entries(config?.tokenConfigMap ?? {}).sort(([a], [b]) => Number(a) - Number(b));
  return {
    height: heightAt(lastBlock.index),
    chain: createServedChain(uri, lastBlock.index, check.protocol),
    lastBlock,
    rules: {
      "minimum fees": feesOf(lastBlock.minimumFees),
      "block version": `${lastBlock.networkBlockVersion}`,
      ...(config && {
        governors: tokens.map(([id, { governors }]) => `${id}: ${signersOf(governors)}`).join(", "),
        "minting trust root": bytesToHex(config.mintingTrustRoot?.data ?? new Uint8Array(0)),
      }),
      ...(enclave === undefined ? {} : { enclave }),
    },
  };
}

/** Returns a node's configuration if it is available. Wallets do not need it, so a public node may withhold it. */
async function fetchConfig(check: ServerCheck, transport: Transport, uri: ServiceUri) {
  const { findings, about, network, protocol = "gRPC" } = check;
  if (protocol !== "gRPC") return undefined;
  try {
    return await createClient(ConsensusClientAPI, transport).getNodeConfig({});
  } catch (error) {
    if (network === undefined) throw error;
    const reason = isWithheld(error) ? WITHHELD : reportFailure(check, uri, error);
    findings.skip(`the governors and minting trust root of ${about}, because ${reason}`);
    return undefined;
  }
}

/** Queries a node through its peer API. */
export async function queryPeer(
  check: ServerCheck,
  transport: Transport,
  uri: ServiceUri,
): Promise<ServerState> {
  const [last] = await Promise.all([
    createClient(BlockchainAPI, transport).getLastBlockInfo({}),
    measurementOf(check, transport, uri.responderId),
  ]);
  const { index, minimumFees } = lastBlockInfoOf(last);
  return {
    height: heightAt(index),
    chain: createServedChain(uri, index),
    rules: { "minimum fees": feesOf(minimumFees), "block version": `${last.networkBlockVersion}` },
  };
}

function heightAt(blockIndex: bigint): Height {
  return {
    subject: "the node",
    blockCount: blockIndex + 1n,
    advice:
      "if the node has just started, wait for it to catch up; otherwise check that it can reach its peers and the archives in tx_source_urls",
  };
}

/** Returns the verified measurement of a node's enclave, or undefined after recording why there is none. */
async function attestedMeasurementOf(
  check: ServerCheck,
  transport: Transport,
  uri: ServiceUri,
): Promise<string | undefined> {
  const { findings, about, timeoutMs, isQuorumOnly, protocol = "gRPC" } = check;
  const verify = verifierFor(check, "consensus");
  try {
    const connection = new AttestedConnection({ transport, responderId: uri.responderId, verify, timeoutMs });
    return bytesToHex((await connection.attest()).reportBody.mrEnclave);
  } catch (error) {
    // The height and the rules of another chain must not be compared with this one's.
    if (isOtherChain(error)) throw error;
    const isTolerated = isQuorumOnly === true && isWithheld(error);
    if (isTolerated) {
      findings.warning(
        about,
        "the enclave was not verified, because the node does not accept handshakes from this client",
        "ledger sync does not need a handshake; to verify the enclave, add credentials to the node's URI",
      );
    }
    const reason = isTolerated ? WITHHELD : reportFailure(check, uri, error);
    findings.skip(`an attested session with ${about} over ${protocol}, because ${reason}`);
    return undefined;
  }
}

/**
 * Returns the unverified measurement that a node's enclave reports, or undefined if it reports none. The request also
 * checks the chain id, because nodes validate the chain id only during attestation.
 */
async function measurementOf(
  { timeoutMs }: ServerCheck,
  transport: Transport,
  responderId: string,
): Promise<string | undefined> {
  try {
    const fetchEvidence = grpcEvidenceSource(responderId, transport);
    const evidence = await fetchEvidence(AbortSignal.timeout(timeoutMs));
    const quote = evidence.case === "dcapEvidence" ? evidence.value.quote : undefined;
    return quote && bytesToHex(parseQuote(quote).reportBody.mrEnclave);
  } catch (error) {
    if (isOtherChain(error)) throw error;
    return undefined;
  }
}

export function feesOf(fees: ReadonlyMap<bigint, bigint>): string {
  return [...fees]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([tokenId, fee]) => `token ${tokenId} ${fee}`)
    .join(", ");
}

function signersOf(governors: unknown): string {
  return governors === undefined
    ? "none"
    : JSON.stringify(governors, (name, value) =>
        name === "$typeName" ? undefined : value instanceof Uint8Array ? bytesToHex(value) : value,
      );
}

/** Checks that all consensus nodes among the servers have the same rules. */
export function compareRules(
  findings: Findings,
  servers: readonly { readonly about: string; readonly state: ServerState }[],
): void {
  for (const { about, state } of servers) {
    for (const [rule, value] of Object.entries(state.rules ?? {})) {
      const first = servers.find((server) => server.state.rules?.[rule] !== undefined);
      const expected = first?.state.rules?.[rule];
      if (first === undefined || expected === value) continue;
      findings.problem(
        about,
        `its ${rule} differ${rule.endsWith("s") ? "" : "s"} from ${first.about}: got ${value}, expected ${expected}`,
        rule === "enclave"
          ? "run the same release on all nodes: enclaves with different measurements cannot connect to each other"
          : "configure all nodes with the same tokens.json, --block-version and --minting-trust-root, and restart them",
      );
    }
  }
}

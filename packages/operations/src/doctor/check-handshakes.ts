import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DEVELOPMENT_KEY_FILE } from "@mobilecoin-ts/attestation/files";
import type { RecipientKeys, TokensConfig } from "@mobilecoin-ts/consensus";
import { probePeers } from "@mobilecoin-ts/consensus/node";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { blockVersion } from "@mobilecoin-ts/transaction";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { enclaveSite } from "../enclaves/enclave-site.ts";
import type { NodeSettings } from "../validator/node-settings.ts";
import { REJECTED_HANDSHAKE_ADVICE } from "./check-consensus.ts";
import type { Findings } from "./findings.ts";

/** The deadline for a handshake, which is as long as a node allows. */
const HANDSHAKE_TIMEOUT_MS = 13_000;

/**
 * Checks that running peers accept a node with these options. Their public APIs reveal neither their enclave nor their
 * fee recipient, so only an attested handshake can compare those.
 */
export async function checkHandshakes(
  findings: Findings,
  options: Partial<NodeSettings>,
  {
    tokens,
    feeRecipient,
  }: { readonly tokens: TokensConfig; readonly feeRecipient: RecipientKeys | undefined },
  peers: readonly ServiceUri[],
): Promise<void> {
  const { enclaveMode = "process", developmentRoot, chainId = "", mintingTrustRoot } = options;
  const { peerResponderId = "", clientResponderId = peerResponderId } = options;
  const reportUnchecked = (about: string, reason: string) =>
    findings.warning(
      about,
      `the enclave, fee keys and minting trust root were not compared: ${reason}`,
      "after starting the node, run mobilecoin doctor with its admin URI, which reports rejected handshakes",
    );
  if (peers.length === 0) return;
  if (enclaveMode === "gramine") return reportUnchecked("--network", "doctor does not start SGX enclaves");
  // Leave the node's own directories unchanged.
  const scratch = mkdtempSync(join(tmpdir(), "doctor-"));
  using _scratch = { [Symbol.dispose]: () => rmSync(scratch, { recursive: true, force: true }) };
  const isNewRoot = developmentRoot !== undefined && !existsSync(join(developmentRoot, DEVELOPMENT_KEY_FILE));
  const enclaveOptions = {
    ...options,
    enclaveMode,
    sealFolder: join(scratch, "seal"),
    ...(isNewRoot ? { developmentRoot: join(scratch, "attestation") } : {}),
  };
  try {
    const config = { ...tokens, blockVersion: blockVersion(options.blockVersion ?? 0) };
    const failures = await probePeers({
      enclave: await enclaveSite(enclaveOptions, chainId),
      init: { peerResponderId, clientResponderId, config, feeRecipient, mintingTrustRoot },
      chainId,
      peers,
      timeoutMs: HANDSHAKE_TIMEOUT_MS,
    });
    for (const { peer, isRejected, error } of failures) {
      if (isRejected)
        findings.problem(`${peer}`, "the attested handshake was rejected", REJECTED_HANDSHAKE_ADVICE);
      else reportUnchecked(`${peer}`, reasonOf(error));
    }
  } catch (error) {
    reportUnchecked("--network", reasonOf(error));
  }
}

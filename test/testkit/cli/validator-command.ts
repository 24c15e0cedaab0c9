import { join } from "node:path";
import { encodeEd25519PrivateDer } from "@mobilecoin-ts/crypto";
import { clientResponderId, type NetworkPlan, type NodePlan, peerResponderId } from "@mobilecoin-ts/devnet";

/**
 * Returns the `mobilecoin consensus-node` arguments that run a node of a stopped devnet the way an operator would.
 *
 * @param ledger The node's ledger directory. If it is empty, it starts as a copy of the devnet node's ledger.
 */
export function validatorCommand(
  { dataDir }: NetworkPlan,
  node: NodePlan,
  ledger = join(node.folder, "ledger"),
): string[] {
  return [
    ["consensus-node", "--chain-id", "local", "--block-version", "4"],
    ["--peer-responder-id", peerResponderId(node)],
    ["--client-responder-id", clientResponderId(node)],
    ["--msg-signer-key", Buffer.from(encodeEd25519PrivateDer(node.messageSigningSeed)).toString("base64")],
    ["--network", join(node.folder, "network.toml")],
    ["--tokens", join(dataDir, "tokens.json")],
    ["--peer-listen-uri", `insecure-mcp://127.0.0.1:${node.peerPort}/`],
    ["--client-listen-uri", `insecure-mc://127.0.0.1:${node.clientPort}/`],
    ["--admin-listen-uri", `insecure-mca://127.0.0.1:${node.adminPort}/`],
    ["--ledger-path", ledger],
    ["--origin-block-path", join(node.folder, "ledger")],
    ["--sealed-block-signing-key", join(node.folder, "sealed-block-signing-key")],
    ["--development-root", join(dataDir, "attestation")],
    ["--seal-folder", join(dataDir, "seal")],
  ].flat();
}

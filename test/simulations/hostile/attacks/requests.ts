import { attestedMessageCodec } from "@mobilecoin-ts/attestation";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { framed, type RawRequest } from "../pipeline.ts";

export const CLIENT = "/consensus_client.ConsensusClientAPI/";
export const PEER = "/consensus_peer.ConsensusPeerAPI/";
export const CHAIN = "/consensus_common.BlockchainAPI/";
export const AUTH = "/attest.AttestedApi/Auth";
export const ADMIN = "/admin.AdminAPI/";
export const HEALTH = "/grpc.health.v1.Health/";
export const BUILD = "/build_info.BuildInfoApi/GetBuildInfo";
export const EMPTY: Uint8Array = new Uint8Array(0);
export const GRPC = { "content-type": "application/grpc", te: "trailers" };

/** The unary methods on each port. The health service's `Watch` is omitted because it streams. */
export const METHODS: Readonly<Record<"client" | "peer" | "admin", readonly string[]>> = {
  client: [
    `${CLIENT}ClientTxPropose`,
    `${CLIENT}ProposeMintConfigTx`,
    `${CLIENT}ProposeMintTx`,
    `${CLIENT}GetNodeConfig`,
    `${CHAIN}GetLastBlockInfo`,
    `${CHAIN}GetBlocks`,
    AUTH,
    `${HEALTH}Check`,
    `${HEALTH}Ping`,
    BUILD,
  ],
  peer: [
    `${PEER}PeerTxPropose`,
    `${PEER}SendConsensusMsg`,
    `${PEER}GetLatestMsg`,
    `${PEER}GetTxs`,
    `${CHAIN}GetLastBlockInfo`,
    AUTH,
    `${HEALTH}Check`,
    BUILD,
  ],
  admin: [`${ADMIN}GetInfo`, `${ADMIN}TestLogError`, `${ADMIN}SetRustLog`, `${HEALTH}Ping`],
};

/** The methods that require credentials if a secret is configured (04 section 2.9.1). */
export const GUARDED = METHODS.client.slice(0, 7).filter((path) => !path.endsWith("GetNodeConfig"));

export const grpc = (path: string, message: Uint8Array, headers: RawRequest["headers"] = {}): RawRequest => ({
  path,
  headers: { ...GRPC, ...headers },
  body: framed(message),
});

export const anyPort = (random: FuzzRandom) =>
  random.pick(["client", "client", "peer", "peer", "admin"] as const);

export function attested(channelId: Uint8Array, data: Uint8Array, aad = EMPTY): Uint8Array {
  return attestedMessageCodec.encode({ aad, channelId, data });
}

export function ascii(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}

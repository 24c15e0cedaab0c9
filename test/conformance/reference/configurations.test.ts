import {
  type BlockchainConfig,
  blockchainConfigDigest,
  type NetworkPeer,
  parseNetworkConfig,
  resolveNetworkConfig,
  signGovernors,
  validateBlockchainConfig,
} from "@mobilecoin-ts/consensus";
import { bytesToHex, ed25519PublicKey, hexToBytes } from "@mobilecoin-ts/crypto";
import { quorumSetCodec } from "@mobilecoin-ts/scp";
import {
  blockVersion,
  type FeeMap,
  feeMapDigest,
  requireValidFeeMap,
  signerSetCodec,
} from "@mobilecoin-ts/transaction";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "../vector-sets.ts";
import { expectVerdict, type VerdictRow } from "./verdict.ts";

interface FeeRow {
  readonly token_id: string;
  readonly minimum_fee: string;
}

const feesOf = (rows: readonly FeeRow[]): FeeMap =>
  new Map(rows.map(({ token_id, minimum_fee }) => [BigInt(token_id), BigInt(minimum_fee)]));

interface FeeMapRow extends VerdictRow {
  readonly name: string;
  readonly minimum_fees: readonly FeeRow[];
  /** Null if the map is rejected. */
  readonly digest: string | null;
  readonly valid: boolean;
}

interface ConfigRow extends VerdictRow {
  readonly name: string;
  readonly block_version: number;
  readonly minimum_fees: readonly FeeRow[];
  readonly governors: readonly { readonly token_id: string; readonly signer_set: string }[];
  readonly trust_root_private_key: string;
  readonly governors_signature_by_trust_root: string;
  readonly governors_signature: string | null;
  readonly config_digest: string;
  readonly valid: boolean;
}

interface NetworkFileRow {
  readonly name: string;
  readonly format: "json" | "toml";
  readonly own_responder_id: string;
  readonly text: string;
  readonly error: string | null;
  readonly broadcast_peers: readonly PeerRow[] | null;
  readonly known_peers: readonly PeerRow[] | null;
  readonly quorum_set: string | null;
}

interface PeerRow {
  readonly responder_id: string;
  readonly public_key: string;
}

const peerRow = ({ nodeId }: NetworkPeer): PeerRow => ({
  responder_id: nodeId.responderId,
  public_key: bytesToHex(nodeId.publicKey),
});

/** Our error codes for the cases in which the reference reports an error from its file or URI parser. */
const NAMES: Readonly<Record<string, readonly string[]>> = {
  Json: ["Malformed", "InvalidField"],
  Toml: ["Malformed", "InvalidField"],
  UriConversion: ["InvalidUri"],
  InvalidPeerKey: ["InvalidUri"],
};

describe("reference: configurations", () => {
  describe("fee maps", () => {
    test.each(referenceVectors.rows<FeeMapRow>("consensus/reference_fee_maps.jsonl"))("$name", (row) => {
      const fees = feesOf(row.minimum_fees);
      if (row.digest !== null) expect(bytesToHex(feeMapDigest(fees))).toBe(row.digest);
      expect(row.errors === null).toBe(row.valid);
      expectVerdict(row, () => requireValidFeeMap(fees));
    });
  });

  describe("blockchain configurations", () => {
    test.each(referenceVectors.rows<ConfigRow>("consensus/reference_blockchain_configs.jsonl"))(
      "$name",
      (row) => {
        const config: BlockchainConfig = {
          fees: feesOf(row.minimum_fees),
          governors: new Map(
            row.governors.map(({ token_id, signer_set }) => [
              BigInt(token_id),
              signerSetCodec.decode(hexToBytes(signer_set)),
            ]),
          ),
          governorsSignature:
            row.governors_signature === null ? undefined : hexToBytes(row.governors_signature),
          blockVersion: blockVersion(row.block_version),
        };
        expect(bytesToHex(blockchainConfigDigest(config))).toBe(row.config_digest);
        const trustRootSeed = hexToBytes(row.trust_root_private_key);
        expect(bytesToHex(signGovernors(config.governors, trustRootSeed))).toBe(
          row.governors_signature_by_trust_root,
        );
        expect(row.errors === null).toBe(row.valid);
        expectVerdict(row, () => validateBlockchainConfig(config, ed25519PublicKey(trustRootSeed)));
      },
    );
  });

  describe("network files", () => {
    test.each(referenceVectors.rows<NetworkFileRow>("consensus/reference_network_files.jsonl"))(
      "$name",
      (row) => {
        const read = () =>
          resolveNetworkConfig(parseNetworkConfig(row.text, row.format), row.own_responder_id);
        if (row.error !== null) {
          const codes = NAMES[row.error] ?? [row.error];
          expect(read).toThrow(expect.objectContaining({ code: expect.toBeOneOf([...codes]) }));
          return;
        }
        const network = read();
        expect(network.broadcastPeers.map(peerRow)).toEqual(row.broadcast_peers);
        expect(network.knownPeers.map(peerRow)).toEqual(row.known_peers);
        expect(bytesToHex(quorumSetCodec.encode(network.quorumSet))).toBe(row.quorum_set);
      },
    );
  });
});

import { type BlockVersion, blockVersion, signerSetCodec } from "@mobilecoin-ts/transaction";
import { type Codec, type Field, f, mapped, message } from "@mobilecoin-ts/wire";
import type { BlockchainConfig } from "../config/blockchain-config.ts";
import type { RecipientKeys } from "../enclave-outputs.ts";

/** The parameters of the enclave's first call, `init` (04 section 2.14.1). */
export interface EnclaveInit {
  /** The `host:port` that peers use to connect to the node. */
  readonly peerResponderId: string;
  /** The `host:port` that clients use to connect to the node. */
  readonly clientResponderId: string;
  /** The sealed key returned by an earlier run of the same enclave. If omitted, a new key is generated. */
  readonly sealedBlockSigningKey?: Uint8Array | undefined;
  readonly config: BlockchainConfig;
  /** The recipient of fees. Defaults to `DEFAULT_FEE_RECIPIENT`. */
  readonly feeRecipient?: RecipientKeys | undefined;
  /** The Ed25519 public key (32 bytes) that signs governors. Defaults to `DEFAULT_MINTING_TRUST_ROOT`. */
  readonly mintingTrustRoot?: Uint8Array | undefined;
}

/** The enclave's identity, as returned by `init`. */
export interface EnclaveIdentity {
  /** The sealed block signing key, which the host stores. Only the same enclave on the same machine can unseal it. */
  readonly sealedBlockSigningKey: Uint8Array;
  /** The Ed25519 public key that verifies the enclave's block signatures (32 bytes). */
  readonly blockSigningKey: Uint8Array;
  /** The X25519 public key that the enclave uses in handshakes (32 bytes). */
  readonly identityKey: Uint8Array;
  /** The responder id used in peer handshakes, which has the configuration digest appended. */
  readonly peerResponderIdWithDigest: string;
}

interface FeeEntry {
  readonly tokenId: bigint;
  readonly fee: bigint;
}

const feeEntryCodec = message<FeeEntry>("FeeEntry", { tokenId: f.uint64(1), fee: f.uint64(2) });

const governorsEntryCodec = message<{
  readonly tokenId: bigint;
  readonly signerSet: ReturnType<typeof signerSetCodec.defaultValue>;
}>("GovernorsEntry", { tokenId: f.uint64(1), signerSet: f.message(2, signerSetCodec) });

const versionNumber = f.uint32(4);

const versionField: Field<BlockVersion> = {
  ...versionNumber,
  initial: () => blockVersion(0),
  read: (reader, tag, wireType, current, state) =>
    blockVersion(versionNumber.read(reader, tag, wireType, current, state)),
};

interface ConfigMessage extends Omit<BlockchainConfig, "fees" | "governors"> {
  readonly fees: readonly FeeEntry[];
  readonly governors: readonly {
    readonly tokenId: bigint;
    readonly signerSet: ReturnType<typeof signerSetCodec.defaultValue>;
  }[];
}

const configCodec: Codec<BlockchainConfig> = mapped(
  message<ConfigMessage>("BlockchainConfig", {
    fees: f.repeated(1, feeEntryCodec),
    governors: f.repeated(2, governorsEntryCodec),
    governorsSignature: f.bytes(3, { optional: true }),
    blockVersion: versionField,
  }),
  ({ fees, governors, ...rest }) => ({
    ...rest,
    fees: new Map(fees.map(({ tokenId, fee }) => [tokenId, fee])),
    governors: new Map(governors.map(({ tokenId, signerSet }) => [tokenId, signerSet])),
  }),
  ({ fees, governors, governorsSignature, blockVersion: version }) => ({
    fees: [...fees].map(([tokenId, fee]) => ({ tokenId, fee })),
    governors: [...governors].map(([tokenId, signerSet]) => ({ tokenId, signerSet })),
    governorsSignature,
    blockVersion: version,
  }),
);

export const recipientKeysCodec: Codec<RecipientKeys> = message<RecipientKeys>("RecipientKeys", {
  spendPublicKey: f.bytes(1),
  viewPublicKey: f.bytes(2),
});

export const enclaveInitCodec: Codec<EnclaveInit> = message<EnclaveInit>("EnclaveInit", {
  peerResponderId: f.string(1),
  clientResponderId: f.string(2),
  sealedBlockSigningKey: f.bytes(3, { optional: true }),
  config: f.message(4, configCodec),
  feeRecipient: f.message(5, recipientKeysCodec, { optional: true }),
  mintingTrustRoot: f.bytes(6, { optional: true }),
});

export const enclaveIdentityCodec: Codec<EnclaveIdentity> = message<EnclaveIdentity>("EnclaveIdentity", {
  sealedBlockSigningKey: f.bytes(1),
  blockSigningKey: f.bytes(2),
  identityKey: f.bytes(3),
  peerResponderIdWithDigest: f.string(4),
});

/** A token's minimum fee. `fee` is undefined if the token cannot pay fees on this network. */
export interface MinimumFee {
  readonly fee?: bigint | undefined;
}

export const minimumFeeCodec: Codec<MinimumFee> = message<MinimumFee>("MinimumFee", {
  fee: f.uint64(1, { optional: true }),
});

export const tokenIdCodec: Codec<{ readonly tokenId: bigint }> = message("TokenId", { tokenId: f.uint64(1) });

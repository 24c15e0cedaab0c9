import {
  hexBytes,
  list,
  optional,
  type ParseOptions,
  readJson,
  type Shape,
  struct,
  u64,
} from "@mobilecoin-ts/documents";
import { MINT_NONCE_LENGTH, type MintConfig } from "@mobilecoin-ts/transaction";
import {
  resolveSignerIdentity,
  type SignerIdentities,
  type SignerIdentity,
  signerIdentitiesShape,
  signerIdentityShape,
} from "../config/signer-identity.ts";
import { withConsensusErrors } from "../document/errors.ts";
import { requireDistinctConfigs } from "./repeated-config.ts";

/** A mint configuration for governors to approve. It specifies who can mint a token and how much. */
export interface MintConfigRequest {
  readonly tokenId: bigint;
  readonly configs: readonly MintConfig[];
  /** The nonce (64 bytes). Defaults to a random one. */
  readonly nonce: Uint8Array | undefined;
  /** The tombstone block. A value of 0 is treated as unset. */
  readonly tombstoneBlock: bigint | undefined;
  readonly totalMintLimit: bigint;
}

interface ConfigEntry {
  readonly mintLimit: bigint;
  readonly minters: SignerIdentity;
}

interface MintConfigFile {
  readonly tokenId: bigint;
  readonly configs: readonly ConfigEntry[];
  readonly nonce: Uint8Array | undefined;
  readonly tombstoneBlock: bigint | undefined;
  readonly totalMintLimit: bigint;
  readonly signerIdentities: SignerIdentities;
}

const nonce = optional(hexBytes(MINT_NONCE_LENGTH));

/** The schema of the nonce. An empty string is treated as absent, because some files use it that way. */
const nonceShape: Shape<Uint8Array | undefined> = {
  read: (value) => (value === "" ? undefined : nonce.read(value)),
  write: nonce.write,
};

const mintConfigFileShape: Shape<MintConfigFile> = struct<MintConfigFile>({
  tokenId: ["token_id", u64],
  configs: [
    "configs",
    list(
      struct<ConfigEntry>({
        mintLimit: ["mint_limit", u64],
        minters: ["minters", signerIdentityShape],
      }),
    ),
  ],
  nonce: ["nonce", nonceShape],
  tombstoneBlock: ["tombstone_block", optional(u64)],
  totalMintLimit: ["total_mint_limit", u64],
  signerIdentities: ["signer_identities", signerIdentitiesShape],
});

/**
 * Parses a mint configuration file (04 section 2.16).
 *
 * @throws ConsensusError `Malformed`, `LimitExceeded`, `InvalidField`, `UnknownSignerIdentity`, `NestingTooDeep`,
 * `SignerSetValidationFailed`, `InvalidSignerSet` (an entry is listed twice)
 */
export function parseMintConfigFile(json: string, options: ParseOptions = {}): MintConfigRequest {
  const { configs, signerIdentities, ...rest } = withConsensusErrors(() =>
    readJson(json, mintConfigFileShape, options),
  );
  const resolved = configs.map(({ mintLimit, minters }) => ({
    tokenId: rest.tokenId,
    signerSet: resolveSignerIdentity(minters, signerIdentities),
    mintLimit,
  }));
  requireDistinctConfigs(resolved);
  return { ...rest, configs: resolved };
}

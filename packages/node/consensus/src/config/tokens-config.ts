import { bytesToHex, type SignerSet } from "@mobilecoin-ts/crypto";
import {
  bool,
  type Document,
  formatJson,
  hexBytes,
  list,
  mapOf,
  optional,
  type ParseOptions,
  parseJson,
  readJson,
  type Shape,
  struct,
  u64,
  withDefault,
} from "@mobilecoin-ts/documents";
import {
  DEFAULT_FEE_MAP,
  DEFAULT_MINIMUM_FEE,
  type FeeMap,
  type GovernorsMap,
  MOB_TOKEN_ID,
} from "@mobilecoin-ts/transaction";
import { withConsensusErrors, withFileName } from "../document/errors.ts";
import { ConsensusError } from "../error.ts";
import {
  identityOfSignerSet,
  resolveSignerIdentity,
  type SignerIdentities,
  type SignerIdentity,
  signerIdentitiesShape,
  signerIdentityShape,
} from "./signer-identity.ts";

/** A network's token configuration, parsed from tokens.json (04 section 2.15). */
export interface TokensConfig {
  readonly fees: FeeMap;
  readonly governors: GovernorsMap;
  /** The minting trust root's signature over the governors (64 bytes). */
  readonly governorsSignature: Uint8Array | undefined;
}

/** The configuration of a node that has no tokens file. It contains only token 0. */
export const DEFAULT_TOKENS_CONFIG: TokensConfig = {
  fees: DEFAULT_FEE_MAP,
  governors: new Map(),
  governorsSignature: undefined,
};

interface TokenEntry {
  readonly tokenId: bigint;
  readonly minimumFee: bigint | undefined;
  readonly allowAnyFee: boolean;
  readonly signerIdentities: SignerIdentities;
  readonly governors: SignerIdentity | undefined;
}

interface TokensFile {
  readonly governorsSignature: Uint8Array | undefined;
  readonly tokens: readonly TokenEntry[];
}

const SIGNATURE_FIELD = "governors_signature";

const signature = optional(hexBytes(64));
const signatureShape: Shape<Uint8Array | undefined> = {
  read: (value) => (value === "" ? undefined : signature.read(value)),
  write: signature.write,
};

const tokensFileShape: Shape<TokensFile> = struct<TokensFile>({
  governorsSignature: [SIGNATURE_FIELD, signatureShape],
  tokens: [
    "tokens",
    list(
      struct<TokenEntry>({
        tokenId: ["token_id", u64],
        minimumFee: ["minimum_fee", optional(u64)],
        allowAnyFee: ["allow_any_fee", withDefault(bool, () => false)],
        signerIdentities: ["signer_identities", signerIdentitiesShape],
        governors: ["governors", optional(signerIdentityShape)],
      }),
    ),
  ],
});

/** The allowed range for the minimum fee of token 0, in picoMOB. The upper bound is exclusive. */
const MOB_FEE_BOUNDS = { from: 10_000n, below: 1_000_000_000_000n } as const;

/**
 * Parses tokens.json. Call `validateBlockchainConfig` as well to enforce the rules of 04 section 2.14.1.
 *
 * @throws ConsensusError `Malformed`, `LimitExceeded`, `InvalidField`, `DuplicateTokenConfig`, `MissingMobConfig`,
 * `MissingMinimumFee`, `FeeOutOfBounds`, `AllowAnyFeeNotAllowed`, `MintConfigNotAllowed`, `InvalidSignerSet` (see
 * `cause` for the reason)
 */
export function parseTokensConfig(json: string, options: ParseOptions = {}): TokensConfig {
  const file = withConsensusErrors(() => readJson(json, tokensFileShape, options));
  return withFileName(options.name, () => tokensConfigOf(file));
}

function tokensConfigOf({ tokens, governorsSignature }: TokensFile): TokensConfig {
  const fees = new Map<bigint, bigint>();
  const governors = new Map<bigint, SignerSet>();
  requireTokenIds(tokens.map(({ tokenId }) => tokenId));
  for (const token of tokens) {
    fees.set(token.tokenId, minimumFeeOf(token));
    const signerSet = governorsOf(token);
    if (signerSet !== undefined) governors.set(token.tokenId, signerSet);
  }
  return { fees, governors, governorsSignature };
}

/** Serializes a token configuration in the tokens.json format. */
export function formatTokensConfig({ fees, governors, governorsSignature }: TokensConfig): string {
  const tokens = [...fees].map(([tokenId, minimumFee]) => {
    const signerSet = governors.get(tokenId);
    const entry: [string, Document][] = [
      ["token_id", u64.write(tokenId)],
      ["minimum_fee", u64.write(minimumFee)],
    ];
    if (signerSet !== undefined)
      entry.push(["governors", signerIdentityShape.write(identityOfSignerSet(signerSet))]);
    return new Map(entry);
  });
  const signed: [string, Document][] =
    governorsSignature === undefined ? [] : [[SIGNATURE_FIELD, bytesToHex(governorsSignature)]];
  return formatJson(new Map<string, Document>([...signed, ["tokens", tokens]]));
}

/**
 * Returns the tokens.json content with its governors signature (64 bytes) added or replaced.
 *
 * @throws ConsensusError `Malformed`, `InvalidField`
 */
export function withGovernorsSignature(json: string, signature: Uint8Array): string {
  return withConsensusErrors(() => {
    const file = new Map(mapOf(parseJson(json)));
    file.set(SIGNATURE_FIELD, bytesToHex(signature));
    return formatJson(file);
  });
}

function requireTokenIds(tokenIds: readonly bigint[]): void {
  const repeated = tokenIds.find((tokenId, i) => tokenIds.indexOf(tokenId) !== i);
  if (repeated !== undefined) {
    throw new ConsensusError("DuplicateTokenConfig", `token ${repeated} is configured twice; keep one entry`);
  }
  if (!tokenIds.includes(MOB_TOKEN_ID)) {
    throw new ConsensusError(
      "MissingMobConfig",
      "token 0 is not configured, but every network requires it; add an entry for it",
    );
  }
}

function minimumFeeOf({ tokenId, minimumFee, allowAnyFee }: TokenEntry): bigint {
  const isMob = tokenId === MOB_TOKEN_ID;
  const fee = minimumFee ?? (isMob ? DEFAULT_MINIMUM_FEE : undefined);
  if (fee === undefined) {
    throw new ConsensusError("MissingMinimumFee", `token ${tokenId} has no minimum_fee; add one`);
  }
  if (allowAnyFee && !isMob) {
    throw new ConsensusError(
      "AllowAnyFeeNotAllowed",
      `allow_any_fee is set for token ${tokenId}, but it only applies to token 0; remove it`,
    );
  }
  if (isMob && !allowAnyFee && (fee < MOB_FEE_BOUNDS.from || fee >= MOB_FEE_BOUNDS.below)) {
    throw new ConsensusError(
      "FeeOutOfBounds",
      `the minimum fee of token 0 is outside the range ${MOB_FEE_BOUNDS.from}..${MOB_FEE_BOUNDS.below - 1n}; correct it or set allow_any_fee`,
    );
  }
  return fee;
}

function governorsOf({ tokenId, governors, signerIdentities }: TokenEntry): SignerSet | undefined {
  if (governors === undefined) return undefined;
  if (tokenId === MOB_TOKEN_ID) {
    throw new ConsensusError(
      "MintConfigNotAllowed",
      "token 0 cannot be minted, so it must not have governors; remove them",
    );
  }
  try {
    return resolveSignerIdentity(governors, signerIdentities);
  } catch (cause) {
    if (!(cause instanceof ConsensusError)) throw cause;
    const reason = `the governors of token ${tokenId} are not a valid signer set: ${cause.message}`;
    throw new ConsensusError("InvalidSignerSet", reason, cause);
  }
}

import { decodeEd25519PublicDer, encodeEd25519PublicDer } from "@mobilecoin-ts/crypto";
import {
  at,
  DocumentError,
  externallyTagged,
  formatJson,
  hexBytes,
  list,
  mapped,
  type ParseOptions,
  readJson,
  refuseValue,
  type Shape,
  struct,
  text,
  u32,
  u64,
  wrapped,
} from "@mobilecoin-ts/documents";
import { base64 } from "@scure/base";
import { BLOCK_ID_LENGTH } from "./block.ts";
import { LedgerError } from "./error.ts";
import type { QuorumNode, QuorumSet, QuorumSetMember } from "./quorum-set.ts";

/** The validators that the light client trusts. A block is trusted if a quorum of them has signed its metadata. */
export type TrustedValidatorSet = QuorumSet;

/** A validator set that was active for blocks `start` to `end - 1`. */
export interface HistoricalValidatorSet {
  readonly start: bigint;
  readonly end: bigint;
  readonly validators: TrustedValidatorSet;
}

export interface LightClientConfig {
  readonly trustedValidatorSet: TrustedValidatorSet;
  /** The index of the first block that the trusted set covers. */
  readonly trustedValidatorSetStartBlock: bigint;
  readonly historicalValidatorSets: readonly HistoricalValidatorSet[];
  /** The 32-byte ids of blocks that are trusted without signatures. */
  readonly knownValidBlockIds: readonly Uint8Array[];
}

const publicKeyShape: Shape<Uint8Array> = mapped(
  text,
  (key) => {
    try {
      return decodeEd25519PublicDer(base64.decode(key));
    } catch (cause) {
      throw refuseValue("is not a base64-encoded DER Ed25519 key", cause);
    }
  },
  (key) => base64.encode(encodeEd25519PublicDer(key)),
);

const nodeShape: Shape<QuorumNode> = struct<QuorumNode>({
  responderId: ["responder_id", text],
  publicKey: ["public_key", publicKeyShape],
});

const memberShape: Shape<QuorumSetMember> = externallyTagged<QuorumSetMember>([
  {
    name: "Node",
    read: (payload) => ({ kind: "node", node: nodeShape.read(payload) }),
    write: (member) => (member.kind === "node" ? nodeShape.write(member.node) : undefined),
  },
  {
    name: "InnerSet",
    read: (payload) => ({ kind: "innerSet", innerSet: quorumSetShape.read(payload) }),
    write: (member) => (member.kind === "innerSet" ? quorumSetShape.write(member.innerSet) : undefined),
  },
]);

const quorumSetShape: Shape<QuorumSet> = struct<QuorumSet>({
  threshold: ["threshold", u32],
  members: [
    "members",
    mapped<readonly QuorumSetMember[], QuorumSet["members"]>(
      list(memberShape),
      (members) => members,
      (members) => members.filter((member) => member !== undefined),
    ),
  ],
});

const validatorsShape: Shape<TrustedValidatorSet> = wrapped("quorum_set", quorumSetShape);

const rangeShape = struct<Omit<HistoricalValidatorSet, "validators">>({
  start: ["start", u64],
  end: ["end", u64],
});

/**
 * The schema of a historical validator set: a pair of a block range and the validators that were active in that range.
 */
const historicalShape: Shape<HistoricalValidatorSet> = {
  read(value) {
    if (!Array.isArray(value) || value.length !== 2)
      throw refuseValue("is not a pair of a range and validators");
    const [range, validators] = value;
    return {
      ...at(0, () => rangeShape.read(range)),
      validators: at(1, () => validatorsShape.read(validators)),
    };
  },
  write: ({ validators, ...range }) => [rangeShape.write(range), validatorsShape.write(validators)],
};

const configShape: Shape<LightClientConfig> = struct<LightClientConfig>({
  trustedValidatorSet: ["trusted_validator_set", validatorsShape],
  trustedValidatorSetStartBlock: ["trusted_validator_set_start_block", u64],
  historicalValidatorSets: ["historical_validator_sets", list(historicalShape)],
  knownValidBlockIds: ["known_valid_block_ids", list(hexBytes(BLOCK_ID_LENGTH))],
});

/**
 * Parses a light client's JSON configuration (03 section 2.15).
 *
 * @throws LedgerError (area `lightClient`) `InvalidConfig`, with the location of the problem.
 */
export function parseLightClientConfig(json: string, options: ParseOptions = {}): LightClientConfig {
  try {
    return readJson(json, configShape, options);
  } catch (cause) {
    if (!(cause instanceof DocumentError)) throw cause;
    throw new LedgerError("lightClient", "InvalidConfig", cause.message, { cause });
  }
}

/** Serializes a configuration in the format that `parseLightClientConfig` reads. */
export function formatLightClientConfig(config: LightClientConfig): string {
  return formatJson(configShape.write(config)).trimEnd();
}

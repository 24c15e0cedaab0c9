import { bytesToHex } from "@mobilecoin-ts/crypto";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import {
  type BlockData,
  LedgerError,
  type LightClientConfig,
  LightClientVerifier,
  parseLightClientConfig,
  type QuorumNode,
  type QuorumSet,
} from "@mobilecoin-ts/ledger";
import { UserError } from "@mobilecoin-ts/operations";
import type { Terminal } from "../../../terminal/terminal.ts";
import { fetchFromAll, metadataOf, type SourcedBlock, type SourceOptions } from "./fetch-block.ts";

export interface VerifiedBlock {
  readonly verifier: LightClientVerifier;
  readonly blocks: readonly SourcedBlock[];
  readonly data: BlockData;
  /**
   * The responder ids of the signers. They come from the configuration, because the ids in the block metadata cannot be
   * trusted.
   */
  readonly signers: readonly string[];
}

/**
 * Fetches a block and verifies that the configured validators signed it.
 *
 * @throws UserError if verification fails or no archive has the block
 */
export async function fetchAndVerify(options: SourceOptions, terminal: Terminal): Promise<VerifiedBlock> {
  const config = readConfig(options.lightClientVerifierConfig);
  const verifier = new LightClientVerifier(config);
  const blocks = await fetchFromAll(options, terminal);
  const data = verifyAll(verifier, blocks);
  const keys = new Set(metadataOf(blocks).map(({ nodeKey }) => bytesToHex(nodeKey)));
  const sets = [config.trustedValidatorSet, ...config.historicalValidatorSets.map((set) => set.validators)];
  const signers = sets
    .flatMap(nodesOf)
    .filter(({ publicKey }) => keys.has(bytesToHex(publicKey)))
    .map(({ responderId }) => responderId);
  return { verifier, blocks, data, signers: [...new Set(signers)] };
}

function nodesOf({ members }: QuorumSet): QuorumNode[] {
  return members.flatMap((member) => {
    if (member === undefined) return [];
    return member.kind === "node" ? [member.node] : nodesOf(member.innerSet);
  });
}

/** Reads the configuration of trusted validators. @throws UserError */
export function readConfig(file: string): LightClientConfig {
  try {
    return parseLightClientConfig(readTextFile(file), { name: file });
  } catch (cause) {
    throw new UserError(`cannot read the validators from ${file}`, {
      cause,
      advice: "generate the file with: mobilecoin light-client generate-config",
    });
  }
}

/** Verifies the copies of a block and returns the first. @throws UserError if they differ or have too few signatures */
export function verifyAll(verifier: LightClientVerifier, blocks: readonly SourcedBlock[]): BlockData {
  try {
    verifier.verifyBlockData(blocks.map(({ data }) => data));
    return blocks[0]!.data;
  } catch (cause) {
    const ids = blocks.map(({ url, data: { block, metadata } }) => {
      const signer =
        metadata === undefined ? "no metadata" : `metadata from ${metadata.contents.responderId}`;
      return `${url} has ${bytesToHex(block.id)}, ${signer}`;
    });
    if (cause instanceof LedgerError && cause.code === "NoMatchingValidatorSet") {
      throw new UserError("the configuration has no trusted validator set for this block", {
        cause,
        advice: "lower trusted_validator_set_start_block, or add an entry to historical_validator_sets",
      });
    }
    throw new UserError("the block failed verification", {
      cause,
      advice: `${ids.join("\n  ")}\n  list an archive for each validator; if the archives disagree, omit an archive only if you know that it is wrong`,
    });
  }
}

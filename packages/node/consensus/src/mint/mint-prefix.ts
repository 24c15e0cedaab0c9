import { type RandomBytes, systemRandom } from "@mobilecoin-ts/curve";
import {
  MAX_TOMBSTONE_BLOCKS,
  MINT_NONCE_LENGTH,
  type MintConfigTxPrefix,
  type MintTxPrefix,
} from "@mobilecoin-ts/transaction";
import { ConsensusError } from "../error.ts";
import type { MintConfigRequest } from "./mint-config-file.ts";

/**
 * Returns the default tombstone block for mint transactions, which is one less than the highest tombstone block that a
 * node accepts (04 section 2.16).
 */
export function defaultMintTombstone(lastBlockIndex: bigint): bigint {
  return lastBlockIndex + MAX_TOMBSTONE_BLOCKS - 1n;
}

export interface MintPrefixOptions {
  /** The tombstone block to use if the request does not specify one. */
  readonly tombstoneBlock?: bigint | undefined;
  readonly random?: RandomBytes;
}

/** A request to mint an amount of a token to a recipient. */
export interface MintRequest {
  readonly tokenId: bigint;
  /** The amount, in the token's smallest unit. */
  readonly amount: bigint;
  /** The view public key of the recipient's address. Both keys are 32 bytes. */
  readonly viewPublicKey: Uint8Array;
  readonly spendPublicKey: Uint8Array;
  /** The nonce (64 bytes). Defaults to a random one. */
  readonly nonce?: Uint8Array | undefined;
  /** The tombstone block. A value of 0 is treated as unset. */
  readonly tombstoneBlock?: bigint | undefined;
  /** The Fog hint, if the recipient uses Fog. */
  readonly fogHint?: FogHint | undefined;
}

/** An encrypted hint that lets the recipient's Fog service identify the owner of a minted output. */
export interface FogHint {
  /** The encrypted hint (84 bytes). */
  readonly eFogHint: Uint8Array;
  /** The block index at which the hint's key expires. The transaction's tombstone block is capped at this value. */
  readonly expiry: bigint;
}

/**
 * Builds the unsigned prefix of a mint transaction.
 *
 * @throws ConsensusError `MissingTombstone`, `InvalidField` (wrong nonce length)
 */
export function mintTxPrefix(request: MintRequest, options: MintPrefixOptions = {}): MintTxPrefix {
  const { tokenId, amount, viewPublicKey, spendPublicKey, fogHint } = request;
  const tombstoneBlock = tombstoneOf(request.tombstoneBlock, options);
  return {
    tokenId,
    amount,
    viewPublicKey,
    spendPublicKey,
    nonce: nonceOf(request.nonce, options),
    tombstoneBlock:
      fogHint === undefined || tombstoneBlock < fogHint.expiry ? tombstoneBlock : fogHint.expiry,
    eFogHint: fogHint?.eFogHint,
  };
}

/**
 * Builds the unsigned prefix of a mint configuration transaction.
 *
 * @throws ConsensusError `MissingTombstone`, `InvalidField` (wrong nonce length)
 */
export function mintConfigTxPrefix(
  request: MintConfigRequest,
  options: MintPrefixOptions = {},
): MintConfigTxPrefix {
  const { tokenId, configs, totalMintLimit } = request;
  return {
    tokenId,
    configs,
    nonce: nonceOf(request.nonce, options),
    tombstoneBlock: tombstoneOf(request.tombstoneBlock, options),
    totalMintLimit,
  };
}

function nonceOf(nonce: Uint8Array | undefined, { random = systemRandom }: MintPrefixOptions): Uint8Array {
  if (nonce === undefined) return random(MINT_NONCE_LENGTH);
  if (nonce.length === MINT_NONCE_LENGTH) return nonce;
  throw new ConsensusError(
    "InvalidField",
    `invalid nonce: expected ${MINT_NONCE_LENGTH} bytes, got ${nonce.length}`,
  );
}

function tombstoneOf(requested: bigint | undefined, { tombstoneBlock }: MintPrefixOptions): bigint {
  if (requested !== undefined && requested !== 0n) return requested;
  if (tombstoneBlock !== undefined && tombstoneBlock !== 0n) return tombstoneBlock;
  throw new ConsensusError(
    "MissingTombstone",
    "no tombstone block was specified or derived from a node's last block; specify one",
  );
}

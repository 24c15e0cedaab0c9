import { mkdirSync } from "node:fs";
import { dirname, join } from "node:path";
import {
  type BlockchainConfig,
  formatTokensConfig,
  parseTokensConfig,
  signGovernors,
  TEST_MINTING_TRUST_ROOT_SEED,
  type TokensConfig,
} from "@mobilecoin-ts/consensus";
import {
  decodeEd25519PrivateDer,
  decodePem,
  ed25519PublicKey,
  encodeEd25519PrivateDer,
  encodePem,
} from "@mobilecoin-ts/crypto";
import { systemRandom } from "@mobilecoin-ts/curve";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { pathExists, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import { type BlockVersion, DEFAULT_MINIMUM_FEE, MOB_TOKEN_ID, supports } from "@mobilecoin-ts/transaction";
import { DevnetError } from "../error.ts";
import type { NetworkPlan } from "./plan-types.ts";

/** The non-MOB tokens of a local network, each with one governor (04 section 2.17). */
const MINTED_TOKENS: readonly bigint[] = [1n, 2n];

const MINTED_TOKEN_FEE = 1024n;

const NEW_MOB_ENTRY = { token_id: 0, minimum_fee: Number(DEFAULT_MINIMUM_FEE) };

/** Returns the path of the PEM file with a token's governor key, which is also used to mint the token. */
export function governorKeyFile(dataDir: string, tokenId: bigint): string {
  return join(dataDir, "governors", `token-${tokenId}.pem`);
}

/** Returns the path of the network's token configuration, which uses the reference implementation's format. */
function tokensFile(dataDir: string): string {
  return join(dataDir, "tokens.json");
}

/** Reads a network's token configuration. `onWarning` is called for unknown fields. */
export function readTokens(dataDir: string, onWarning?: (warning: string) => void): TokensConfig {
  const name = tokensFile(dataDir);
  return parseTokensConfig(readTextFile(name), { name, onWarning });
}

/** Returns the blockchain configuration shared by all nodes of a local network. */
export function devnetConfig({ dataDir, blockVersion }: NetworkPlan): BlockchainConfig {
  return { ...readTokens(dataDir), blockVersion };
}

/**
 * Updates `tokens.json` to match the block version, so that every node interprets the file the same way. Below block
 * version 2, blocks support only MOB (04 section 2.14.4). The file is otherwise left unchanged.
 *
 * @param before The network's previous block version.
 * @throws DevnetError `TokensDiffer` if the user added tokens that this block version does not support.
 */
export function settleTokens(dataDir: string, before: BlockVersion, now: BlockVersion): void {
  if (!pathExists(tokensFile(dataDir))) {
    writeTokens(dataDir, NEW_MOB_ENTRY, now);
    return;
  }
  const others = [...readTokens(dataDir).fees.keys()].filter((tokenId) => tokenId !== MOB_TOKEN_ID);
  if (supports(now, "maskedTokenId")) {
    const isNew = !supports(before, "maskedTokenId") && others.length === 0;
    if (isNew) writeTokens(dataDir, mobEntry(dataDir), now);
    return;
  }
  const unsupported = others.find((tokenId) => !MINTED_TOKENS.includes(tokenId));
  if (unsupported !== undefined) {
    throw new DevnetError(
      "TokensDiffer",
      `${tokensFile(dataDir)} lists token ${unsupported}, but blocks of version ${now} support only MOB; remove it, or start with --block-version 2 or higher`,
    );
  }
  if (others.length > 0) writeTokens(dataDir, mobEntry(dataDir), now);
}

/** Sets the minimum fee for MOB, in picoMOB. The value must be below 2^53. */
export function writeMinimumFee(dataDir: string, minimumFee: bigint): void {
  const tokens = JSON.parse(readTextFile(tokensFile(dataDir)));
  tokens.tokens.find((entry: { readonly token_id: number }) => entry.token_id === 0).minimum_fee =
    Number(minimumFee);
  writeFileAtomicallySync(tokensFile(dataDir), `${JSON.stringify(tokens, undefined, 2)}\n`);
}

/** Returns the current MOB entry in `tokens.json`, including any user edits. */
function mobEntry(dataDir: string): object {
  const { tokens } = JSON.parse(readTextFile(tokensFile(dataDir)));
  return tokens.find((entry: { readonly token_id: number }) => entry.token_id === 0);
}

function writeTokens(dataDir: string, mob: object, version: BlockVersion): void {
  const ids = supports(version, "maskedTokenId") ? MINTED_TOKENS : [];
  // Create the keys even if the block version does not support minting, so that operators can sign transactions and see
  // the network reject them.
  const keys = new Map(MINTED_TOKENS.map((tokenId) => [tokenId, governorOf(dataDir, tokenId)]));
  const governors = new Map(
    ids.map((tokenId) => [
      tokenId,
      { individualSigners: [keys.get(tokenId)!], multiSigners: [], threshold: 1 },
    ]),
  );
  const governorsSignature =
    ids.length === 0 ? undefined : signGovernors(governors, TEST_MINTING_TRUST_ROOT_SEED);
  const fees = new Map(ids.map((tokenId) => [tokenId, MINTED_TOKEN_FEE]));
  const file = JSON.parse(formatTokensConfig({ fees, governors, governorsSignature }));
  writeFileAtomicallySync(
    tokensFile(dataDir),
    `${JSON.stringify({ ...file, tokens: [mob, ...file.tokens] }, undefined, 2)}\n`,
  );
}

/** Returns the 32-byte public key of a token's governor, creating the private key on first use. */
function governorOf(dataDir: string, tokenId: bigint): Uint8Array {
  const file = governorKeyFile(dataDir, tokenId);
  if (!pathExists(file)) {
    mkdirSync(dirname(file), { recursive: true });
    const pem = encodePem("PRIVATE KEY", encodeEd25519PrivateDer(systemRandom(32)));
    writeFileAtomicallySync(file, pem, { secret: true, exclusive: true });
  }
  return ed25519PublicKey(decodeEd25519PrivateDer(decodePem("PRIVATE KEY", readTextFile(file))));
}

import { bytesToHex, compareBytes } from "@mobilecoin-ts/crypto";
import {
  MAX_MINT_CONFIG_TXS_PER_BLOCK,
  MAX_MINT_TXS_PER_BLOCK,
  MAX_TRANSACTIONS_PER_BLOCK,
  type MintConfig,
  type MintConfigTx,
  type MintTx,
  mintConfigCodec,
} from "@mobilecoin-ts/transaction";
import { type ConsensusValue, compareMintConfigTxs, compareMintTxs } from "./consensus-value.ts";

/** The fields that determine whether and where a transaction appears in a block. */
export interface CombinableTx {
  /** The transaction hash (32 bytes). */
  readonly txHash: Uint8Array;
  /** The fee priority (see `feePriority`). Higher priorities come first. */
  readonly priority: bigint;
  readonly keyImages: readonly Uint8Array[];
  readonly outputPublicKeys: readonly Uint8Array[];
}

/** The lookups that `combineValues` needs from the node. */
export interface CombineLookups {
  /** Returns the transaction with this hash, or undefined if the node does not have it. */
  txOf(hash: Uint8Array): CombinableTx | undefined;
  /** Returns the active mint configuration that a mint transaction counts against, or undefined if there is none. */
  mintConfigOf(tx: MintTx): MintConfig | undefined;
  /** Returns the amount that a token's total mint limit still allows. Without this lookup, that limit is not applied. */
  readonly remainingMintLimit?: (tokenId: bigint) => bigint;
}

/**
 * Combines the nominated values into the values of a block (04 section 2.6): transactions in priority order, then mint
 * configurations, then mints. The result depends only on the set of values and the lookups.
 *
 * @returns undefined if a transaction is missing, in which case the caller must wait for it.
 */
export function combineValues(
  values: readonly ConsensusValue[],
  lookups: CombineLookups,
): readonly ConsensusValue[] | undefined {
  const hashes: Uint8Array[] = [];
  const mintConfigTxs: MintConfigTx[] = [];
  const mintTxs: MintTx[] = [];
  for (const value of values) {
    if (value.kind === "txHash") hashes.push(value.hash);
    else if (value.kind === "mintConfigTx") mintConfigTxs.push(value.tx);
    else mintTxs.push(value.tx);
  }
  const transactions = combineTransactions(hashes, lookups);
  if (transactions === undefined) return undefined;
  return [
    ...transactions.map((hash): ConsensusValue => ({ kind: "txHash", hash })),
    ...combineMintConfigTxs(mintConfigTxs).map((tx): ConsensusValue => ({ kind: "mintConfigTx", tx })),
    ...combineMintTxs(mintTxs, lookups).map((tx): ConsensusValue => ({ kind: "mintTx", tx })),
  ];
}

/** Compares transactions in block order: by descending priority, then by hash (04 section 2.12). */
function compareInBlock(a: CombinableTx, b: CombinableTx): number {
  if (a.priority !== b.priority) return a.priority > b.priority ? -1 : 1;
  return compareBytes(a.txHash, b.txHash);
}

/**
 * Selects transactions in block order, skipping any that share a key image or output public key with one already
 * selected.
 */
function combineTransactions(
  hashes: readonly Uint8Array[],
  { txOf }: CombineLookups,
): Uint8Array[] | undefined {
  const candidates = new Map<string, CombinableTx>();
  for (const hash of hashes) {
    const tx = txOf(hash);
    if (tx === undefined) return undefined;
    candidates.set(bytesToHex(hash), tx);
  }
  const keyImages = new Set<string>();
  const outputKeys = new Set<string>();
  const retained: Uint8Array[] = [];
  for (const tx of [...candidates.values()].sort(compareInBlock)) {
    if (retained.length >= MAX_TRANSACTIONS_PER_BLOCK) break;
    const images = tx.keyImages.map(bytesToHex);
    const outputs = tx.outputPublicKeys.map(bytesToHex);
    if (images.some((image) => keyImages.has(image)) || outputs.some((key) => outputKeys.has(key))) continue;
    for (const image of images) keyImages.add(image);
    for (const key of outputs) outputKeys.add(key);
    retained.push(tx.txHash);
  }
  return retained;
}

function nonceKey({ prefix }: MintTx | MintConfigTx): string {
  return `${prefix.tokenId}:${bytesToHex(prefix.nonce)}`;
}

function combineMintConfigTxs(txs: readonly MintConfigTx[]): MintConfigTx[] {
  const nonces = new Set<string>();
  const retained: MintConfigTx[] = [];
  for (const tx of txs.toSorted(compareMintConfigTxs)) {
    if (retained.length >= MAX_MINT_CONFIG_TXS_PER_BLOCK) break;
    if (nonces.has(nonceKey(tx))) continue;
    nonces.add(nonceKey(tx));
    retained.push(tx);
  }
  return retained;
}

/**
 * Selects the mints for a block. Mint limits are checked against the ledger, so each configuration can be used only
 * once per block. Unlike in the reference, mints that together exceed a token's total limit are not combined, because
 * every node would stop at that block.
 */
function combineMintTxs(
  txs: readonly MintTx[],
  { mintConfigOf, remainingMintLimit }: CombineLookups,
): MintTx[] {
  const minted = new Map<bigint, bigint>();
  const nonces = new Set<string>();
  const configs = new Set<string>();
  const retained: MintTx[] = [];
  for (const tx of txs.toSorted(compareMintTxs)) {
    if (retained.length >= MAX_MINT_TXS_PER_BLOCK) break;
    if (nonces.has(nonceKey(tx))) continue;
    const config = mintConfigOf(tx);
    if (config === undefined) continue;
    const configKey = bytesToHex(mintConfigCodec.encode(config));
    if (configs.has(configKey)) continue;
    const { tokenId, amount } = tx.prefix;
    const total = (minted.get(tokenId) ?? 0n) + amount;
    if (total > (remainingMintLimit?.(tokenId) ?? total)) continue;
    minted.set(tokenId, total);
    nonces.add(nonceKey(tx));
    configs.add(configKey);
    retained.push(tx);
  }
  return retained;
}

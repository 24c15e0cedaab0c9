import type { ViewAccountKey } from "@mobilecoin-ts/account";
import { onetimeHashToScalar } from "@mobilecoin-ts/crypto";
import { Point, type Scalar } from "@mobilecoin-ts/curve";
import { TransactionError } from "../error.ts";
import type { UnmaskedAmount } from "./amount.ts";
import { amountMasks, type MaskedAmount, recoverAmount, unmaskTokenId } from "./masked-amount.ts";
import type { SubaddressTable } from "./subaddress-table.ts";
import type { ScannableTxOut } from "./tx-out.ts";

interface Found {
  /** The output's position in the scanned list. */
  readonly position: number;
  readonly amount: UnmaskedAmount;
  /** The output's 32-byte shared secret, used to decrypt its memo and derive its one-time private key. */
  readonly sharedSecret: Uint8Array;
}

/** An output that belongs to the account, with the subaddress that can spend it. */
export interface OwnedTxOut extends Found {
  readonly kind: "owned";
  readonly subaddressIndex: bigint;
}

/** An output that matches the account's view key but whose subaddress is not in the table. */
export interface OrphanedTxOut extends Found {
  readonly kind: "orphaned";
  /**
   * The 32-byte subaddress spend public key. Look it up again when the table grows. Undefined if the target key is
   * invalid, which makes the output unspendable.
   */
  readonly subaddressSpendPublicKey: Uint8Array | undefined;
}

export type ScanHit = OwnedTxOut | OrphanedTxOut;

/** The number of outputs per batch of curve operations. */
const BATCH_SIZE = 256;

export interface ScanOptions {
  /**
   * Whether to also return outputs whose subaddress is not in the table, as `orphaned`. This makes scanning about an
   * eighth slower.
   *
   * Orphaned outputs with a token id of 2^32 or more are not found. Other accounts' outputs unmask to random token ids,
   * so this limit discards almost all of them without recomputing their commitments.
   */
  readonly orphans?: boolean | undefined;
  /**
   * A callback for each output that is discarded without a commitment check. It receives the output's position and
   * 32-byte subaddress spend public key.
   */
  readonly onDismissed?: ((position: number, spendPublicKey: Uint8Array) => void) | undefined;
}

/**
 * Returns the outputs that belong to a subaddress in the table, in order. Outputs are selected by their target key and
 * confirmed by their commitment, as in `matchViewKey`. Malformed outputs are skipped.
 */
export function scanTxOuts(
  { viewPrivateKey }: Pick<ViewAccountKey, "viewPrivateKey">,
  txOuts: readonly ScannableTxOut[],
  subaddresses: SubaddressTable,
  options: ScanOptions = {},
): ScanHit[] {
  const hits: ScanHit[] = [];
  for (let start = 0; start < txOuts.length; start += BATCH_SIZE) {
    const candidates = decodeCandidates(txOuts.slice(start, start + BATCH_SIZE), start);
    const sharedSecrets = Point.multiplyBatchEncoded(
      viewPrivateKey,
      candidates.map(({ publicKey }) => publicKey),
    );
    const spendKeys = recoverSpendKeys(candidates, sharedSecrets);
    candidates.forEach((candidate, i) => {
      const hit = classify(candidate, sharedSecrets[i]!, spendKeys[i], subaddresses, options);
      if (hit !== undefined) hits.push(hit);
    });
  }
  return hits;
}

/**
 * Returns the outputs that match a view key, for any subaddress, in order. Outputs are selected by their amount, so
 * another account's output costs little more than computing its shared secret. This takes about a quarter less time
 * than `scanTxOuts`.
 *
 * @param highestTokenId The highest token id to find. Other accounts' outputs unmask to random token ids, so this limit
 * discards them cheaply.
 */
export function openTxOuts(
  viewPrivateKey: Scalar,
  txOuts: readonly ScannableTxOut[],
  highestTokenId: bigint,
): OrphanedTxOut[] {
  const found: OrphanedTxOut[] = [];
  for (let start = 0; start < txOuts.length; start += BATCH_SIZE) {
    const candidates = decodeCandidates(txOuts.slice(start, start + BATCH_SIZE), start);
    const publicKeys = candidates.map(({ publicKey }) => publicKey);
    const sharedSecrets = Point.multiplyBatchEncoded(viewPrivateKey, publicKeys);
    const opened = candidates.flatMap((candidate, i) => {
      const sharedSecret = sharedSecrets[i]!;
      const isPlausible = hasTokenUpTo(highestTokenId, candidate.masked, sharedSecret);
      const amount = isPlausible ? tryRecoverAmount(candidate.masked, sharedSecret) : undefined;
      return amount === undefined ? [] : [{ candidate, sharedSecret, amount }];
    });
    const spendKeys = recoverSpendKeys(
      opened.map(({ candidate }) => candidate),
      opened.map(({ sharedSecret }) => sharedSecret),
    );
    for (const [i, { candidate, sharedSecret, amount }] of opened.entries()) {
      const { position } = candidate;
      found.push({
        ...{ kind: "orphaned", position, amount, sharedSecret, subaddressSpendPublicKey: spendKeys[i] },
      });
    }
  }
  return found;
}

interface Candidate {
  readonly txOut: ScannableTxOut;
  readonly publicKey: Point;
  readonly masked: MaskedAmount;
  readonly position: number;
}

function decodeCandidates(txOuts: readonly ScannableTxOut[], start: number): Candidate[] {
  const publicKeys = Point.tryDecodeBatch(txOuts.map((txOut) => txOut.publicKey));
  return txOuts.flatMap((txOut, i) => {
    const publicKey = publicKeys[i];
    const masked = txOut.maskedAmount;
    return publicKey === undefined || masked === undefined
      ? []
      : [{ txOut, publicKey, masked, position: start + i }];
  });
}

/** Returns each output's subaddress spend public key, or undefined if its target key is invalid. */
function recoverSpendKeys(
  candidates: readonly Candidate[],
  sharedSecrets: readonly Uint8Array[],
): (Uint8Array | undefined)[] {
  const spendKeys = new Array<Uint8Array | undefined>(candidates.length);
  const decoded: number[] = [];
  const points: Point[] = [];
  const targetKeys = Point.tryDecodeBatch(candidates.map(({ txOut }) => txOut.targetKey));
  targetKeys.forEach((targetKey, i) => {
    if (targetKey === undefined) return;
    decoded.push(i);
    points.push(targetKey.subtract(Point.multiplyBase(onetimeHashToScalar(sharedSecrets[i]!))));
  });
  Point.encodeBatch(points).forEach((spendKey, k) => {
    spendKeys[decoded[k]!] = spendKey;
  });
  return spendKeys;
}

function classify(
  { masked, position }: Candidate,
  sharedSecret: Uint8Array,
  spendKey: Uint8Array | undefined,
  subaddresses: SubaddressTable,
  { orphans = false, onDismissed }: ScanOptions,
): ScanHit | undefined {
  const subaddressIndex = spendKey === undefined ? undefined : subaddresses.find(spendKey);
  if (subaddressIndex === undefined && !(orphans && hasTokenUpTo(PLAUSIBLE_TOKEN_ID, masked, sharedSecret))) {
    if (spendKey !== undefined) onDismissed?.(position, spendKey);
    return undefined;
  }
  const amount = tryRecoverAmount(masked, sharedSecret);
  if (amount === undefined) return undefined;
  return subaddressIndex === undefined
    ? { kind: "orphaned", position, amount, sharedSecret, subaddressSpendPublicKey: spendKey }
    : { kind: "owned", position, amount, sharedSecret, subaddressIndex };
}

const PLAUSIBLE_TOKEN_ID = (1n << 32n) - 1n;

function hasTokenUpTo(highest: bigint, masked: MaskedAmount, sharedSecret: Uint8Array): boolean {
  const { version, maskedTokenId } = masked;
  if (maskedTokenId.length !== 8) return maskedTokenId.length === 0 && version === 1;
  return unmaskTokenId(masked, amountMasks(version, sharedSecret)) <= highest;
}

function tryRecoverAmount(masked: MaskedAmount, sharedSecret: Uint8Array): UnmaskedAmount | undefined {
  try {
    return recoverAmount(masked, sharedSecret);
  } catch (error) {
    if (error instanceof TransactionError) return undefined;
    throw error;
  }
}

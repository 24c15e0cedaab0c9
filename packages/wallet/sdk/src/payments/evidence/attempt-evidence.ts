import { equalBytes } from "@mobilecoin-ts/crypto";
import { type BlockIndex, maskedAmountEquals, type TxOut } from "@mobilecoin-ts/transaction";
import { findLifetime, NO_BLOCKS } from "../../network/block-range.ts";
import { type Attempt, type AttemptFailure, prefixOf, spentKeyImages } from "../journal/attempt.ts";
import type { LedgerView } from "./ledger-reader.ts";

/**
 * Determines a transaction's outcome from the ledger. The transaction is confirmed only if a single block contains all
 * of its outputs. A spent input or a matching public key is not enough, because either could come from another
 * transaction.
 *
 * @param probes Whether to query the network for output public keys that were not found while syncing.
 * @returns The block index if the transaction is confirmed, or the failure reason if it can never be confirmed.
 * Undefined if the outcome is still open.
 */
export async function examineAttempt(
  ledger: LedgerView,
  { built }: Attempt,
  probes: boolean,
): Promise<BlockIndex | AttemptFailure | undefined> {
  const txOuts = prefixOf(built).outputs;
  const { owned } = ledger;
  await owned.load([
    ...("unsigned" in built ? built.inputs : []),
    ...txOuts.map(({ publicKey }) => publicKey),
  ]);
  // Read the block count once. Otherwise, a concurrent sync could advance it and make the transaction look expired
  // based on blocks that were not examined.
  const { blockCount } = owned;
  const keyImages = spentKeyImages(built, owned);
  const lifetime = findLifetime(built.tombstoneBlock);
  const spends = await Promise.all(keyImages.map((keyImage) => ledger.spentIn(keyImage, lifetime)));
  const spentIn = findEarliest(spends);
  let createdIn: BlockIndex | undefined;
  for (const { publicKey } of txOuts) createdIn ??= owned.blockOf(publicKey);
  if (probes && spentIn === undefined) {
    // An unspent input already proves that the transaction is absent.
    const range = keyImages.length > 0 ? NO_BLOCKS : lifetime;
    for (const { publicKey } of txOuts) createdIn ??= await ledger.locate(publicKey, range);
  }
  const blockIndex = spentIn ?? createdIn;
  if (blockIndex === undefined) return blockCount >= built.tombstoneBlock ? "expired" : undefined;

  const contents = await ledger.contentsOf(blockIndex);
  let hasOutputs = true;
  for (const txOut of txOuts) hasOutputs &&= isSameOutput(await contents(txOut.publicKey), txOut);
  if (hasOutputs && spends.every((spend) => spend === blockIndex)) return blockIndex;
  // A concurrent sync found these outputs after the key images were checked.
  if (blockIndex >= blockCount) return undefined;
  return spentIn === undefined ? "outputTaken" : "inputSpent";
}

/** Returns the first block that spent an input. Later spends do not change it, so repeated checks read the same block. */
export function findEarliest(spends: readonly (BlockIndex | undefined)[]): BlockIndex | undefined {
  return spends.filter((spend) => spend !== undefined).sort((a, b) => Number(a - b))[0];
}

/**
 * Returns whether the block that confirms a transaction contains this very build of it. If the change is the lock, the
 * outputs of two builds with the same inputs and fee differ only in their Fog hints.
 *
 * @throws A retryable SdkError if the block no longer appears to contain one of the outputs.
 */
export async function isExactBuild(
  ledger: LedgerView,
  { built }: Attempt,
  blockIndex: BlockIndex,
): Promise<boolean> {
  const contents = await ledger.contentsOf(blockIndex);
  for (const { publicKey, eFogHint } of prefixOf(built).outputs) {
    const found = await contents(publicKey);
    if (found === undefined) throw ledger.inconsistent(blockIndex);
    // A custom block source may omit the hints.
    if (found.eFogHint?.length && !equalBytes(found.eFogHint, eFogHint)) return false;
  }
  return true;
}

/**
 * Returns whether two outputs are the same. Fog hints are not compared, because they differ between builds and do not
 * affect who can spend the output.
 */
export function isSameOutput(found: TxOut | undefined, expected: TxOut): boolean {
  if (found === undefined) return false;
  return (
    equalBytes(found.targetKey, expected.targetKey) &&
    maskedAmountEquals(found.maskedAmount, expected.maskedAmount)
  );
}

import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { RecoveryContext } from "../../account/account-source.ts";
import { entriesOf } from "../../account/archive/spent-history.ts";
import type { Spends } from "../../account/state/key-image-log.ts";
import { decodeStoredState } from "../../account/state/stored-state.ts";
import type { WalletState } from "../../account/state/wallet-state.ts";
import { FIRST_FILTERED_TOKEN_ID } from "../../scan/check-outputs.ts";
import { isSameOutput, type KnownTxOut, selectReplaceable } from "./recovery-rules.ts";
import { findFirstScanned, recoveryIsBehind } from "./recovery-scan.ts";

const formatKey = ({ txOut }: KnownTxOut) => bytesToHex(txOut.publicKey);

/**
 * Replaces a view-only wallet's outputs with those of a complete scan, and checks all spends again. Unchanged outputs
 * keep their key images. It must not run during a sync, and changes no output if it throws.
 *
 * @param querySpends Returns all spends of these key images in the scanned blocks.
 */
export async function replaceWatchedOutputs(
  outputs: WalletState,
  scan: WalletState,
  querySpends: (keyImages: readonly Uint8Array[]) => Promise<Spends>,
  context: RecoveryContext | undefined,
): Promise<void> {
  const { view } = outputs.scanScope;
  const scanned = decodeStoredState(view, scan.store());
  const findings = [
    ...scanned.unclaimed,
    ...scanned.unverified.map(({ found, subaddressIndex }) => ({
      ...found,
      spendPublicKey: view.subaddressSpendPublicKey(subaddressIndex).encode(),
    })),
  ];
  const byPublicKey = new Map(findings.map((found) => [formatKey(found), found]));
  const start = findFirstScanned(scan);
  const isWrong = (known: KnownTxOut) => {
    if (known.blockIndex >= scan.blockCount) return true;
    const found = byPublicKey.get(formatKey(known));
    if (found !== undefined) return !isSameOutput(known, found);
    return known.blockIndex >= start && known.amount.tokenId < FIRST_FILTERED_TOKEN_ID;
  };

  const history = await outputs.history.readAll();
  const spent = history.flatMap((part) => part.spent);
  const spends = await querySpends([...spent, ...outputs.unspent()].map(({ keyImage }) => keyImage));
  const disputed = spent.filter(
    (one) =>
      isWrong(one) ||
      one.spentIn! >= scan.blockCount ||
      spends.get(bytesToHex(one.keyImage))?.spentIn !== one.spentIn,
  );
  const locks = entriesOf(scanned.history).flatMap((part) => part.locks);
  const replaceable = new Set(
    await selectReplaceable(disputed, [...locks, ...history.flatMap((part) => part.locks)], context),
  );
  // A later sync would add such an output a second time.
  if (disputed.some((one) => one.blockIndex >= scan.blockCount && !replaceable.has(one)))
    throw recoveryIsBehind();

  await outputs.prepareKeys(
    findings.map(({ spendPublicKey }) => spendPublicKey),
    undefined,
  );
  const known = outputs.recovery.recoveryCount ?? 0n;
  const recoveryCount = (await context?.countRecovery(known)) ?? known + 1n;
  await outputs.load([...locks, ...findings.map(({ txOut }) => txOut)].map(({ publicKey }) => publicKey));

  const wrong = [
    ...replaceable,
    ...outputs.unspent(),
    ...outputs.unverified,
    ...outputs.listUnclaimed(),
  ].filter(isWrong);
  const wasMissed = findings.some(
    ({ blockIndex, txOut }) => blockIndex < outputs.blockCount && !outputs.has(txOut.publicKey),
  );
  outputs.remove(new Set([...wrong, ...replaceable].map(formatKey)), history);
  const rechecked = [
    ...[...replaceable]
      .filter((one) => !isWrong(one))
      .map((one) => ({ ...one, spentIn: undefined, spentAt: undefined })),
    ...outputs.unspent().filter(({ keyImage }) => spends.has(bytesToHex(keyImage))),
  ];
  outputs.adoptScan(scan, { findings, locks, rechecked, spends });
  outputs.recovery = {
    recoveryCount,
    continuesAt: wasMissed || wrong.length > 0 ? undefined : scan.blockCount,
  };
}

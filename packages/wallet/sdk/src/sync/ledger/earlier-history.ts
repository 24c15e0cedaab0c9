/**
 * Adds an imported account's history before its first scanned block. Fog only names outputs and blocks. Every key, amount,
 * memo, index and spend comes from a verified block, so a false record adds nothing. Fog can still withhold any of them.
 */
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { abortable } from "@mobilecoin-ts/runtime";
import type { AccountSource, SourceSyncOptions } from "../../account/account-source.ts";
import type { WalletState } from "../../account/state/wallet-state.ts";
import { rangeOf } from "../../account/subaddresses/subaddress-book.ts";
import { missingBlock } from "../../network/call-failure.ts";
import type { LedgerAccess } from "../../network/ledger-access.ts";
import { readLedgerBlock } from "../../network/read-ledger-block.ts";

const CONCURRENT_READS = 16;

/** Advances a state to the block count `end`, and reads only the blocks that Fog names. Throws the network's errors. */
export async function applyEarlierHistory(
  state: WalletState,
  end: bigint,
  { fog, ledger }: { readonly fog: AccountSource; readonly ledger: Pick<LedgerAccess, "blocks"> },
  { signal, throttle }: SourceSyncOptions,
): Promise<void> {
  if (fog.outputs.blockCount < end) await fog.sync({ ...(signal && { signal }) });
  if (fog.outputs.blockCount < end) throw missingBlock("FogUnavailable", fog.outputs.blockCount);

  const { outputs, history } = fog.outputs;
  const locks = (await history.readAll()).flatMap((part) => part.locks);
  const named = new Set([
    ...outputs.flatMap(({ blockIndex, spentIn = blockIndex }) => [blockIndex, spentIn]),
    ...locks.map(({ blockIndex }) => blockIndex),
  ]);
  const indices = [...named]
    .filter((index) => index >= state.blockCount && index < end)
    .sort((a, b) => Number(a - b));
  const keys = new Set(
    [...outputs.map(({ txOut }) => txOut), ...locks].map(({ publicKey }) => bytesToHex(publicKey)),
  );
  state.track([...new Set(outputs.map(({ subaddressIndex }) => subaddressIndex))].map(rangeOf));

  using checker = state.createChecker();
  for (let start = 0; start < indices.length; start += CONCURRENT_READS) {
    const reads = indices
      .slice(start, start + CONCURRENT_READS)
      .map((index) => readLedgerBlock(ledger, index));
    for (const block of await abortable(Promise.all(reads), signal)) {
      const checked = await checker.check([block]);
      // Fog has not named the spend of any other output, which would therefore appear unspent.
      const opened = checked.opened.filter(({ position }) =>
        keys.has(bytesToHex(block.outputs[position]!.publicKey)),
      );
      await state.prepare(checked, signal);
      state.moveTo(block.index);
      state.apply(block, { ...checked, opened });
    }
    if (throttle !== undefined) await abortable(throttle(), signal);
  }
  state.moveTo(end);
}

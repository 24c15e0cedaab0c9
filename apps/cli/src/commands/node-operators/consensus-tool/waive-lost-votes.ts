import { setTimeout as sleep } from "node:timers/promises";
import { VoteFiles } from "@mobilecoin-ts/consensus/internal";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { UserError } from "@mobilecoin-ts/operations";
import { pathExists } from "@mobilecoin-ts/runtime/files";
import { printLine, type Terminal } from "../../../terminal/terminal.ts";

/** The time in which a waiting node takes a waiver, even if its current poll waits for a silent peer. */
const TAKE_TIMEOUT_MS = 7_000;
const RESULT_TIMEOUT_MS = 25_000;
const POLL_INTERVAL_MS = 100;

const IMPORT_ADVICE = "compare the ledgers of all validators, and import the agreed chain first";

export interface WaiveOptions {
  readonly blockId: string;
  readonly ledgerPath: string;
  readonly sealedBlockSigningKey: string;
}

/**
 * Writes a waiver for a stopped or waiting node, and reports a waiting node's decision.
 *
 * @throws UserError if the block or the key's path is wrong, or if the node discards the waiver
 */
export async function waiveLostVotes(options: WaiveOptions, terminal: Terminal): Promise<void> {
  const { blockId, ledgerPath, sealedBlockSigningKey: keyPath } = options;
  await using store = LedgerStore.open(ledgerPath, { readOnly: true });
  const { id, index } = store.latestBlock();
  if (bytesToHex(id) !== blockId.toLowerCase()) {
    throw new UserError(
      `expected the ledger to end at block ${blockId}, but it ends at ${bytesToHex(id)} (index ${index})`,
      { advice: IMPORT_ADVICE },
    );
  }

  const files = new VoteFiles(keyPath, store.block(0n).id);
  if (!files.isMarked && !pathExists(keyPath)) {
    throw new UserError(`no node has used the sealed key ${keyPath}`, {
      advice: "check the path; after a lost disk, first start the node with --lost-votes",
    });
  }
  files.writeWaiver(id);

  const result = await waitForResult(files);
  if (result?.objection !== undefined)
    throw new UserError(`the node discarded the waiver: ${result.objection}`, { advice: IMPORT_ADVICE });
  if (result?.silentPeers?.length) {
    terminal.err.write(
      `warning: no response from ${result.silentPeers.join(", ")}; a later block elsewhere would fork the chain, so block client traffic until you have compared all ledgers and archives\n`,
    );
  }
  printLine(terminal, `Wrote a waiver for the slot after block ${index}.`);
  printLine(
    terminal,
    result === undefined
      ? "The node has not reported a decision. A stopped node polls its peers when it starts, and discards the waiver if one has a longer ledger or another block. Check its log, which also lists the silent peers."
      : "The node has polled its peers and applied the waiver.",
  );
}

/** Returns the node's decision, or undefined if it reports none in time. A node without a database is not running. */
async function waitForResult(files: VoteFiles) {
  for (let waitedMs = 0; files.hasDatabase; waitedMs += POLL_INTERVAL_MS) {
    const result = files.readWaiverResult();
    if (result !== undefined) return result;
    if (waitedMs >= (files.hasWaiver ? TAKE_TIMEOUT_MS : RESULT_TIMEOUT_MS)) break;
    await sleep(POLL_INTERVAL_MS);
  }
  return undefined;
}

import { existsSync } from "node:fs";
import { VoteFiles } from "@mobilecoin-ts/consensus/internal";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { CliError } from "../../core/cli-error.ts";
import { printLine, type Terminal } from "../../terminal/terminal.ts";

export interface WaiveOptions {
  readonly blockId: string;
  readonly ledgerPath: string;
  readonly sealedBlockSigningKey: string;
}

/** Writes a waiver for a stopped or waiting node. @throws CliError if the block or the key's path is wrong */
export async function waiveLostVotes(options: WaiveOptions, terminal: Terminal): Promise<void> {
  const { blockId, ledgerPath, sealedBlockSigningKey: keyPath } = options;
  await using store = LedgerStore.open(ledgerPath, { readOnly: true });
  const { id, index } = store.latestBlock();
  if (bytesToHex(id) !== blockId.toLowerCase()) {
    throw new CliError(
      `expected the ledger to end at block ${blockId}, but it ends at ${bytesToHex(id)} (index ${index})`,
      {
        advice: "compare the ledgers of all validators, and import the agreed chain first",
      },
    );
  }

  const files = new VoteFiles(keyPath, store.block(0n).id);
  if (!files.isMarked && !existsSync(keyPath)) {
    throw new CliError(`no node has used the sealed key ${keyPath}`, {
      advice: "check the path; after a lost disk, first start the node with --lost-votes",
    });
  }
  files.writeWaiver(id);
  printLine(
    terminal,
    `Wrote a waiver for the slot after block ${index}. A waiting node applies it within seconds, and a stopped node when it starts.`,
  );
}

import { existsSync } from "node:fs";
import { join } from "node:path";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { isLedgerInUse, LedgerStore } from "@mobilecoin-ts/ledger-store";
import { checkDirectory } from "./check-files.ts";
import type { Findings } from "./findings.ts";
import type { Chain } from "./server-check.ts";

/** The ledger properties that other checks compare against. */
export interface LedgerState {
  readonly blockCount: bigint;
  readonly blockVersion: number;
  readonly originId: Uint8Array;
  readonly directory: string;
  readonly chain: Chain;
}

/**
 * Checks a server's ledger directory.
 *
 * @param isWriter Whether the server appends to the ledger. Only one process may do so at a time.
 * @returns The ledger's state, or undefined if it has no blocks.
 */
export async function checkLedger(
  findings: Findings,
  about: string,
  directory: string,
  isWriter: boolean,
): Promise<LedgerState | undefined> {
  if (isWriter) checkDirectory(findings, about, directory);
  if (!existsSync(join(directory, "data.mdb"))) return undefined;
  if (isWriter && isLedgerInUse(directory)) {
    findings.problem(
      about,
      `another process is writing to the ledger in ${directory}`,
      "if that process is this server, check the running server by its URI: mobilecoin doctor insecure-mc://HOST:PORT/; otherwise stop that process, or use a separate directory",
    );
  }
  const store = findings.trying(
    about,
    () => LedgerStore.open(directory, { readOnly: true }),
    "follow the advice in the error message; you can always restore the blocks from an archive with: mobilecoin ledger import",
  );
  if (store === undefined) return undefined;
  try {
    const blockCount = store.blockCount();
    if (blockCount === 0n) return undefined;
    return {
      blockCount,
      blockVersion: store.latestBlock().version,
      originId: store.block(0n).id,
      directory,
      chain: { lastIndex: blockCount - 1n, readIds: (indexes) => readBlockIds(directory, indexes) },
    };
  } finally {
    await store.close();
  }
}

async function readBlockIds(directory: string, indexes: readonly bigint[]): Promise<Map<bigint, string>> {
  await using store = LedgerStore.open(directory, { readOnly: true });
  return new Map(indexes.map((index) => [index, bytesToHex(store.block(index).id)]));
}
